/** Brings a part of a backup back. */
@NullMarked
package io.groundwork.controller.command.restore;

import org.jspecify.annotations.NullMarked;
