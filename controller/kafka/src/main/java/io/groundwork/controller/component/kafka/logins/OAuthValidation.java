package io.groundwork.controller.component.kafka.logins;

import io.groundwork.controller.component.security.OAuthSettings;
import io.groundwork.controller.component.security.pki.UnusableFileException;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.tree.ProblemList;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the settings of the OAuth provider. */
final class OAuthValidation {
  private static final Pattern ENTRA =
      Pattern.compile("https://login\\.microsoftonline\\.\\w+/.+/v2\\.0");

  private OAuthValidation() {}

  static @Nullable Violation check(Inventory inventory, Host host, OAuthSettings oauth) {
    String endpoint = oauth.tokenEndpoint();
    OAuthSettings.TestClient client = oauth.testClient();
    if (!isAddress(oauth.issuer()) || oauth.issuer().matches(".*(\\?|/\\.well-known/).*")) {
      return new Violation(
          "the issuer is not a valid address",
          "write the provider's address, such as https://login.example.com/realms/prod");
    } else if (!isText(oauth.requiredIssuer())) {
      return new Violation(
          "token_issuer is empty, or has outer spaces", "write it as in the claim iss");
    } else if (endpoint != null && !isAddress(endpoint)) {
      return new Violation("token_endpoint is not a valid address", "begin it with https://");
    } else if (!Stream.of(oauth.audience(), oauth.nameClaim()).allMatch(OAuthValidation::isText)) {
      return new Violation(
          "audience or name_claim is empty, or has outer spaces", "write them as in the tokens");
    } else if (client != null && !(isText(client.id()) && isText(client.secret().reveal()))) {
      return new Violation(
          "the id or the secret of test_client is empty, or has outer spaces", "correct it");
    }
    try {
      var _ = OAuthProvider.of(inventory, host).readAuthority();
    } catch (IOException | InvalidPathException e) {
      return new Violation(
          "oauth.authority cannot be used: " + e.getMessage(),
          e instanceof UnusableFileException file
              ? file.hint()
              : "name the file with the certificate of the provider's CA");
    }
    if (ENTRA.matcher(oauth.issuer()).matches() && oauth.tokenIssuer() == null && client == null) {
      return Violation.warning(
          "Entra ID's tokens have another issuer, unless the API's manifest asks for version 2",
          "set token_issuer to the claim iss of a token, or add a test_client");
    }
    return oauth.issuer().startsWith("http://")
        ? Violation.warning(
            "the issuer does not use TLS: anyone who can change its answers can log in as any OAuth user",
            "use https")
        : null;
  }

  private static boolean isAddress(String text) {
    if (ProblemList.hasPlaceholder(text)) {
      return true;
    }
    try {
      URI address = new URI(text);
      return text.matches("https?://.*")
          && address.getHost() != null
          && address.getPort() <= 0xffff
          && address.getUserInfo() == null
          && address.getFragment() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  static boolean isText(String text) {
    return !text.isEmpty()
        && text.equals(text.strip())
        && text.chars().noneMatch(Character::isISOControl);
  }
}
