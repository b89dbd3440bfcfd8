/** Compares the hosts with what is wanted, and describes the result. */
@NullMarked
package io.groundwork.controller.engine.plan;

import org.jspecify.annotations.NullMarked;
