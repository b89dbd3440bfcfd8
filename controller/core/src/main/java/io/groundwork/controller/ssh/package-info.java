/** Connects over SSH, becomes root, uploads the agent and starts it. */
@NullMarked
package io.groundwork.controller.ssh;

import org.jspecify.annotations.NullMarked;
