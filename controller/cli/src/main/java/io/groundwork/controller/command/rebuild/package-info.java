/** Brings a reinstalled machine back into its clusters. */
@NullMarked
package io.groundwork.controller.command.rebuild;

import org.jspecify.annotations.NullMarked;
