package io.groundwork.probe.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.LoginQuery.SaslListener;
import io.groundwork.agent.query.LoginQuery.TokenRequest;
import io.groundwork.agent.query.handler.ProviderHttp;
import io.groundwork.agent.query.handler.ProviderHttp.ProviderReply;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.connect.JsonValue;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Shows tokens to a broker: one of the provider, and two that it must refuse. */
public final class TokenLogins {
  private static final int KEY_BITS = 2048;
  private static final int FORGED_SECONDS = 600;
  private static final int SERVER_ERROR = 500;

  private TokenLogins() {}

  public static Answer forged(LoginQuery.ForgedTokens query, QueryDeadline deadline) {
    try {
      String claims = claims(query);
      Optional<String> unsigned = refusal(query.listener(), head("none") + claims + ".", deadline);
      if (unsigned.isEmpty()) {
        return new Answer.Failure("the broker accepts a token without a signature", true);
      }
      return refusal(query.listener(), signed(head("RS256") + claims), deadline)
          .<Answer>map(Answer.Text::new)
          .orElseGet(
              () -> new Answer.Failure("the broker accepts a token of another signer", true));
    } catch (IOException | GeneralSecurityException e) {
      return new Answer.Failure(SaslConnection.describe(query.listener(), e), false);
    }
  }

  public static Answer real(LoginQuery.RealToken query, QueryDeadline deadline) {
    TokenRequest request = query.request();
    ProviderReply reply;
    try {
      reply = ProviderHttp.requestToken(request, deadline.remainingMillis() / 2);
    } catch (IOException e) {
      return new Answer.Failure(request.endpoint() + ": " + ProviderHttp.describe(e), false);
    }
    JsonValue body = json(reply.body());
    String token = body.get("access_token").textOr("");
    if (token.isEmpty()) {
      String why = body.get("error").textOr("HTTP " + reply.status());
      return new Answer.Failure(
          "the provider gives " + request.id() + " no token: " + why,
          reply.status() < SERVER_ERROR);
    }
    try {
      return refusal(query.listener(), token, deadline)
          .<Answer>map(why ->
              new Answer.Failure(
                  "the broker refuses the token of " + request.id() + ": " + why, false))
          .orElseGet(() -> new Answer.Text("a token of " + request.id() + " logs in"));
    } catch (IOException e) {
      return new Answer.Failure(SaslConnection.describe(query.listener(), e), false);
    }
  }

  /** Returns why the broker refuses the token; empty if it accepts it. */
  private static Optional<String> refusal(SaslListener listener, String token, QueryDeadline time)
      throws IOException {
    try (SaslConnection connection = SaslConnection.open(listener, "OAUTHBEARER", time)) {
      // RFC 7628: the server's message is empty, or describes the error.
      byte[] error = connection.exchange(("n,,\1auth=Bearer " + token + "\1\1").getBytes(UTF_8));
      if (error.length > 0) {
        String status = json(new String(error, UTF_8)).get("status").textOr("no reason given");
        return Optional.of(status.replaceFirst("^invalid_token: ", ""));
      }
      connection.confirm();
      return Optional.empty();
    }
  }

  /** Returns no members for what is not JSON, such as the error page of a proxy. */
  private static JsonValue json(String text) {
    try {
      return JsonValue.parse(text.getBytes(UTF_8));
    } catch (IOException e) {
      return JsonValue.NONE;
    }
  }

  private static String head(String algorithm) throws IOException {
    return encoded(JsonValue.write(Map.of("alg", algorithm))) + ".";
  }

  private static String claims(LoginQuery.ForgedTokens query) throws IOException {
    long now = Instant.now().getEpochSecond();
    Map<String, Object> claims = new HashMap<>();
    claims.put("sub", "groundwork-forged");
    claims.put(query.claim(), "groundwork-forged");
    claims.put("iss", query.issuer());
    claims.put("aud", query.audience());
    claims.put("iat", now);
    claims.put("exp", now + FORGED_SECONDS);
    return encoded(JsonValue.write(claims));
  }

  private static String signed(String content) throws GeneralSecurityException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(KEY_BITS);
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(keys.generateKeyPair().getPrivate());
    signature.update(content.getBytes(UTF_8));
    return content + "." + encoded(signature.sign());
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
