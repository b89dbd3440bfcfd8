/** The component API, and what several components share. */
@NullMarked
package io.groundwork.controller.component;

import org.jspecify.annotations.NullMarked;
