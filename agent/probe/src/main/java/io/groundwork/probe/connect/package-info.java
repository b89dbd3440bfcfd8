/** Asks and changes Kafka Connect through the REST port of a worker. */
@NullMarked
package io.groundwork.probe.connect;

import org.jspecify.annotations.NullMarked;
