/** Compares what native programs need with a host's processor and libraries. */
@NullMarked
package io.groundwork.agent.platform;

import org.jspecify.annotations.NullMarked;
