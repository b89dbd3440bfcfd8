/** Reboots the machines one after the other, while their clusters keep serving. */
@NullMarked
package io.groundwork.controller.command.reboot;

import org.jspecify.annotations.NullMarked;
