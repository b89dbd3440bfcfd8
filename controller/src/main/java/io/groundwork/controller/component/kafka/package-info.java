/**
 * Kafka's brokers, with their metadata in ZooKeeper (Kafka 3) or with controllers (Kafka 4), and
 * what they share with the controllers: listeners, storage format, and what a process runs with.
 */
@NullMarked
package io.groundwork.controller.component.kafka;

import org.jspecify.annotations.NullMarked;
