/** Keeps changes of the brokers from taking away what other components own in Kafka. */
@NullMarked
package io.groundwork.controller.component.kafka.ownership;

import org.jspecify.annotations.NullMarked;
