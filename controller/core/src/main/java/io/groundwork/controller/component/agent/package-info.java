/** Settings of the agent itself. */
@NullMarked
package io.groundwork.controller.component.agent;

import org.jspecify.annotations.NullMarked;
