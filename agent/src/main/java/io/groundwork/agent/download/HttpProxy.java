package io.groundwork.agent.download;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A proxy for downloads.
 *
 * @param setting the variable or setting that names it
 */
public record HttpProxy(
    String setting,
    Proxy.Type type,
    String host,
    int port,
    @Nullable BasicLogin login,
    List<String> exceptions) {
  // More lenient than URI, as other tools are: underscores in names, unescaped passwords.
  private static final Pattern PROXY =
      Pattern.compile(
          "(?:(?<scheme>\\w+)://)?(?:(?<login>.*)@)?"
              + "(?<host>\\[[0-9A-Fa-f:.]+]|[\\w.-]+)(?::(?<port>\\d{1,5}))?/?");
  // The port that curl assumes.
  private static final int DEFAULT_PORT = 1080;
  private static final int HIGHEST_PORT = 65535;

  /**
   * Reads the URL of a proxy.
   *
   * @throws IllegalArgumentException if it cannot be used; the message does not repeat it
   */
  public static HttpProxy parse(String setting, String url) {
    Matcher parts = PROXY.matcher(url.strip());
    boolean valid = parts.matches();
    int port =
        valid && parts.group("port") != null ? Integer.parseInt(parts.group("port")) : DEFAULT_PORT;
    if (!valid || port < 1 || port > HIGHEST_PORT) {
      throw new IllegalArgumentException(setting + " is not http://[USER:PASSWORD@]HOST:PORT");
    }
    String scheme =
        Objects.requireNonNullElse(parts.group("scheme"), "http").toLowerCase(Locale.ROOT);
    BasicLogin login = parts.group("login") == null ? null : BasicLogin.parse(parts.group("login"));
    boolean socks = List.of("socks5", "socks5h").contains(scheme);
    if (socks ? login != null : !scheme.equals("http")) {
      throw new IllegalArgumentException(
          setting
              + " names a proxy of a kind that is not supported ("
              + scheme
              + (socks ? " with a password" : "")
              + "); use one with http://");
    }
    return new HttpProxy(
        setting,
        socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP,
        parts.group("host"),
        port,
        login,
        List.of());
  }

  /**
   * Returns the proxy with further names, domains, addresses or networks that it does not serve.
   */
  public HttpProxy except(Stream<String> further) {
    List<String> all = Stream.concat(exceptions.stream(), further).distinct().sorted().toList();
    return new HttpProxy(setting, type, host, port, login, all);
  }

  public boolean serves(URL url) {
    return !new NoProxy(exceptions).covers(url);
  }

  /** Returns the environment with which other programs use an HTTP proxy. It has the password. */
  public Map<String, String> variables() {
    String url = "http://" + (login == null ? "" : login.inUrl() + "@") + host + ":" + port;
    return Map.of("http_proxy", url, "https_proxy", url, "no_proxy", String.join(",", exceptions));
  }

  Proxy proxy() {
    return new Proxy(type, new InetSocketAddress(host, port));
  }

  /** Names the proxy without its credentials. */
  @Override
  public String toString() {
    return "the proxy " + host + ":" + port + " (" + setting + ")";
  }
}
