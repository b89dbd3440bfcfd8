package io.groundwork.controller.component.security;

import io.groundwork.inventory.Setting;
import java.util.List;

/** The company's Kerberos realm, whose tickets log clients in. */
public record KerberosSettings(
    @Setting(doc = "The realm, such as EXAMPLE.COM.", required = true) String realm,
    @Setting(doc = "Its key distribution centers, each as HOST or HOST:PORT.", required = true)
        List<String> kdcs,
    @Setting(
            doc =
                "File with a broker's keys for kafka/NAME, where NAME is what the listener"
                    + " advertises; {host} stands for the host's name.",
            required = true)
        String keytab) {}
