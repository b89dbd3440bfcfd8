/** The command console: watches the clusters while a page is open, and serves that page. */
@NullMarked
package io.groundwork.controller.command.console;

import org.jspecify.annotations.NullMarked;
