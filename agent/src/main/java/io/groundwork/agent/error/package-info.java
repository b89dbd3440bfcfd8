/** Classifies the errors of the operating system. */
@NullMarked
package io.groundwork.agent.error;

import org.jspecify.annotations.NullMarked;
