/** Reverts what an install put on the hosts. */
@NullMarked
package io.groundwork.controller.command.reset;

import org.jspecify.annotations.NullMarked;
