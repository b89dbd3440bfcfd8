/** Runs the stages: phases on all hosts at once, and restarts one member at a time. */
@NullMarked
package io.groundwork.controller.engine.apply;

import org.jspecify.annotations.NullMarked;
