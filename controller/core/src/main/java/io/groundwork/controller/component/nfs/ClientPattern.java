package io.groundwork.controller.component.nfs;

import io.groundwork.agent.resource.system.ClientAddresses;
import io.groundwork.inventory.value.AddressSyntax;
import io.groundwork.inventory.value.Cidr;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A key of an export's clients: an address, a name, a network, a wildcard or a netgroup. */
record ClientPattern(String text) {

  boolean isEverybody() {
    return text.matches("\\*+") || network().filter(network -> network.prefix() == 0).isPresent();
  }

  /**
   * Returns the address or network. Like exportfs, it takes a netmask for the prefix length, and
   * any IPv4 address in the network for its first one.
   */
  Optional<Cidr> network() {
    String[] parts = text.split("/", 2);
    byte[] address = AddressSyntax.bytes(parts[0]);
    String plain = text;
    if (parts.length == 2 && address != null && address.length == 4) {
      for (int prefix = 0; prefix <= 32; prefix++) {
        long mask = -1L << (32 - prefix);
        if (parts[1].equals(Integer.toString(prefix)) || parts[1].equals(dotted(mask))) {
          plain = dotted(new BigInteger(address).longValue() & mask) + "/" + prefix;
        }
      }
    }
    try {
      return address == null ? Optional.empty() : Optional.of(Cidr.parse(plain));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // NfsValidation reports it.
    }
  }

  private static String dotted(long bits) {
    return Stream.of(24, 16, 8, 0)
        .map(shift -> Long.toString((bits >> shift) & 255))
        .collect(Collectors.joining("."));
  }

  /**
   * Returns 0 if the pattern does not match a host. The server prefers a higher rank: a single
   * host, then a network, a wildcard, and everybody.
   *
   * @param names of the host at this address
   */
  int rank(String address, List<String> names) {
    boolean hasAddress = network().filter(network -> network.contains(address)).isPresent();
    if (ClientAddresses.isSingleHost(text)) {
      return hasAddress || text.equals(address) || names.stream().anyMatch(text::equalsIgnoreCase)
          ? 4
          : 0;
    }
    if (hasAddress) {
      return 3;
    }
    if (text.equals("*")) {
      return 1;
    }
    return glob().filter(glob -> names.stream().anyMatch(glob.asMatchPredicate())).isPresent()
        ? 2
        : 0;
  }

  /** Returns the names that match; empty for anything but a valid name or wildcard. */
  Optional<Pattern> glob() {
    if (!AddressSyntax.isHostName(text.replaceAll("[*?_]|\\[\\^?[\\w-]+]", "x"))) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          Pattern.compile(
              text.replace(".", "\\.").replace('?', '.').replace("*", ".*"),
              Pattern.CASE_INSENSITIVE));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // A range such as [9-0], which NfsValidation reports.
    }
  }
}
