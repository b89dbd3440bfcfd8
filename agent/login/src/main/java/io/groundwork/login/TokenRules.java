package io.groundwork.login;

import java.security.Key;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;

/** Accepts the tokens that the provider has signed for this audience, until they expire. */
final class TokenRules {
  /** Those with public keys. With any other, everyone who reads the keys could sign. */
  private static final String[] ALGORITHMS = {
    "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA"
  };

  /** A token that was just issued may seem to come from the future. */
  private static final int CLOCK_SECONDS = 30;

  private static final String EXPIRED = "it has expired";

  private final ProviderKeys keys;
  private final String nameClaim;
  private final JwtConsumer consumer;

  TokenRules(ProviderKeys keys, String issuer, String audience, String nameClaim) {
    this.keys = keys;
    this.nameClaim = nameClaim;
    this.consumer =
        new JwtConsumerBuilder()
            .setJwsAlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS)
            .setVerificationKeyResolver(this::key)
            .setExpectedIssuer(true, issuer)
            .setExpectedAudience(true, audience)
            .setRequireExpirationTime()
            .setAllowedClockSkewInSeconds(CLOCK_SECONDS)
            .build();
  }

  private Key key(JsonWebSignature signature, List<JsonWebStructure> outer)
      throws UnresolvableKeyException {
    String id = signature.getKeyIdHeaderValue();
    if (id != null && keys.keys().stream().noneMatch(key -> id.equals(key.getKeyId()))) {
      keys.requestNewKeys();
    }
    JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(keys.keys());
    resolver.setDisambiguateWithVerifySignature(true);
    return resolver.resolveKey(signature, outer);
  }

  /**
   * Returns the token if it is valid.
   *
   * @throws SaslAuthenticationException with the reason, which quotes only what the provider has
   *     signed
   */
  OAuthBearerToken accept(String token) {
    try {
      JwtClaims claims = consumer.processToClaims(token);
      long end = claims.getExpirationTime().getValueInMillis();
      if (end <= System.currentTimeMillis()) {
        throw new SaslAuthenticationException(EXPIRED);
      }
      String name = claims.getStringClaimValue(nameClaim);
      if (name == null || name.isEmpty()) {
        throw new SaslAuthenticationException("it lacks the claim " + nameClaim);
      }
      return new AcceptedToken(token, name, end);
    } catch (InvalidJwtException e) {
      throw new SaslAuthenticationException(reason(e));
    } catch (MalformedClaimException e) {
      throw new SaslAuthenticationException("its claim " + nameClaim + " is not a text");
    }
  }

  private String reason(InvalidJwtException e) {
    if (keys.keys().isEmpty()) {
      return "this broker has no keys of the provider";
    } else if (e.hasErrorCode(ErrorCodes.ISSUER_INVALID)
        || e.hasErrorCode(ErrorCodes.ISSUER_MISSING)) {
      return "it is from another issuer: " + signedClaim(e, "iss");
    } else if (e.hasErrorCode(ErrorCodes.AUDIENCE_INVALID)
        || e.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
      return "it is for another audience: " + signedClaim(e, "aud");
    } else if (e.hasExpired()) {
      return EXPIRED;
    } else if (e.hasErrorCode(ErrorCodes.EXPIRATION_MISSING)) {
      return "it never expires";
    } else if (e.hasErrorCode(ErrorCodes.NOT_YET_VALID)) {
      return "it is not valid yet";
    }
    return "it is not a JWT that the provider has signed";
  }

  /** Claims are checked after the signature. Kafka puts the text into JSON without escaping it. */
  private static String signedClaim(InvalidJwtException e, String name) {
    Object value = e.getJwtContext().getJwtClaims().getClaimValue(name);
    return Objects.toString(value, "none").replaceAll("[^ -~]|[\"\\\\]", "?");
  }

  private static final class AcceptedToken implements OAuthBearerToken {
    private final String value;
    private final String name;
    private final long end;

    AcceptedToken(String value, String name, long end) {
      this.value = value;
      this.name = name;
      this.end = end;
    }

    @Override
    public String value() {
      return value;
    }

    @Override
    public Set<String> scope() {
      return Collections.emptySet();
    }

    @Override
    public long lifetimeMs() {
      return end;
    }

    @Override
    public String principalName() {
      return name;
    }

    @Override
    public @Nullable Long startTimeMs() {
      return null;
    }
  }
}
