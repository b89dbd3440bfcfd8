package io.groundwork.login;

import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.security.auth.x500.X500Principal;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Names the clients that log in with a token, a ticket or a company certificate. Each name begins
 * with the kind of login and a colon, as in {@code oauth:orders}, so it cannot be that of the super
 * user or of a user who logs in another way.
 *
 * <p>Forwarded requests carry the name in Kafka's own format, so controllers do not need this
 * class. Kafka 3 requires the second interface by name.
 */
public final class OutsidePrincipalBuilder
    implements KafkaPrincipalBuilder, KafkaPrincipalSerde, Configurable {
  /** The broker's property with the path of the {@link ListedUsers}. */
  static final String USERS = "groundwork.login.users";

  private static final KafkaPrincipalSerde FORMAT = new DefaultKafkaPrincipalBuilder(null, null);

  private @Nullable ListedUsers users;

  @Override
  public void configure(Map<String, ?> configs) {
    users = ListedUsers.in(Objects.requireNonNull(configs.get(USERS), USERS).toString());
  }

  @Override
  public KafkaPrincipal build(AuthenticationContext context) {
    return SslAuthenticationContext.class.isInstance(context)
        ? ofCertificate((SslAuthenticationContext) context)
        : ofSasl(((SaslAuthenticationContext) context).server());
  }

  /** A client that is not listed keeps its name in the authorizer's log, and has no rights. */
  private KafkaPrincipal ofSasl(SaslServer server) {
    String login = login(server.getMechanismName());
    String name = server.getAuthorizationID();
    String user = Objects.requireNonNull(users).find(login, name);
    return user == null
        ? principal("unlisted-" + login, name.replaceAll("\\p{Cntrl}", "?"))
        : principal(login, user);
  }

  private static String login(String mechanism) {
    if (mechanism.equals("OAUTHBEARER")) {
      return ListedUsers.OAUTH;
    } else if (mechanism.equals("GSSAPI")) {
      return ListedUsers.KERBEROS;
    }
    throw new AuthenticationException("this listener names no users of " + mechanism);
  }

  /**
   * Ends the connection of a certificate that is not listed. The authority also signs those of
   * laptops and web servers, which must not even get the rights that are granted to everyone.
   */
  private KafkaPrincipal ofCertificate(SslAuthenticationContext context) {
    X500Principal subject;
    try {
      subject = (X500Principal) context.session().getPeerPrincipal();
    } catch (SSLPeerUnverifiedException e) {
      throw new AuthenticationException("the client has shown no certificate", e);
    }
    String user =
        Objects.requireNonNull(users).find(ListedUsers.CERTIFICATE, ListedUsers.subject(subject));
    if (user == null) {
      throw new AuthenticationException(
          "no user in components.security.users has the subject " + subject.getName());
    }
    return principal(ListedUsers.CERTIFICATE, user);
  }

  private static KafkaPrincipal principal(String prefix, String name) {
    return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, prefix + ":" + name);
  }

  @Override
  public byte[] serialize(KafkaPrincipal principal) {
    return FORMAT.serialize(principal);
  }

  @Override
  public KafkaPrincipal deserialize(byte[] bytes) {
    return FORMAT.deserialize(bytes);
  }
}
