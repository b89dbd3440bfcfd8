/** The command line: one class per command. */
@NullMarked
package io.groundwork.controller.command;

import org.jspecify.annotations.NullMarked;
