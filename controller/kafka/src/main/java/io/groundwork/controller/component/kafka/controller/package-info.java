/**
 * Kafka's controllers: separate processes that keep the metadata of a cluster without ZooKeeper.
 */
@NullMarked
package io.groundwork.controller.component.kafka.controller;

import org.jspecify.annotations.NullMarked;
