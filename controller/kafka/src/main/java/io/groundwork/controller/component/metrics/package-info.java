/** Metrics of Kafka and ZooKeeper for Prometheus, with alert rules and a dashboard. */
@NullMarked
package io.groundwork.controller.component.metrics;

import org.jspecify.annotations.NullMarked;
