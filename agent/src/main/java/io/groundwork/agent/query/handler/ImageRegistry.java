package io.groundwork.agent.query.handler;

import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.download.HttpRequests;
import io.groundwork.agent.download.SystemAuthorities;
import io.groundwork.agent.query.SourceQuery.RegistryServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Asks a registry, as the OCI distribution specification defines it. */
record ImageRegistry(RegistryServer server, @Nullable HttpProxy proxy) {
  private static final Pattern IMAGE = Pattern.compile("([^/]+)/([^:@]+)[:@](.+)");
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:access_)?token\"\\s*:\\s*\"([^\"]+)\"");
  private static final String MANIFESTS =
      "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json,"
          + " application/vnd.docker.distribution.manifest.list.v2+json,"
          + " application/vnd.docker.distribution.manifest.v2+json";
  private static final int LONGEST_TOKEN = 1 << 16;

  /** Returns the registry in the complete name of an image. */
  static String host(String image) {
    return image.substring(0, image.indexOf('/'));
  }

  /** Returns the HTTP status of the request: 200 if the registry has the image. */
  int status(String image) throws IOException {
    Matcher parts = IMAGE.matcher(image);
    if (!parts.matches()) {
      throw new IOException(image + " is not the name of an image");
    }
    URL manifest = url(server.api() + "/" + parts.group(2) + "/manifests/" + parts.group(3));
    return authorizedStatus("HEAD", manifest, "repository:" + parts.group(2) + ":pull");
  }

  /** Returns the HTTP status of a login: 200 if the registry accepts it, or needs none. */
  int loginStatus() throws IOException {
    return authorizedStatus("GET", url(server.api().replaceFirst("/v2(/.*)?$", "/v2/")), "");
  }

  private int authorizedStatus(String method, URL url, String scope) throws IOException {
    HttpURLConnection response = request(method, url, null);
    String challenge = response.getHeaderField("WWW-Authenticate");
    if (challenge == null) {
      return response.getResponseCode();
    }
    boolean isOwn = response.getURL().getAuthority().equals(url.getAuthority());
    String login = server.login() == null || !isOwn ? null : server.login().header();
    String proof = challenge.startsWith("Bearer ") ? token(challenge, scope, login) : login;
    return (proof == null ? response : request(method, response.getURL(), proof)).getResponseCode();
  }

  /** Returns the token of the service that the registry names; null if it issues none. */
  private @Nullable String token(String challenge, String defaultScope, @Nullable String login)
      throws IOException {
    String realm = parameter(challenge, "realm");
    if (login != null && server.api().startsWith("https:") && realm.startsWith("http:")) {
      throw new SSLException("the registry wants the login without TLS, at " + realm);
    }
    String scope = challenge.contains("scope=") ? parameter(challenge, "scope") : defaultScope;
    String query =
        "service="
            + URLEncoder.encode(parameter(challenge, "service"), StandardCharsets.UTF_8)
            + (defaultScope.isEmpty() ? "" : "&scope=" + scope);
    HttpURLConnection response =
        request("GET", url(realm + (realm.contains("?") ? "&" : "?") + query), login);
    if (response.getResponseCode() > HttpURLConnection.HTTP_FORBIDDEN) {
      throw new IOException(realm + " responds with " + response.getResponseCode());
    }
    if (response.getResponseCode() != HttpURLConnection.HTTP_OK) {
      return null;
    }
    try (InputStream in = response.getInputStream()) {
      Matcher found =
          TOKEN.matcher(new String(in.readNBytes(LONGEST_TOKEN), StandardCharsets.UTF_8));
      return found.find() ? "Bearer " + found.group(1) : null;
    }
  }

  private static String parameter(String challenge, String name) {
    Matcher found = Pattern.compile(name + "=\"([^\"]*)\"").matcher(challenge);
    return found.find() ? found.group(1) : "";
  }

  private static URL url(String text) throws IOException {
    try {
      return URI.create(text).toURL();
    } catch (IllegalArgumentException e) {
      throw new IOException(text + " is not a valid URL", e);
    }
  }

  private HttpURLConnection request(String method, URL url, @Nullable String authorization)
      throws IOException {
    var trusted =
        new SystemAuthorities(Map.of(), SystemAuthorities.BUNDLES, true, server.authorities());
    String type = method.equals("HEAD") ? MANIFESTS : "application/json";
    return new HttpRequests(to -> Optional.ofNullable(proxy).filter(p -> p.serves(to)), trusted)
        .request(method, url, Map.of("Accept", type), authorization);
  }
}
