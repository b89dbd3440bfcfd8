/** Kafka's own client tools, and how one is started on a broker. */
@NullMarked
package io.groundwork.controller.component.kafka.tools;

import org.jspecify.annotations.NullMarked;
