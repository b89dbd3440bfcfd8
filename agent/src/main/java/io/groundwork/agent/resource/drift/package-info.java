/** How a node differs from a resource. */
@NullMarked
package io.groundwork.agent.resource.drift;

import org.jspecify.annotations.NullMarked;
