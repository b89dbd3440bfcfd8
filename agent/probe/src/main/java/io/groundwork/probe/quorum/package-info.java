/** Reads and changes the quorum of Kafka's controllers. */
@NullMarked
package io.groundwork.probe.quorum;

import org.jspecify.annotations.NullMarked;
