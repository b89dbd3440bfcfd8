/** Finds, downloads and verifies the archives that the inventory names. */
@NullMarked
package io.groundwork.controller.archive;

import org.jspecify.annotations.NullMarked;
