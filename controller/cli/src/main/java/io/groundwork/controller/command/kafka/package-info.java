/** The command that runs Kafka's own client tools. */
@NullMarked
package io.groundwork.controller.command.kafka;

import org.jspecify.annotations.NullMarked;
