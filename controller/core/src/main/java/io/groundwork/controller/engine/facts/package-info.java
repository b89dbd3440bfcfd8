/** Connects to the hosts and reads their state. */
@NullMarked
package io.groundwork.controller.engine.facts;

import org.jspecify.annotations.NullMarked;
