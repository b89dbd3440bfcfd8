/** Kafka Connect: workers in distributed mode, their plug-ins, and their connectors. */
@NullMarked
package io.groundwork.controller.component.kafkaconnect;

import org.jspecify.annotations.NullMarked;
