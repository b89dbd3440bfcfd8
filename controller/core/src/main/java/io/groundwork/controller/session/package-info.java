/** An open session with the agent on one host. */
@NullMarked
package io.groundwork.controller.session;

import org.jspecify.annotations.NullMarked;
