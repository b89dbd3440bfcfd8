/**
 * What commands share: sessions, planning, scheduling of phases, rolling restarts, gates,
 * diagnostics.
 */
@NullMarked
package io.groundwork.controller.engine;

import org.jspecify.annotations.NullMarked;
