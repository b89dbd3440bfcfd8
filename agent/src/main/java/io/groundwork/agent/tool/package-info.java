/** Runs one of Kafka's client tools for the user, without privileges. */
@NullMarked
package io.groundwork.agent.tool;

import org.jspecify.annotations.NullMarked;
