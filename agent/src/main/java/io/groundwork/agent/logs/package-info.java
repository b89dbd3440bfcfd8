/** Reads and filters the services' log files and journals, page by page. */
@NullMarked
package io.groundwork.agent.logs;

import org.jspecify.annotations.NullMarked;
