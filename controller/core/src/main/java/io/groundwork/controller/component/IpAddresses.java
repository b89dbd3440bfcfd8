package io.groundwork.controller.component;

import io.groundwork.inventory.value.AddressSyntax;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parses and formats IP addresses; never queries a name server. */
public final class IpAddresses {
  private IpAddresses() {}

  /** Checks whether the text is an IP address, not a name. */
  public static boolean isLiteral(String text) {
    return bytes(text) != null;
  }

  /** Checks whether two texts are the same address, also when they are written differently. */
  public static boolean isSameAddress(String one, String other) {
    byte[] first = bytes(one);
    return first != null
        ? Arrays.equals(first, bytes(other))
        : one.toLowerCase(Locale.ROOT).equals(other.toLowerCase(Locale.ROOT));
  }

  /** Joins host and port; an IPv6 address is put in brackets. */
  public static String endpoint(String address, int port) {
    return bracketed(address) + ":" + port;
  }

  /** Returns the address, in brackets if it is IPv6. */
  public static String bracketed(String address) {
    return address.contains(":") ? "[" + address + "]" : address;
  }

  /** Parses the address without the zone that a link-local address has. */
  private static byte @Nullable [] bytes(String text) {
    int zone = text.indexOf('%');
    return AddressSyntax.bytes(zone < 0 ? text : text.substring(0, zone));
  }
}
