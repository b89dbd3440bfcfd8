/** The entries of archives, and the record of what was unpacked. */
@NullMarked
package io.groundwork.agent.resource.archive;

import org.jspecify.annotations.NullMarked;
