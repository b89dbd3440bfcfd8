/** The login of viewers. It is a component, but also knows what the engine asks of each host. */
@NullMarked
package io.groundwork.controller.viewers;

import org.jspecify.annotations.NullMarked;
