/** The directories that hold data: how a host remembers them, and notices that one is gone. */
@NullMarked
package io.groundwork.agent.data;

import org.jspecify.annotations.NullMarked;
