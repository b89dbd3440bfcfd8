/** The events of a run, and their views: console, JSON, exit code. */
@NullMarked
package io.groundwork.controller.report;

import org.jspecify.annotations.NullMarked;
