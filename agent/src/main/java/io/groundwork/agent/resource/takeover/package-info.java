/** What a take-over records of the former installation, and how a hand-back restores it. */
@NullMarked
package io.groundwork.agent.resource.takeover;

import org.jspecify.annotations.NullMarked;
