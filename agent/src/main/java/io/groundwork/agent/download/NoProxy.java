package io.groundwork.agent.download;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URL;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The servers that are reached without a proxy, written as in the variable no_proxy. The library
 * IPAddress is not used: it has 1 MB, and its start takes 130 ms of processor time.
 */
public record NoProxy(List<String> entries) {
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d+)");
  private static final Pattern NETWORK = Pattern.compile("(.*)/(\\d{1,3})");
  private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-f]*:.*");

  public boolean covers(URL url) {
    String host = plain(url.getHost());
    int port = url.getPort() >= 0 ? url.getPort() : url.getDefaultPort();
    for (String entry : entries) {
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
    byte[] address = bytes(host);
    if (address == null) {
      String domain = plain(entry).replaceFirst("^\\*?\\.", "");
      return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
    }
    Matcher network = NETWORK.matcher(entry);
    byte[] first = bytes(plain(network.matches() ? network.group(1) : entry));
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

  private static byte @Nullable [] bytes(String text) {
    try {
      return ADDRESS.matcher(text).matches() ? InetAddress.getByName(text).getAddress() : null;
    } catch (UnknownHostException e) {
      return null;
    }
  }
}
