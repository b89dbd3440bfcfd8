/** The state of a cluster's partitions, the gates that protect them, and their moves. */
@NullMarked
package io.groundwork.controller.component.kafka.partitions;

import org.jspecify.annotations.NullMarked;
