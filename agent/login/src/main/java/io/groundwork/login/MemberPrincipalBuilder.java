package io.groundwork.login;

import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/**
 * Names the clients of an mTLS listener as Kafka does, but refuses the retired keys of hosts. Kafka
 * asks for the name at every request, so this also ends connections that are open already.
 */
public final class MemberPrincipalBuilder
    implements KafkaPrincipalBuilder, KafkaPrincipalSerde, Configurable {
  /** The property with the path of the {@link RefusedSubjects}. */
  static final String REFUSED = "groundwork.refused.keys";

  private static final String RULES = "ssl.principal.mapping.rules";

  private DefaultKafkaPrincipalBuilder names = new DefaultKafkaPrincipalBuilder(null, null);
  private @Nullable RefusedSubjects refused;

  /** Kafka calls this for each new connection, which then sees the present list. */
  @Override
  public void configure(Map<String, ?> configs) {
    String rules = Objects.requireNonNull(configs.get(RULES), RULES).toString();
    names = new DefaultKafkaPrincipalBuilder(null, SslPrincipalMapper.fromRules(rules));
    refused = RefusedSubjects.in(Objects.requireNonNull(configs.get(REFUSED), REFUSED).toString());
    refused.read();
  }

  @Override
  public KafkaPrincipal build(AuthenticationContext context) {
    String subject;
    try {
      subject = ((SslAuthenticationContext) context).session().getPeerPrincipal().getName();
    } catch (SSLPeerUnverifiedException e) {
      throw new AuthenticationException("the client has shown no certificate", e);
    }
    if (Objects.requireNonNull(refused).contains(subject)) {
      throw new AuthenticationException("the key of " + subject + " is locked out");
    }
    return names.build(context);
  }

  @Override
  public byte[] serialize(KafkaPrincipal principal) {
    return names.serialize(principal);
  }

  @Override
  public KafkaPrincipal deserialize(byte[] bytes) {
    return names.deserialize(bytes);
  }
}
