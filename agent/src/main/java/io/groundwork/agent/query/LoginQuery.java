package io.groundwork.agent.query;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A question to the company's OAuth provider or KDC, or a login at a broker. */
public sealed interface LoginQuery<A extends Answer> extends NodeQuery<A> {

  /**
   * The authorities from which an OAuth provider's certificate may be.
   *
   * @param authority their certificates as PEM; null for those that Java trusts
   * @param javaHome the broker's JDK, whose list is used once it is installed; null for no broker
   */
  record ProviderTrust(@Nullable String authority, @Nullable String javaHome) {}

  /**
   * A listener of the broker on this node.
   *
   * @param authority path of the certificates by which the broker is recognized
   */
  record SaslListener(String address, int port, String authority) {}

  /** A client of the OAuth provider, and where it gets its tokens. */
  record TokenRequest(
      String endpoint, ProviderTrust trust, String id, String secret, @Nullable String scope) {
    @Override
    public String toString() {
      return "a token for " + id;
    }
  }

  /**
   * A broker's identity in Kerberos.
   *
   * @param configuration the text of its krb5.conf
   * @param keytab in Base64
   */
  record ServiceKey(String configuration, String principal, String keytab) {
    @Override
    public String toString() {
      return "the key of " + principal;
    }
  }

  /** Reads a public document of an OAuth provider. */
  record Document(String url, ProviderTrust trust, int timeoutMillis)
      implements LoginQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Shows a listener an unsigned token, and one that a new key has signed. Both have the right
   * claims. Returns the broker's reason for refusing them; fails permanently if it accepts one.
   */
  record ForgedTokens(
      SaslListener listener, String issuer, String audience, String claim, int timeoutMillis)
      implements LoginQuery<Answer.Text>, Probed, Trial<Answer.Text> {}

  /** Gets a token from the provider and logs in with it. */
  record RealToken(SaslListener listener, TokenRequest request, int timeoutMillis)
      implements LoginQuery<Answer.Text>, Probed, Trial<Answer.Text> {}

  /**
   * Compares the clock of the node with that of a KDC. Returns the seconds by which the node is
   * ahead.
   */
  record KdcClock(String host, int port, String realm, int timeoutMillis)
      implements LoginQuery<Answer.Numeric>, Probed, ReadOnly<Answer.Numeric> {}

  /** Gets a first ticket with a broker's key. Fails permanently if the KDC has another key. */
  record KeyAccepted(ServiceKey key, int timeoutMillis)
      implements LoginQuery<Answer.Text>, Probed, ReadOnly<Answer.Text> {}

  /** Logs in to a listener with a ticket that the broker's own key has got for that listener. */
  record RealTicket(SaslListener listener, ServiceKey key, int timeoutMillis)
      implements LoginQuery<Answer.Text>, Probed, Trial<Answer.Text> {}

  /**
   * Logs users in with their passwords. Answers like {@link KafkaQuery.Accounts}, for them alone.
   *
   * @param logins SSL://host:port of one broker's listener for passwords
   * @param passwords by user
   */
  record Passwords(
      String logins, SaslMechanism mechanism, Map<String, String> passwords, int timeoutMillis)
      implements LoginQuery<ClusterAnswer.Accounts>, Probed, ReadOnly<ClusterAnswer.Accounts> {
    @Override
    public String toString() {
      return "the logins of " + passwords.keySet();
    }
  }
}
