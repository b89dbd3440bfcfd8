package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.LoginQuery.ProviderTrust;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.OAuthSettings;
import io.groundwork.controller.component.security.pki.Certificates;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.JsonTree;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The OAuth provider of an inventory, and what it publishes.
 *
 * @param base the directory of the inventory
 */
public record OAuthProvider(OAuthSettings settings, Path base) {
  private static final int HTTP_MILLIS = 8000;

  /** Reads the provider's documents, from a node or from this machine. */
  public interface DocumentReader {
    Answer read(LoginQuery.Document document);
  }

  /** Returns the provider of a host that has a listener for it. */
  public static OAuthProvider of(Inventory inventory, Host host) {
    return new OAuthProvider(
        Objects.requireNonNull(KafkaListeners.settings(host).oauth()),
        inventory.file().toAbsolutePath().resolveSibling(""));
  }

  /** Returns the certificates by which the provider is recognized; null for Java's own list. */
  public @Nullable String authority() {
    try {
      return readAuthority();
    } catch (IOException e) {
      throw new InvalidInputException(
          "components.security.oauth.authority", String.valueOf(e.getMessage()), "Correct it.");
    }
  }

  @Nullable String readAuthority() throws IOException {
    String file = settings.authority();
    if (file == null) {
      return null;
    }
    return Certificates.pem(Certificates.read(LocalPaths.resolve(file, base)));
  }

  /**
   * @param javaHome the JDK of a broker; null on this machine
   */
  public ProviderTrust trust(@Nullable String javaHome) {
    return new ProviderTrust(authority(), javaHome);
  }

  /**
   * Reads the provider's keys as a broker does, and returns where they are.
   *
   * @throws IOException with the reason if a broker would get none
   */
  String findKeys(ProviderTrust trust, DocumentReader reader) throws IOException {
    String address = announced("jwks_uri", trust, reader);
    if (!(members(address, trust, reader).get("keys") instanceof List<?> keys) || keys.isEmpty()) {
      throw new IOException(address + " lists no key");
    }
    return address;
  }

  /** Checks whether it is AD FS, whose tokens for applications have no claim sub by default. */
  public boolean omitsSubject() {
    return settings.issuer().endsWith("/adfs") && !settings.nameClaim().equals("sub");
  }

  /** Returns the address at which clients get tokens. */
  public String tokenEndpoint(ProviderTrust trust, DocumentReader reader) throws IOException {
    String given = settings.tokenEndpoint();
    return given == null ? announced("token_endpoint", trust, reader) : given;
  }

  /**
   * Returns the claim iss of access tokens: the inventory's, or else the one that AD FS announces.
   */
  String tokenIssuer(ProviderTrust trust, DocumentReader reader) throws IOException {
    String given = settings.tokenIssuer();
    return given == null
        ? text(members(discovery(), trust, reader), "access_token_issuer", settings.issuer())
        : given;
  }

  private String discovery() {
    return settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration";
  }

  private String announced(String name, ProviderTrust trust, DocumentReader reader)
      throws IOException {
    String issuer = settings.issuer();
    String discovery = discovery();
    Map<?, ?> members = members(discovery, trust, reader);
    if (!issuer.equals(members.get("issuer"))) {
      throw new IOException(
          discovery + " names the issuer " + text(members, "issuer", "of nothing"));
    }
    String address = text(members, name, "");
    if (!address.startsWith("https://")
        && !(address.startsWith("http://") && issuer.startsWith("http://"))) {
      throw new IOException(discovery + " names no https address as " + name);
    }
    return address;
  }

  private static String text(Map<?, ?> members, String name, String missing) {
    return members.get(name) instanceof String text ? text : missing;
  }

  /** Returns the members of a JSON document by name. */
  private static Map<?, ?> members(String url, ProviderTrust trust, DocumentReader reader)
      throws IOException {
    LoginQuery.Document query = new LoginQuery.Document(url, trust, HTTP_MILLIS);
    Answer.Text document = QueryResult.of(query, reader.read(query)).orThrow();
    try {
      return JsonTree.object(document.text()) instanceof Map<?, ?> members ? members : Map.of();
    } catch (IOException e) {
      throw new IOException(url + " does not answer in JSON", e);
    }
  }
}
