package io.groundwork.agent.query;

import org.jspecify.annotations.Nullable;

/** A question to the company's OAuth provider or KDC, or a login with what they have issued. */
public sealed interface LoginQuery extends NodeQuery {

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

  /** Reads a public document of an OAuth provider. Answered with {@link Answer.Text}. */
  record Document(String url, ProviderTrust trust, int timeoutMillis)
      implements LoginQuery, NodeQuery.ReadOnly {}

  /**
   * Shows a listener an unsigned token, and one that a new key has signed. Both have the right
   * claims. Answered with the broker's reason for refusing them as {@link Answer.Text}; fails
   * permanently if it accepts one.
   */
  record ForgedTokens(
      SaslListener listener, String issuer, String audience, String claim, int timeoutMillis)
      implements LoginQuery, NodeQuery.Probed, NodeQuery.Trial {}

  /** Gets a token from the provider and logs in with it. Answered with {@link Answer.Text}. */
  record RealToken(SaslListener listener, TokenRequest request, int timeoutMillis)
      implements LoginQuery, NodeQuery.Probed, NodeQuery.Trial {}

  /**
   * Compares the clock of the node with that of a KDC. Answered with {@link Answer.Text}: the
   * seconds by which the node is ahead.
   */
  record KdcClock(String host, int port, String realm, int timeoutMillis)
      implements LoginQuery, NodeQuery.Probed, NodeQuery.ReadOnly {}

  /**
   * Gets a first ticket with a broker's key. Answered with {@link Answer.Text}. Fails permanently
   * if the KDC has another key.
   */
  record KeyAccepted(ServiceKey key, int timeoutMillis)
      implements LoginQuery, NodeQuery.Probed, NodeQuery.ReadOnly {}

  /**
   * Logs in to a listener with a ticket that the broker's own key has got for that listener.
   * Answered with {@link Answer.Text}.
   */
  record RealTicket(SaslListener listener, ServiceKey key, int timeoutMillis)
      implements LoginQuery, NodeQuery.Probed, NodeQuery.Trial {}
}
