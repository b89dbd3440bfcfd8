/** Writes the first inventory of a cluster. */
@NullMarked
package io.groundwork.controller.command.init;

import org.jspecify.annotations.NullMarked;
