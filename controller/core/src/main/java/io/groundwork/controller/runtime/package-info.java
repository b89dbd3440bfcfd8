/** Builds and caches the Java runtime of the agent. */
@NullMarked
package io.groundwork.controller.runtime;

import org.jspecify.annotations.NullMarked;
