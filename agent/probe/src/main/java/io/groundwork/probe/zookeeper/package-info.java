/** Asks ZooKeeper, also for what Kafka keeps there. */
@NullMarked
package io.groundwork.probe.zookeeper;

import org.jspecify.annotations.NullMarked;
