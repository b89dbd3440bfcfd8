/**
 * The model of a Kafka cluster: its settings, its brokers and controllers with what they were
 * started with, and where it keeps its metadata.
 */
@NullMarked
package io.groundwork.controller.component.kafka.cluster;

import org.jspecify.annotations.NullMarked;
