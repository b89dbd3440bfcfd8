package io.groundwork.controller.command.init;

import io.groundwork.controller.report.InvalidInputException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The network in which Vagrant's machines reach each other.
 *
 * @param addresses by host, in the order of the Vagrantfile
 */
record PrivateNetwork(String cidr, Map<String, String> addresses) {
  /** An address of an Ethernet card. Bridges and tunnels, as for containers, have other names. */
  private static final Pattern LINE =
      Pattern.compile(
          "(?m)^\\d+: ((?:eth|en)\\S*)\\s+inet ((?:\\d{1,3}\\.){3}\\d{1,3})/(\\d{1,2})(.*)");

  private static final String VIRTUALBOX_NAT = "10.0.2.15";

  private record CardAddress(String card, String address, int prefix, boolean fromDhcp) {
    static CardAddress of(MatchResult line) {
      int prefix = Integer.parseInt(line.group(3));
      return new CardAddress(
          line.group(1), line.group(2), prefix, line.group(4).contains(" dynamic"));
    }

    String cidr() {
      String[] bytes = address.split("\\.", -1);
      for (int i = 0; i < bytes.length; i++) {
        int hostBits = Math.max(0, Math.min(8, 8 * (i + 1) - prefix));
        bytes[i] = Integer.toString((Integer.parseInt(bytes[i]) >> hostBits) << hostBits);
      }
      return String.join(".", bytes) + "/" + prefix;
    }
  }

  /**
   * Returns the first network in which each machine has an address of its own. Fixed addresses come
   * before those from DHCP, which a public network usually has.
   *
   * @param listings the output of {@code ip -o -4 address} by host; not empty
   * @throws InvalidInputException if there is no such network
   */
  static PrivateNetwork find(Map<String, String> listings) {
    List<String> hosts = List.copyOf(listings.keySet());
    List<List<CardAddress>> all =
        listings.values().stream().map(PrivateNetwork::candidates).toList();
    for (CardAddress candidate : all.get(0)) {
      Map<String, String> addresses = new LinkedHashMap<>();
      for (int i = 0; i < hosts.size(); i++) {
        for (CardAddress own : all.get(i)) {
          if (own.cidr().equals(candidate.cidr())) {
            addresses.putIfAbsent(hosts.get(i), own.address());
          }
        }
      }
      if (Set.copyOf(addresses.values()).size() == hosts.size()) {
        return new PrivateNetwork(candidate.cidr(), addresses);
      }
    }
    int lacking = all.indexOf(List.<CardAddress>of());
    throw new InvalidInputException(
        (lacking < 0 ? String.join(", ", hosts) : hosts.get(lacking)) + " · no private network",
        lacking < 0
            ? "the machines share no network in which each has an address of its own"
            : "the machine has only Vagrant's own card, whose address is the same on all machines or changes",
        "In the Vagrantfile, give each machine this line with its own address, then run 'vagrant reload':"
            + " config.vm.network \"private_network\", ip: \"192.168.56.%d\""
                .formatted(11 + Math.max(0, lacking)));
  }

  /** Leaves out Vagrant's own card: the one behind VirtualBox's NAT, or else the first. */
  private static List<CardAddress> candidates(String listing) {
    List<CardAddress> all = LINE.matcher(listing).results().map(CardAddress::of).toList();
    if (all.isEmpty()) {
      return all;
    }
    CardAddress vagrants =
        all.stream()
            .filter(each -> each.address().equals(VIRTUALBOX_NAT))
            .findFirst()
            .orElse(all.get(0));
    return all.stream()
        .filter(each -> !each.card().equals(vagrants.card()))
        .sorted(Comparator.comparing(CardAddress::fromDhcp))
        .toList();
  }
}
