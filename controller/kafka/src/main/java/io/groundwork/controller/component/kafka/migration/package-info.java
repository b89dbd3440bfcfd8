/** The migration of a running cluster from ZooKeeper to controllers, and the way back. */
@NullMarked
package io.groundwork.controller.component.kafka.migration;

import org.jspecify.annotations.NullMarked;
