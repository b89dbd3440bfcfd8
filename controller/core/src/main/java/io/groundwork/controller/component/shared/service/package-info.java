/** A service from a tarball: its unit, its files, and what it was started with. */
@NullMarked
package io.groundwork.controller.component.shared.service;

import org.jspecify.annotations.NullMarked;
