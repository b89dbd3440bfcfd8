/** The one review that every command passes before its first change. */
@NullMarked
package io.groundwork.controller.engine.review;

import org.jspecify.annotations.NullMarked;
