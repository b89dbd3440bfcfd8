/** The commands for one connector of Kafka Connect. */
@NullMarked
package io.groundwork.controller.command.connector;

import org.jspecify.annotations.NullMarked;
