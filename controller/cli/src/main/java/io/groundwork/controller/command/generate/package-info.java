/** The commands that write files for other programs. */
@NullMarked
package io.groundwork.controller.command.generate;

import org.jspecify.annotations.NullMarked;
