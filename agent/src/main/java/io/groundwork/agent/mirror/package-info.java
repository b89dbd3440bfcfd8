/**
 * Describes mirrors between Kafka clusters, and decides which of them would mix or repeat messages.
 */
@NullMarked
package io.groundwork.agent.mirror;

import org.jspecify.annotations.NullMarked;
