/** Implements {@code groundwork recover}. */
@NullMarked
package io.groundwork.controller.command.recover;

import org.jspecify.annotations.NullMarked;
