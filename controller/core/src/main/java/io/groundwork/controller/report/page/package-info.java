/** HTML pages made from the logs of past runs. */
@NullMarked
package io.groundwork.controller.report.page;

import org.jspecify.annotations.NullMarked;
