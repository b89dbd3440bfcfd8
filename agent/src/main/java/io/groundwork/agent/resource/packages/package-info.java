/** The versions of packages, and the record of what was installed. */
@NullMarked
package io.groundwork.agent.resource.packages;

import org.jspecify.annotations.NullMarked;
