/**
 * What every command runs in: its options, its inventory, its report, and questions at the
 * terminal.
 */
@NullMarked
package io.groundwork.controller.command.execution;

import org.jspecify.annotations.NullMarked;
