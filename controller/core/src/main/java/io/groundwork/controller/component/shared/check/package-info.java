/** Checks of machines and services that several components use. */
@NullMarked
package io.groundwork.controller.component.shared.check;

import org.jspecify.annotations.NullMarked;
