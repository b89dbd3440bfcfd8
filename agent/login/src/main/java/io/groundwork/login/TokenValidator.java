package io.groundwork.login;

import java.nio.file.Paths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.jspecify.annotations.Nullable;

/**
 * Checks the tokens of clients for a broker. Kafka's own handler ends the broker if the provider is
 * away at its start; this one starts with the last keys, or refuses tokens until it has some.
 */
public final class TokenValidator implements AuthenticateCallbackHandler {
  static final String ISSUER = "groundwork.oauth.issuer";
  static final String AUDIENCE = "groundwork.oauth.audience";
  static final String CLAIM = "groundwork.oauth.claim";

  /** The claim iss, if it is not the provider's address; optional. */
  static final String TOKEN_ISSUER = "groundwork.oauth.token.issuer";

  /** The path of the {@link StoredKeys}. */
  static final String KEYS = "groundwork.oauth.keys";

  /** The path of the certificates that identify the provider; optional. */
  static final String AUTHORITY = "groundwork.oauth.authority";

  /** By path. Each network thread has a handler, and they share the keys as long as they live. */
  private static final Map<String, ProviderKeys> SHARED = new HashMap<>();

  private static int handlers;

  private @Nullable TokenRules rules;

  @Override
  public void configure(
      Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
    String issuer = required(configs, ISSUER);
    String audience = required(configs, AUDIENCE);
    String claim = required(configs, CLAIM);
    Object authority = configs.get(AUTHORITY);
    KeyDownload download =
        new KeyDownload(issuer, authority == null ? null : Paths.get(authority.toString()));
    String tokenIssuer = Objects.toString(configs.get(TOKEN_ISSUER), issuer);
    rules =
        new TokenRules(acquire(required(configs, KEYS), download), tokenIssuer, audience, claim);
  }

  private static String required(Map<String, ?> configs, String name) {
    return Objects.requireNonNull(configs.get(name), name).toString();
  }

  private static synchronized ProviderKeys acquire(String path, KeyDownload download) {
    handlers++;
    return SHARED.computeIfAbsent(path, key -> ProviderKeys.start(download, Paths.get(key)));
  }

  private static synchronized void release() {
    if (--handlers == 0) {
      SHARED.values().forEach(ProviderKeys::close);
      SHARED.clear();
    }
  }

  @Override
  public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      if (!OAuthBearerValidatorCallback.class.isInstance(callback)) {
        // Kafka then ignores the extensions that a client has sent.
        throw new UnsupportedCallbackException(callback);
      }
      OAuthBearerValidatorCallback login = (OAuthBearerValidatorCallback) callback;
      try {
        login.token(Objects.requireNonNull(rules).accept(login.tokenValue()));
      } catch (SaslAuthenticationException e) {
        login.error("invalid_token: " + e.getMessage(), null, null);
      }
    }
  }

  @Override
  public void close() {
    if (rules != null) {
      rules = null;
      release();
    }
  }
}
