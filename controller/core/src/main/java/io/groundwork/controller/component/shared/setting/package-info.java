/** Validates settings and the properties of services. */
@NullMarked
package io.groundwork.controller.component.shared.setting;

import org.jspecify.annotations.NullMarked;
