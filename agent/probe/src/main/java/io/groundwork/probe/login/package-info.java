/** Logs in to a broker with tokens and tickets, and asks the KDC. */
@NullMarked
package io.groundwork.probe.login;

import org.jspecify.annotations.NullMarked;
