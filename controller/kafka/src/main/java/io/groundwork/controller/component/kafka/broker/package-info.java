/** Kafka's brokers: validation, preflight, phases, rolling restart and recovery. */
@NullMarked
package io.groundwork.controller.component.kafka.broker;

import org.jspecify.annotations.NullMarked;
