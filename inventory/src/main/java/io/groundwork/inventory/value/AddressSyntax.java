package io.groundwork.inventory.value;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Parses IP addresses and host names without a name lookup. */
public final class AddressSyntax {
  private static final int LONGEST_NAME = 253;
  private static final int LONGEST_LABEL = 63;

  private AddressSyntax() {}

  /** Returns the bytes of an IPv4 or IPv6 address, or null. */
  public static byte @Nullable [] bytes(String text) {
    boolean isV6 = text.indexOf(':') >= 0;
    if (isV6 ? !text.matches("[0-9a-fA-F:.]+") : !looksNumeric(text)) {
      return null;
    }
    try {
      InetAddress address = InetAddress.ofLiteral(text);
      // Java also accepts 10.1 and 010.0.0.1, which other programs read differently.
      return isV6 || address.getHostAddress().equals(text) ? address.getAddress() : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Checks whether the text is a host name: labels of letters, digits and hyphens (RFC 1123). */
  public static boolean isHostName(String text) {
    if (text.isEmpty() || text.length() > LONGEST_NAME || looksNumeric(text)) {
      return false;
    }
    int start = 0;
    while (true) {
      int dot = text.indexOf('.', start);
      if (!isLabel(text, start, dot < 0 ? text.length() : dot)) {
        return false;
      }
      if (dot < 0) {
        return true;
      }
      start = dot + 1;
    }
  }

  /**
   * Checks whether the text has only digits and dots, so that it is meant as an address, valid or
   * not.
   */
  public static boolean looksNumeric(String text) {
    return looksNumeric(text, '.');
  }

  /** Checks whether the text has only digits, dots and one other character. */
  static boolean looksNumeric(String text, char other) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '.' && c != other && (c < '0' || c > '9')) {
        return false;
      }
    }
    return true;
  }

  private static boolean isLabel(String text, int from, int to) {
    if (from >= to || to - from > LONGEST_LABEL) {
      return false;
    }
    for (int i = from; i < to; i++) {
      char c = text.charAt(i);
      boolean plain = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      boolean inner = c == '-' && i > from && i < to - 1;
      if (!plain && !inner) {
        return false;
      }
    }
    return true;
  }
}
