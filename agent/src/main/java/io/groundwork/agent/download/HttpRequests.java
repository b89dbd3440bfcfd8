package io.groundwork.agent.download;

import io.groundwork.agent.secret.SecretWords;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends the HTTP requests that downloads need, through the proxies and with the certificate
 * authorities of this machine. The runtime of the hosts has no module {@code java.net.http}.
 */
public final class HttpRequests {
  private static final int CONNECT_MILLIS = 10_000;

  /** The connection counts as dead after this time without data. */
  private static final int READ_MILLIS = 30_000;

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int MAX_REDIRECTS = 20;
  private static final Set<Integer> REDIRECTS = Set.of(300, 301, 302, 303, 307, 308);
  private static final Pattern TUNNEL_REFUSED =
      Pattern.compile("Proxy returns \"HTTP/\\S+ ((4\\d\\d)[^\"]*)");

  private final Proxies proxies;
  private final SystemAuthorities authorities;
  private @Nullable SSLSocketFactory tls;

  public HttpRequests(Proxies proxies, SystemAuthorities authorities) {
    this.proxies = proxies;
    this.authorities = authorities;
  }

  /** Chooses the proxy for each request. */
  @FunctionalInterface
  public interface Proxies {
    /** Returns the proxy for a URL; empty for a direct connection. */
    Optional<HttpProxy> of(URL url) throws Refused;
  }

  /** Thrown if the server refuses permanently. Retrying does not help. */
  public static final class Refused extends IOException {
    private static final long serialVersionUID = 1L;

    public Refused(String why) {
      super(why);
    }

    String why() {
      return String.valueOf(getMessage());
    }
  }

  /** Thrown if a request through a proxy fails for a reason that may pass. */
  public static final class ProxyFailure extends IOException {
    private static final long serialVersionUID = 1L;

    ProxyFailure(HttpProxy proxy, IOException cause) {
      super("through " + proxy, cause);
    }
  }

  HttpURLConnection get(ArchiveUrl source, Map<String, String> headers) throws IOException {
    URL first = URI.create(source.url()).toURL();
    BasicLogin login = source.login();
    HttpURLConnection http = request("GET", first, headers, login == null ? null : login.header());
    if (http.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
      http.disconnect();
      String last = server(http.getURL());
      throw new Refused(
          last + " responded with 401: " + whyUnauthorized(login, last.equals(server(first))));
    }
    return http;
  }

  /**
   * Sends a request and returns the response. Follows redirects itself, because each target may
   * need another proxy, but never from https to http. Only the first server gets the authorization.
   */
  public HttpURLConnection request(
      String method, URL first, Map<String, String> headers, @Nullable String authorization)
      throws IOException {
    URL url = first;
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      HttpURLConnection http =
          send(method, url, headers, server(url).equals(server(first)) ? authorization : null);
      String location = http.getHeaderField("Location");
      if (location == null || !REDIRECTS.contains(http.getResponseCode())) {
        return http;
      }
      URL next = new URL(url, location);
      if (!next.getProtocol().equals("https") && !next.getProtocol().equals(url.getProtocol())) {
        return http;
      }
      http.disconnect();
      url = next;
    }
    throw new Refused("the server redirected more than " + MAX_REDIRECTS + " times");
  }

  /** Returns the scheme, host and port. Another port or scheme may be another's server. */
  private static String server(URL url) {
    int port = url.getPort() >= 0 ? url.getPort() : url.getDefaultPort();
    return url.getProtocol() + "://" + url.getHost().toLowerCase(Locale.ROOT) + ":" + port;
  }

  private static String whyUnauthorized(@Nullable BasicLogin login, boolean isFirstServer) {
    if (login != null && isFirstServer) {
      return "it rejects the user and password";
    }
    return login != null
        ? "it requires a login, and that of the URL is not sent to another server after a redirect"
        : "it requires a login; write it as https://USER:PASSWORD@HOST/PATH";
  }

  private HttpURLConnection send(
      String method, URL url, Map<String, String> headers, @Nullable String authorization)
      throws IOException {
    Optional<HttpProxy> proxy = proxies.of(url);
    HttpURLConnection http = open(url, proxy);
    headers.forEach(http::setRequestProperty);
    http.setRequestMethod(method);
    if (authorization != null) {
      http.setRequestProperty("Authorization", authorization);
    }
    if (proxy.isEmpty()) {
      http.getResponseCode();
      return http;
    }
    try {
      if (http.getResponseCode() != HttpURLConnection.HTTP_PROXY_AUTH) {
        return http;
      }
    } catch (IOException e) {
      Matcher refused = TUNNEL_REFUSED.matcher(String.valueOf(e.getMessage()));
      if (!refused.find()) {
        throw new ProxyFailure(proxy.get(), e);
      }
      if (Integer.parseInt(refused.group(2)) != HttpURLConnection.HTTP_PROXY_AUTH) {
        throw new Refused(proxy.get() + " responded with " + refused.group(1));
      }
    }
    throw new Refused(
        proxy.get()
            + (proxy.get().login() == null
                ? " requires a login; write it as http://USER:PASSWORD@HOST:PORT"
                : " rejected the user and password"));
  }

  private HttpURLConnection open(URL url, Optional<HttpProxy> proxy) throws IOException {
    URLConnection connection =
        proxy.isPresent() ? url.openConnection(proxy.get().proxy()) : url.openConnection();
    if (!(connection instanceof HttpURLConnection http)) {
      throw new Refused("only http and https URLs are supported");
    }
    if (http instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(tls());
    }
    proxy.map(HttpProxy::login).map(ProxyLogin::new).ifPresent(http::setAuthenticator);
    http.setInstanceFollowRedirects(false);
    http.setConnectTimeout(CONNECT_MILLIS);
    http.setReadTimeout(READ_MILLIS);
    http.setRequestProperty("Accept-Encoding", "identity");
    return http;
  }

  /** Created only when needed, because most runs download nothing. */
  private synchronized SSLSocketFactory tls() throws IOException {
    if (tls == null) {
      tls = authorities.socketFactory();
    }
    return tls;
  }

  /**
   * Returns the status if content follows.
   *
   * @throws Refused if the server refuses permanently
   */
  static int status(HttpURLConnection http) throws IOException {
    int status = http.getResponseCode();
    if ((status >= 200 && status < 300) || status == 416) {
      return status;
    }
    String said = "the server responded with " + status + " " + http.getResponseMessage();
    if (status >= 500 || status == 408 || status == TOO_MANY_REQUESTS) {
      throw new IOException(said);
    }
    String location = SecretWords.mask(String.valueOf(http.getHeaderField("Location")));
    throw new Refused(status < 400 ? said + ", a redirect to " + location : said);
  }

  /**
   * Downloads a small text. Returns an empty string if it does not exist.
   *
   * @param longest the maximum number of bytes to read
   */
  public String text(ArchiveUrl source, int longest) throws IOException {
    HttpURLConnection http = get(source, Map.of());
    if (http.getResponseCode() == HttpURLConnection.HTTP_NOT_FOUND) {
      return "";
    }
    int status = status(http);
    try (InputStream in = http.getInputStream()) {
      return status == 200 ? new String(in.readNBytes(longest), StandardCharsets.ISO_8859_1) : "";
    }
  }
}
