/** Logins with what the company has issued: OAuth tokens, Kerberos tickets and certificates. */
@NullMarked
package io.groundwork.controller.component.kafka.logins;

import org.jspecify.annotations.NullMarked;
