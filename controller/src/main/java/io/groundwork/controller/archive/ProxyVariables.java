package io.groundwork.controller.archive;

import io.groundwork.inventory.value.AddressSyntax;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the proxy for a URL from https_proxy, http_proxy, all_proxy and no_proxy. Each may also
 * be written in capitals; lower case wins.
 */
record ProxyVariables(Map<String, String> environment) {
  // More lenient than URI, as other tools are: underscores in names, unescaped passwords.
  private static final Pattern PROXY =
      Pattern.compile(
          "(?:(?<scheme>\\w+)://)?(?:(?<user>[^:]*)(?::(?<password>.*))?@)?"
              + "(?<host>\\[[0-9A-Fa-f:.]+]|[\\w.-]+)(?::(?<port>\\d{1,5}))?/?");
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d+)");
  private static final Pattern NETWORK = Pattern.compile("(.*)/(\\d{1,3})");
  // The port that curl assumes.
  private static final int DEFAULT_PORT = 1080;
  private static final int HIGHEST_PORT = 65535;

  /**
   * A proxy.
   *
   * @param variable the one that names it
   * @param login null if the variable has no credentials
   */
  record Choice(
      String variable,
      Proxy.Type type,
      String host,
      int port,
      @Nullable PasswordAuthentication login) {

    Proxy proxy() {
      return new Proxy(type, new InetSocketAddress(host, port));
    }

    /** Names the proxy without its credentials. */
    @Override
    public String toString() {
      return "the proxy " + host + ":" + port + " (" + variable + ")";
    }
  }

  /**
   * Returns the proxy for a URL; empty if there is none, or no_proxy excludes the URL.
   *
   * @throws HttpRequests.Refused if the variable cannot be used
   */
  Optional<Choice> of(URL url) throws HttpRequests.Refused {
    Optional<String> variable =
        nameInUse(url.getProtocol() + "_proxy").or(() -> nameInUse("all_proxy"));
    return variable.isEmpty() || isExcluded(url)
        ? Optional.empty()
        : Optional.of(parse(variable.get()));
  }

  private boolean isExcluded(URL url) {
    String host = plain(url.getHost());
    int port = url.getPort() >= 0 ? url.getPort() : url.getDefaultPort();
    for (String entry : nameInUse("no_proxy").map(this::value).orElse("").split("[,\\s]+", -1)) {
      Matcher withPort = WITH_PORT.matcher(entry);
      boolean matches =
          withPort.matches()
              ? withPort.group(2).equals(Integer.toString(port)) && covers(withPort.group(1), host)
              : covers(entry, host);
      if (matches) {
        return true;
      }
    }
    return false;
  }

  /** Checks a host against {@code *}, a domain, an address or a network. */
  private static boolean covers(String entry, String host) {
    if (entry.equals("*")) {
      return true;
    }
    byte[] address = AddressSyntax.bytes(host);
    if (address == null) {
      String domain = plain(entry).replaceFirst("^\\*?\\.", "");
      return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
    }
    Matcher network = NETWORK.matcher(entry);
    byte[] first = AddressSyntax.bytes(plain(network.matches() ? network.group(1) : entry));
    if (first == null || first.length != address.length) {
      return false;
    }
    int free =
        network.matches() ? first.length * Byte.SIZE - Integer.parseInt(network.group(2)) : 0;
    return new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength() <= free;
  }

  /** Removes the brackets of an IPv6 address and the final dot of a name. */
  private static String plain(String host) {
    return host.toLowerCase(Locale.ROOT).replaceAll("^\\[|]$|\\.$", "");
  }

  private Choice parse(String variable) throws HttpRequests.Refused {
    Matcher parts = PROXY.matcher(value(variable));
    boolean valid = parts.matches();
    int port =
        valid && parts.group("port") != null ? Integer.parseInt(parts.group("port")) : DEFAULT_PORT;
    if (!valid || port > HIGHEST_PORT) {
      throw new HttpRequests.Refused(variable + " is not http://[USER:PASSWORD@]HOST:PORT");
    }
    String scheme =
        Optional.ofNullable(parts.group("scheme")).orElse("http").toLowerCase(Locale.ROOT);
    PasswordAuthentication login =
        parts.group("user") == null
            ? null
            : new PasswordAuthentication(
                unescaped(parts.group("user")), unescaped(parts.group("password")).toCharArray());
    boolean socks = List.of("socks5", "socks5h").contains(scheme);
    if (socks ? login != null : !scheme.equals("http")) {
      throw new HttpRequests.Refused(
          variable
              + " names a proxy of a kind that is not supported ("
              + scheme
              + (socks ? " with a password" : "")
              + "); use one with http://");
    }
    return new Choice(
        variable, socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP, parts.group("host"), port, login);
  }

  private static String unescaped(@Nullable String text) {
    String literal = text == null ? "" : text.replaceAll("%(?!\\p{XDigit}{2})", "%25");
    return URLDecoder.decode(literal.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Returns the name of the variable as it is written, if it has a value. */
  private Optional<String> nameInUse(String name) {
    return List.of(name.toLowerCase(Locale.ROOT), name.toUpperCase(Locale.ROOT)).stream()
        .filter(each -> !value(each).isEmpty())
        .findFirst();
  }

  private String value(String name) {
    return environment.getOrDefault(name, "").strip();
  }
}
