/** Moves replicas and leaders, with throttles. */
@NullMarked
package io.groundwork.probe.moves;

import org.jspecify.annotations.NullMarked;
