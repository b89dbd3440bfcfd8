package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Cidr;
import org.jspecify.annotations.Nullable;

/** The settings of a further listener, for clients in another network. */
public record ListenerSettings(
    @Setting(doc = "Port of the listener.", required = true) int port,
    @Setting(
            doc =
                "Network of the interface to listen on, such as 203.0.113.0/24. Default: that of the"
                    + " host's address.")
        @Nullable Cidr network,
    @Setting(
            doc =
                "Name or address under which clients reach the broker; {host} stands for the host's"
                    + " name. Default: the address of the interface.")
        @Nullable String advertised,
    @Setting(
            doc =
                "Port at which clients reach the broker, as behind a load balancer. Default: port.")
        @Nullable Integer advertisedPort,
    @Setting(
            doc =
                "How clients log in: password (SASL/SCRAM), certificate (mTLS), oauth, kerberos, company-certificate, or"
                    + " none, which has no TLS either.",
            value = "password",
            unsupported = UserSettings.LDAP)
        ClientLogin login) {

  /** How clients log in. */
  public enum ClientLogin {
    PASSWORD("SASL_SSL"),
    CERTIFICATE("SSL"),
    OAUTH("SASL_SSL"),
    KERBEROS("SASL_SSL"),
    COMPANY_CERTIFICATE("SSL"),
    NONE("PLAINTEXT");

    public final String protocol;

    ClientLogin(String protocol) {
      this.protocol = protocol;
    }

    /** Checks whether the company issues what clients show. */
    public boolean isOutside() {
      return this != NONE && UserSettings.Login.valueOf(name()).isOutside();
    }

    /** Returns its name in the inventory. */
    public String word() {
      return this == NONE ? "none" : UserSettings.Login.valueOf(name()).word();
    }
  }
}
