/** The page of the console: what it shows of machines, problems, topics and consumers. */
@NullMarked
package io.groundwork.controller.report.console;

import org.jspecify.annotations.NullMarked;
