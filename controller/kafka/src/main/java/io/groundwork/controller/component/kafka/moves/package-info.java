/** Plans and makes the moves of replicas: for rebalance, for a leaving broker, and for install. */
@NullMarked
package io.groundwork.controller.component.kafka.moves;

import org.jspecify.annotations.NullMarked;
