package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.value.AddressSyntax;
import java.util.List;
import java.util.Locale;

/**
 * A machine with its processes.
 *
 * @param name its name in the inventory
 * @param typed as the command line names it; its name is that of the session
 */
public record FormerHost(String name, NamedHost typed, Facts facts, FormerProcesses found) {

  /** Gives the machines that were typed as addresses their own names, if these tell them apart. */
  public static List<FormerHost> withOwnNames(List<FormerHost> hosts) {
    List<FormerHost> named = hosts.stream().map(FormerHost::withOwnName).toList();
    return named.stream().map(FormerHost::name).distinct().count() == hosts.size() ? named : hosts;
  }

  private FormerHost withOwnName() {
    String own = shortName(facts.hostname());
    boolean isUsable =
        AddressSyntax.isHostName(own) && !AddressSyntax.looksNumeric(own) && !isLoopback(own);
    return IpAddresses.isLiteral(typed.login()) && isUsable
        ? new FormerHost(own, typed, facts, found)
        : this;
  }

  /** Checks whether an address or name is known to be this machine's. */
  boolean isAt(String address) {
    return IpAddresses.isLiteral(address)
        ? address.equals(typed.address())
            || facts.addresses().stream().anyMatch(own -> IpAddresses.isSameAddress(own, address))
        : List.of(name, shortName(facts.hostname())).contains(shortName(address));
  }

  /** Checks whether an address means whichever machine uses it. */
  static boolean isLoopback(String address) {
    return address.matches("localhost.*|127\\..*|0\\.0\\.0\\.0|::1?|(0:){7}[01]|");
  }

  private static String shortName(String name) {
    return name.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
  }
}
