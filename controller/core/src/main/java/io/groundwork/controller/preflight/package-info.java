/**
 * Checks of the live machines before the first change: names, clocks, connections, disks, foreign
 * software.
 */
@NullMarked
package io.groundwork.controller.preflight;

import org.jspecify.annotations.NullMarked;
