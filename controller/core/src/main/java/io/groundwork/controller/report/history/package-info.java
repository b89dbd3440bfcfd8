/** Reads past runs back from their logs. */
@NullMarked
package io.groundwork.controller.report.history;

import org.jspecify.annotations.NullMarked;
