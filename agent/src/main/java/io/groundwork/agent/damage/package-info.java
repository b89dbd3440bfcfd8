/** Finds damaged files in the data directories of Kafka and ZooKeeper. */
@NullMarked
package io.groundwork.agent.damage;

import org.jspecify.annotations.NullMarked;
