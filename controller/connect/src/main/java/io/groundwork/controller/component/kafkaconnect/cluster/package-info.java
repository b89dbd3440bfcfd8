/** The settings of Kafka Connect, and what its workers are. */
@NullMarked
package io.groundwork.controller.component.kafkaconnect.cluster;

import org.jspecify.annotations.NullMarked;
