/** Compares the two clusters of a mirror, and translates the positions of consumer groups. */
@NullMarked
package io.groundwork.probe.mirror;

import org.jspecify.annotations.NullMarked;
