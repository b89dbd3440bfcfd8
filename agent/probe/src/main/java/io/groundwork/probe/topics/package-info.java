/** Reads, measures and changes topics, and sends test messages. */
@NullMarked
package io.groundwork.probe.topics;

import org.jspecify.annotations.NullMarked;
