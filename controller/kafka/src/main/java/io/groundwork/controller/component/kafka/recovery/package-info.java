/** Decides from what has survived how a quorum and its partitions can come back. */
@NullMarked
package io.groundwork.controller.component.kafka.recovery;

import org.jspecify.annotations.NullMarked;
