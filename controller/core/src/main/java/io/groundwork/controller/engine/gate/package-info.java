/** Waits for gates and steps, checks the running services, and says why something failed. */
@NullMarked
package io.groundwork.controller.engine.gate;

import org.jspecify.annotations.NullMarked;
