/** Kafka's two components, brokers and controllers, and what concerns both of them at once. */
@NullMarked
package io.groundwork.controller.component.kafka;

import org.jspecify.annotations.NullMarked;
