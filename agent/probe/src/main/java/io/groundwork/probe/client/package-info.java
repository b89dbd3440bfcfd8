/** Connects to Kafka as a member would, with a deadline and plain errors. */
@NullMarked
package io.groundwork.probe.client;

import org.jspecify.annotations.NullMarked;
