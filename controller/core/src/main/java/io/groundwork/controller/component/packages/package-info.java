/** Package repositories that the inventory names. */
@NullMarked
package io.groundwork.controller.component.packages;

import org.jspecify.annotations.NullMarked;
