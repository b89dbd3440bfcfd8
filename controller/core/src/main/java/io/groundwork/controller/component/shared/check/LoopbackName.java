package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.NamedPorts;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A DNS name that is a host's address, but that its own /etc/hosts maps to loopback. Debian's
 * installer writes the full name to 127.0.1.1, so the services would listen where no other host
 * reaches them.
 */
public final class LoopbackName {
  public static final FileLines HOSTS_LINES = FileLines.all(HostsFile.PATH);

  private LoopbackName() {}

  /**
   * Returns the IP address that install gives the name on this host, or has given it. Empty if the
   * name needs none, or if the machine has several to choose from.
   */
  public static Optional<String> correction(PlanContext planContext, Host host) {
    Facts facts = planContext.facts(host);

    String name = host.address();
    if (IpAddresses.isLiteral(name) || name.startsWith("localhost")) {
      return Optional.empty();
    }
    String text = facts.text(HOSTS_LINES).orElse("");
    String written = HostsFile.written(text).get(name);
    if (written != null && facts.addresses().contains(written)) {
      return Optional.of(written);
    }
    List<String> own = facts.addresses().stream().filter(at -> !at.contains(":")).toList();
    List<String> listed =
        lines(text)
            .filter(words -> own.contains(words.get(0)) && words.contains(name))
            .map(words -> words.get(0))
            .distinct()
            .toList();
    List<String> choice = listed.isEmpty() ? own : listed;
    // A short name may be that of a workstation, whose address changes.
    boolean isForOthers = planContext.inventory().hosts().size() > 1 || name.contains(".");
    return isOnLoopback(facts, name) && choice.size() == 1 && isForOthers
        ? Optional.of(choice.get(0))
        : Optional.empty();
  }

  /**
   * Checks whether the host's address is a name that must not lead to loopback after an install.
   */
  public static boolean leadsOutside(PlanContext planContext, Host host) {
    return !IpAddresses.isLiteral(host.address())
        && !HostsFile.isLocalhost(host.address())
        && (correction(planContext, host).isPresent()
            || (planContext.inventory().hosts().size() > 1
                && !isOnLoopback(planContext.facts(host), host.address())));
  }

  /**
   * Checks for a member that holds a port on loopback. A test of connections would blame a
   * firewall.
   */
  public static boolean hidesPort(Host host, Facts facts, int port) {
    return !IpAddresses.isLiteral(host.address())
        && !HostsFile.isLocalhost(host.address())
        && new NamedPorts(List.of(port), false)
            .onLoopback(facts.listeners())
            .filter(socket -> MemberComponent.NAMES.contains(socket.unit().replace(".service", "")))
            .isPresent();
  }

  public static boolean isOnLoopback(Facts facts, String name) {
    return lines(facts.text(HOSTS_LINES).orElse(""))
        .anyMatch(words ->
            HostsFile.isLoopback(words.get(0)) && words.stream().anyMatch(name::equalsIgnoreCase));
  }

  /** Returns the words of each line in a text of /etc/hosts, without comments. */
  public static Stream<List<String>> lines(String text) {
    return text.lines()
        .map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+", -1)));
  }
}
