/** The guard of a viewer's session: what it may ask, and what it gets of the answers. */
@NullMarked
package io.groundwork.agent.viewer;

import org.jspecify.annotations.NullMarked;
