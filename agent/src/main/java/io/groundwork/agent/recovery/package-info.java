/** Reads what has survived the loss of a quorum, and carries its files to other hosts. */
@NullMarked
package io.groundwork.agent.recovery;

import org.jspecify.annotations.NullMarked;
