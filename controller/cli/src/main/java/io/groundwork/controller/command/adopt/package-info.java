/** Writes the inventory of a running cluster that another installation has made. */
@NullMarked
package io.groundwork.controller.command.adopt;

import org.jspecify.annotations.NullMarked;
