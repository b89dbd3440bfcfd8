/** The commands that show past runs. */
@NullMarked
package io.groundwork.controller.command.history;

import org.jspecify.annotations.NullMarked;
