package io.groundwork.login;

import java.security.cert.CertificateException;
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
 * asks for the name at every request, so this ends the connections that the {@link
 * MemberTrustManager} does not see: those that are open already, and resumed sessions.
 */
public final class MemberPrincipalBuilder
    implements KafkaPrincipalBuilder, KafkaPrincipalSerde, Configurable {
  private static final String RULES = "ssl.principal.mapping.rules";

  private DefaultKafkaPrincipalBuilder names = new DefaultKafkaPrincipalBuilder(null, null);
  private @Nullable RefusedSubjects refused;

  @Override
  public void configure(Map<String, ?> configs) {
    String rules = Objects.requireNonNull(configs.get(RULES), RULES).toString();
    names = new DefaultKafkaPrincipalBuilder(null, SslPrincipalMapper.fromRules(rules));
    refused = RefusedSubjects.in(configs);
  }

  @Override
  public KafkaPrincipal build(AuthenticationContext context) {
    try {
      Objects.requireNonNull(refused)
          .check(((SslAuthenticationContext) context).session().getPeerPrincipal());
    } catch (SSLPeerUnverifiedException | CertificateException e) {
      throw new AuthenticationException(e.getMessage(), e);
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
