package io.groundwork.controller.component.security;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;

/** The company's Kerberos realm, whose tickets log clients in. */
public record KerberosSettings(
    @Setting(doc = "The realm, such as EXAMPLE.COM.", required = true)
        @OnChange(value = RESTART, of = "kafka", see = "docs/guides/logins.md#set-up-kerberos")
        String realm,
    @Setting(doc = "Its key distribution centers, each as HOST or HOST:PORT.", required = true)
        @OnChange(value = NO_RESTART, see = "docs/guides/logins.md#set-up-kerberos")
        List<String> kdcs,
    @Setting(
            doc =
                "File with a broker's keys for kafka/NAME, where NAME is what the listener"
                    + " advertises; {host} stands for the host's name.",
            required = true)
        @OnChange(value = NO_RESTART, see = "docs/guides/logins.md#set-up-kerberos")
        String keytab) {}
