/** Gives the machines a new operating system, while their clusters keep serving. */
@NullMarked
package io.groundwork.controller.command.reinstall;

import org.jspecify.annotations.NullMarked;
