package io.groundwork.inventory.value;

import io.groundwork.inventory.ValueFormat;
import java.math.BigInteger;

/**
 * A network such as 10.77.0.0/24, or a single address. The library IPAddress is not used, because
 * its start takes 130 ms of processor time, more than 5 % of {@code status}.
 *
 * @param text as written in the file
 * @param prefix number of leading bits that all addresses of the network share
 */
@ValueFormat("network such as 10.0.0.0/8")
public record Cidr(String text, int prefix) {

  /**
   * Parses a network.
   *
   * @throws IllegalArgumentException if the text is not a network
   */
  public static Cidr parse(String text) {
    int slash = text.indexOf('/');
    byte[] bytes = AddressSyntax.bytes(slash < 0 ? text : text.substring(0, slash));
    if (bytes == null) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid network, expected a network such as 10.77.0.0/24");
    }
    int bits = bytes.length * 8;
    int prefix = slash < 0 ? bits : prefix(text, slash, bits);
    if (new BigInteger(1, bytes).mod(BigInteger.TWO.pow(bits - prefix)).signum() != 0) {
      throw new IllegalArgumentException(
          "'%s' is an address within a network, not the network: bits after /%d are set"
              .formatted(text, prefix));
    }
    return new Cidr(text, prefix);
  }

  /** Returns the first address of the network. */
  public String firstAddress() {
    int slash = text.indexOf('/');
    return slash < 0 ? text : text.substring(0, slash);
  }

  /** Checks whether the networks have an address in common. */
  public boolean overlaps(Cidr other) {
    return contains(other.firstAddress()) || other.contains(firstAddress());
  }

  /** Checks whether an IP address is in the network; false for names. */
  public boolean contains(String address) {
    byte[] other = AddressSyntax.bytes(address);
    byte[] own = AddressSyntax.bytes(firstAddress());
    if (other == null || own == null || other.length != own.length) {
      return false;
    }
    BigInteger difference = new BigInteger(1, own).xor(new BigInteger(1, other));
    return difference.bitLength() <= own.length * Byte.SIZE - prefix;
  }

  private static int prefix(String text, int slash, int bits) {
    String digits = text.substring(slash + 1);
    if (digits.isEmpty() || digits.length() > 3 || !digits.chars().allMatch(Character::isDigit)) {
      throw new IllegalArgumentException(
          "'" + text + "' has no valid prefix length after the slash");
    }
    int prefix = Integer.parseInt(digits);
    if (prefix > bits) {
      throw new IllegalArgumentException("'" + text + "' has a prefix length greater than " + bits);
    }
    return prefix;
  }

  @Override
  public String toString() {
    return text;
  }
}
