/** The command {@code logs}: merges the services' logs of all hosts. */
@NullMarked
package io.groundwork.controller.command.logs;

import org.jspecify.annotations.NullMarked;
