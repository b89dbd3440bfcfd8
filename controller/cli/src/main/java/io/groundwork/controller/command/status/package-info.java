/** Shows how the running clusters are. */
@NullMarked
package io.groundwork.controller.command.status;

import org.jspecify.annotations.NullMarked;
