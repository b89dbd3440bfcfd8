package io.groundwork.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.security.auth.callback.Callback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenValidatorTest {
  private static final String NOT_SIGNED =
      "invalid_token: it is not a JWT that the provider has signed";

  @TempDir private Path folder;
  private HttpServer provider;
  private String issuer;
  private volatile PublicJsonWebKey key;
  private volatile boolean isAway;
  private TokenValidator validator = new TokenValidator();

  @BeforeEach
  void startProvider() throws Exception {
    key = newKey("first");
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer = "http://127.0.0.1:" + provider.getAddress().getPort() + "/realm/";
    provider.createContext(
        "/",
        exchange -> {
          String body =
              switch (exchange.getRequestURI().getPath()) {
                case "/realm/.well-known/openid-configuration" ->
                    "{\"jwks_uri\": \"" + issuer + "keys\"}";
                case "/realm/keys" -> new JsonWebKeySet(key).toJson();
                default -> "";
              };
          byte[] bytes = (isAway ? "<html>maintenance</html>" : body).getBytes(UTF_8);
          exchange.sendResponseHeaders(200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    provider.start();
  }

  @AfterEach
  void stop() {
    validator.close();
    provider.stop(0);
  }

  private static PublicJsonWebKey newKey(String id) throws JoseException {
    PublicJsonWebKey created = EcJwkGenerator.generateJwk(EllipticCurves.P256);
    created.setKeyId(id);
    return created;
  }

  private void startBroker() {
    startBroker(Map.of());
  }

  private void startBroker(Map<String, String> further) {
    validator.close();
    validator = new TokenValidator();
    Map<String, String> properties = new HashMap<>(further);
    properties.putAll(
        Map.of(
            TokenValidator.ISSUER,
            issuer,
            TokenValidator.AUDIENCE,
            "kafka",
            TokenValidator.CLAIM,
            "client_id",
            TokenValidator.KEYS,
            folder.resolve("keys").toString()));
    validator.configure(properties, "OAUTHBEARER", List.of());
  }

  private String token(String algorithm, Key signer, Consumer<JwtClaims> change)
      throws JoseException {
    JwtClaims claims = new JwtClaims();
    claims.setIssuer(issuer);
    claims.setAudience("account", "kafka");
    claims.setSubject("3f2a");
    claims.setClaim("client_id", "orders");
    claims.setExpirationTimeMinutesInTheFuture(5);
    change.accept(claims);
    JsonWebSignature signature = new JsonWebSignature();
    signature.setAlgorithmConstraints(AlgorithmConstraints.NO_CONSTRAINTS);
    signature.setAlgorithmHeaderValue(algorithm);
    signature.setKeyIdHeaderValue(key.getKeyId());
    signature.setKey(signer);
    signature.setPayload(claims.toJson());
    return signature.getCompactSerialization();
  }

  private String logIn(Consumer<JwtClaims> change) throws Exception {
    return logIn(token("ES256", key.getPrivateKey(), change));
  }

  /** Returns the name of the user, or the error. */
  private String logIn(String token) throws Exception {
    OAuthBearerValidatorCallback login = new OAuthBearerValidatorCallback(token);
    validator.handle(new Callback[] {login});
    return login.token() == null ? login.errorStatus() : login.token().principalName();
  }

  private static NumericDate inSeconds(int seconds) {
    return NumericDate.fromMilliseconds(System.currentTimeMillis() + seconds * 1000L);
  }

  @Test
  void aTokenOfTheProviderNamesItsUserByTheChosenClaim() throws Exception {
    startBroker();
    assertThat(logIn(claims -> {})).isEqualTo("orders");
    assertThat(logIn(claims -> claims.setNotBefore(inSeconds(10)))).isEqualTo("orders");
  }

  @Test
  void wrongClaimsAreRefusedWithTheReason() throws Exception {
    startBroker();
    assertThat(logIn(claims -> claims.setExpirationTime(inSeconds(-2)))).endsWith("has expired");
    assertThat(logIn(claims -> claims.setExpirationTime(inSeconds(-99)))).endsWith("has expired");
    assertThat(logIn(claims -> claims.unsetClaim("exp"))).endsWith("never expires");
    assertThat(logIn(claims -> claims.setNotBefore(inSeconds(99)))).endsWith("not valid yet");
    assertThat(logIn(claims -> claims.setAudience("shop"))).endsWith("another audience: shop");
    assertThat(logIn(claims -> claims.unsetClaim("aud"))).endsWith("another audience: none");
    assertThat(logIn(claims -> claims.setIssuer("a\"\n\\"))).endsWith("another issuer: a???");
    assertThat(logIn(claims -> claims.unsetClaim("client_id"))).endsWith("the claim client_id");
    assertThat(logIn(claims -> claims.setClaim("client_id", List.of("a")))).endsWith("not a text");
  }

  @Test
  void onlyTheProvidersSignatureCounts() throws Exception {
    startBroker();
    Key publicAsSecret = new HmacKey(key.getPublicKey().getEncoded());
    assertThat(logIn(token("none", null, claims -> {}))).isEqualTo(NOT_SIGNED);
    assertThat(logIn(token("HS256", publicAsSecret, claims -> {}))).isEqualTo(NOT_SIGNED);
    assertThat(logIn(token("ES256", newKey("").getPrivateKey(), c -> {}))).isEqualTo(NOT_SIGNED);
    assertThat(logIn(token("ES256", newKey("").getPrivateKey(), c -> c.setIssuer("x"))))
        .isEqualTo(NOT_SIGNED);
    assertThat(logIn("an-opaque-token")).isEqualTo(NOT_SIGNED);
  }

  @Test
  void aNewKeyOfTheProviderReplacesTheOldOneWithoutARestart() throws Exception {
    startBroker();
    String old = token("ES256", key.getPrivateKey(), claims -> {});
    key = newKey("second");
    // A login waits only a second for the new keys.
    long end = System.nanoTime() + 30_000_000_000L;
    while (!logIn(claims -> {}).equals("orders")) {
      assertThat(System.nanoTime()).isLessThan(end);
    }
    assertThat(logIn(old)).isEqualTo(NOT_SIGNED);
  }

  @Test
  void withoutTheProviderABrokerStartsWithItsLastKeysAndRecordsThat() throws Exception {
    startBroker();
    assertThat(folder.resolve("keys")).content().doesNotContain("problem=");
    isAway = true;
    startBroker();
    assertThat(logIn(claims -> {})).isEqualTo("orders");
    assertThat(folder.resolve("keys")).content().contains("count=1", "problem=", "since=");
  }

  @Test
  void withoutAnyKeysABrokerStartsAndRefusesTokens() throws Exception {
    Files.writeString(folder.resolve("keys"), "format=1\nkeys=\\u12");
    provider.stop(0);
    startBroker();
    assertThat(logIn(claims -> {})).endsWith("this broker has no keys of the provider");
    assertThat(folder.resolve("keys")).content().contains("count=0", "problem=");
  }

  @Test
  void keysOfFormat1AreReadOnlyForTheirIssuer() throws IOException {
    Path file = folder.resolve("keys");
    try (InputStream sample = getClass().getResourceAsStream("/format-1/oauth-keys")) {
      Files.copy(sample, file);
    }
    assertThat(new StoredKeys(file, "https://127.0.0.1:9443").keys()).startsWith("{\"keys\":[{");
    assertThat(new StoredKeys(file, "https://other.example.com").keys()).isNull();
  }

  @Test
  void aTokenIssuerTakesThePlaceOfTheProvidersAddress() throws Exception {
    startBroker(Map.of(TokenValidator.TOKEN_ISSUER, "urn:trust"));
    assertThat(logIn(claims -> claims.setIssuer("urn:trust"))).isEqualTo("orders");
    assertThat(logIn(claims -> {})).endsWith("another issuer: " + issuer);
  }
}
