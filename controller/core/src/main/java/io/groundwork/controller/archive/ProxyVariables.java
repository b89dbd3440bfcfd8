package io.groundwork.controller.archive;

import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.download.HttpRequests;
import io.groundwork.inventory.value.AddressSyntax;
import java.math.BigInteger;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses the proxy for a URL from https_proxy, http_proxy, all_proxy and no_proxy. Each may also
 * be written in capitals; lower case wins.
 */
record ProxyVariables(Map<String, String> environment) implements HttpRequests.Proxies {
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d+)");
  private static final Pattern NETWORK = Pattern.compile("(.*)/(\\d{1,3})");

  /**
   * Returns the proxy for a URL; empty if there is none, or no_proxy excludes the URL.
   *
   * @throws HttpRequests.Refused if the variable cannot be used
   */
  @Override
  public Optional<HttpProxy> of(URL url) throws HttpRequests.Refused {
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

  private HttpProxy parse(String variable) throws HttpRequests.Refused {
    try {
      return HttpProxy.parse(variable, value(variable));
    } catch (IllegalArgumentException e) {
      throw new HttpRequests.Refused(String.valueOf(e.getMessage()));
    }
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
