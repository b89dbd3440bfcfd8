package io.groundwork.controller.command.init;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the addresses of inspected machines, and of the operator as their client.
 *
 * @param ownAddresses those of the operator's machine
 */
record InspectedNetwork(List<InspectedHost> hosts, List<String> ownAddresses) {

  static List<String> ofThisMachine() throws IOException {
    return NetworkInterface.networkInterfaces()
        .flatMap(NetworkInterface::inetAddresses)
        .map(InetAddress::getHostAddress)
        .toList();
  }

  /**
   * Returns the address that the user gave if it leads from another host to the machine itself. A
   * name that only the operator resolves, or an address of a NAT, gives way to the machine's own.
   *
   * @param needsIp whether a name will not do
   */
  String address(InspectedHost host, boolean needsIp) {
    String given = host.named().address();
    InspectedHost previous = hosts.get(Math.floorMod(hosts.indexOf(host) - 1, hosts.size()));
    if (given != null
        && (!needsIp || IpAddresses.isLiteral(given))
        && previous.resolve(given).anyMatch(host::hasAddress)) {
      return given;
    }
    return host.sshServer()
        .filter(own -> hosts.stream().filter(each -> each.hasAddress(own)).count() == 1)
        .orElse(Objects.requireNonNullElse(given, StarterLogin.UNKNOWN_ADDRESS));
  }

  /** Returns the operator's addresses that the machines see unchanged. */
  List<String> operator() {
    return seen(hosts.stream().filter(host -> !host.report().isProxied()))
        .filter(seen -> ownAddresses.stream().anyMatch(own -> IpAddresses.isSameAddress(own, seen)))
        .toList();
  }

  /**
   * Returns the lines for the firewall. Others share the address of a bastion or NAT, so it is only
   * offered.
   */
  List<String> baseline() {
    List<String> operator = operator();
    List<String> shared = seen(hosts.stream()).toList();
    if (shared.isEmpty() || (!operator.isEmpty() && !allFilter())) {
      return StarterInventory.BASELINE;
    }
    return List.of(
        StarterInventory.FIREWALL,
        operator.isEmpty()
            ? "# "
                + clients(shared)
                + "   # your login came from this bastion or NAT; it would admit everybody behind it"
            : operatorAsClient());
  }

  /** Returns the lines of a host's own baseline, if only some machines can enforce the list. */
  List<String> baseline(InspectedHost host) {
    return host.filtersClients() && !allFilter() && !operator().isEmpty()
        ? List.of(operatorAsClient())
        : List.of();
  }

  private boolean allFilter() {
    return hosts.stream().allMatch(InspectedHost::filtersClients);
  }

  private String operatorAsClient() {
    return clients(operator()) + "   # your machine; add the networks of your applications";
  }

  private static Stream<String> seen(Stream<InspectedHost> by) {
    return by.flatMap(host -> host.sshClient().stream()).distinct();
  }

  private static String clients(List<String> addresses) {
    return addresses.stream()
        .map(address -> address.contains(":") ? YamlText.quoted(address) : address)
        .collect(Collectors.joining(", ", "clients: [", "]"));
  }
}
