/** Takes a host out of its clusters. */
@NullMarked
package io.groundwork.controller.command.remove;

import org.jspecify.annotations.NullMarked;
