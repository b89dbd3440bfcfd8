package io.groundwork.controller.component.hosts;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.controller.component.shared.check.DiskSpaceCheck;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes the names and addresses of all hosts, and the machine's own name, to /etc/hosts on all
 * hosts. If a machine's own name does not resolve, every JVM is delayed at its start; if it
 * resolves to 127.0.1.1, the default of Debian's installer, services advertise a loopback address.
 */
@AutoService(Component.class)
public final class HostsComponent implements Component, RebootHooks {
  public static final String NAME = "hosts";

  private static final Set<Check> FIXED_CHECKS =
      Set.of(NetworkChecklist.OWN_NAME, NetworkChecklist.PEER_NAMES);
  private static final Function<Inventory, Set<String>> WITHOUT_IP = HostsComponent::withoutIp;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, HostsSettings.class, false, true, List.of());
  }

  /**
   * Names that resolve to wrong addresses are corrected, if the inventory has the host's IP
   * address.
   */
  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    List<FileLines> lines =
        inventory.once(WITHOUT_IP).isEmpty() ? List.of() : List.of(LoopbackName.HOSTS_LINES);
    HostRequirements requirements =
        new HostRequirements()
            .request(lines)
            .request(CanonicalName.request(host))
            .inspect(List.of(Needrestart.DIRECTORY));
    return IpAddresses.isLiteral(host.address()) ? requirements.fixes(FIXED_CHECKS) : requirements;
  }

  /** Returns the hosts for which the inventory has a name in place of an IP address. */
  private static Set<String> withoutIp(Inventory inventory) {
    return inventory.hosts().values().stream()
        .filter(host -> !IpAddresses.isLiteral(host.address()))
        .map(Host::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    HostIdentityCheck.check(planContext, findings);
    DiskSpaceCheck.check(planContext, findings);
    RemovedRoles.check(planContext, findings);
    planContext
        .hostsWith(NAME)
        .forEach(host -> new CanonicalName(planContext, host).check(findings));
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    new CanonicalName(planContext, host).checkWithDns(nodeQueries, findings);
  }

  @Override
  public void checkReboot(
      PlanContext planContext, Host host, Supplier<Condition> condition, Findings findings) {
    RemovedRoles.checkReboot(planContext, host, findings);
  }

  @Override
  public boolean preparesMachine() {
    return true;
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    // Once for all files: the rest of the work grows with the square of the hosts.
    List<Host> sorted =
        planContext.inventory().hosts().values().stream()
            .sorted(Comparator.comparing(Host::name))
            .toList();
    Set<String> withoutIp = planContext.inventory().once(WITHOUT_IP);
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : planContext.reached()) {
      Facts facts = planContext.facts(host);
      List<Resource> resources = new ArrayList<>();
      HostsFile names = new HostsFile(names(planContext, host, sorted, withoutIp));
      if (facts.systemdVersion() == 0) {
        resources.add(names); // Nothing would run the repair.
      } else {
        resources.add(HostsRepair.script(planContext, host, names));
        resources.add(names);
        resources.addAll(HostsRepair.units());
      }
      Needrestart.exemptions(host, facts).ifPresent(resources::add);
      work.put(host.name(), resources);
    }
    return List.of(new Phase(NAME, "Names", work));
  }

  /**
   * Returns the names by address, sorted by host name, without hosts whose IP address is unknown.
   */
  private static Map<String, List<String>> names(
      PlanContext planContext, Host self, List<Host> sorted, Set<String> withoutIp) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    Map<String, String> written =
        withoutIp.isEmpty()
            ? Map.of()
            : HostsFile.written(planContext.facts(self).text(LoopbackName.HOSTS_LINES).orElse(""));
    Optional<String> corrected = LoopbackName.correction(planContext, self);
    Function<Host, Optional<String>> address =
        host ->
            withoutIp.contains(host.name())
                ? corrected
                    .filter(at -> host.name().equals(self.name()))
                    .or(() -> writtenAddress(planContext, host, written))
                : Optional.of(host.address());
    for (Host host : sorted) {
      address
          .apply(host)
          .ifPresent(at -> names.computeIfAbsent(at, a -> new ArrayList<>()).add(host.name()));
    }
    List<String> own = address.apply(self).map(names::get).orElse(null);
    if (own != null) {
      List<String> line = new CanonicalName(planContext, self).line();
      own.removeAll(line);
      own.addAll(0, line);
    }
    if (own != null && corrected.isPresent() && !own.contains(self.address())) {
      own.add(0, self.address());
    }
    return names;
  }

  /**
   * Returns the IP address of a host for which the inventory has a name in its place. A line that
   * was written earlier stays while the machine has that address: running services may resolve
   * names through it.
   */
  private static Optional<String> writtenAddress(
      PlanContext planContext, Host host, Map<String, String> written) {
    Facts facts = planContext.facts().get(host.name());
    return Optional.ofNullable(written.get(host.name()))
        .filter(IpAddresses::isLiteral)
        .filter(at ->
            facts == null
                || facts.addresses().stream().anyMatch(own -> IpAddresses.isSameAddress(own, at)));
  }

  /** Empty, because names and addresses come from the inventory's hosts. */
  public record HostsSettings() {}

  /**
   * Checks that each machine has the address in the inventory, and that no two hosts are the same
   * machine.
   */
  private static final class HostIdentityCheck {

    private HostIdentityCheck() {}

    static void check(PlanContext planContext, Findings findings) {
      List<Host> reached = planContext.reached();
      for (Host host : reached) {
        examineAddress(
            new HostCheck(findings, host.name(), NetworkChecklist.ADDRESS_HERE),
            host,
            planContext.facts(host));
      }
      clones(planContext, reached, Facts::machineId)
          .forEach((id, hosts) -> sameMachineId(findings, planContext, hosts));
      clones(planContext, reached, Facts::hostname)
          .forEach((name, hosts) -> sameHostname(findings, name, hosts));
    }

    private static void examineAddress(HostCheck check, Host host, Facts facts) {
      if (!IpAddresses.isLiteral(host.address())) {
        return;
      }
      String has = facts.addresses().isEmpty() ? "none" : String.join(", ", facts.addresses());
      if (facts.addresses().stream().anyMatch(a -> IpAddresses.isSameAddress(host.address(), a))) {
        check.pass(host.address());
      } else {
        check.error(
            host.address() + " is not an address of this machine, which has " + has,
            "services listen on this address, and other hosts connect to it",
            "Set hosts."
                + host.name()
                + ".address to one of these. If SSH uses another address, set ssh.address, too.");
      }
    }

    /**
     * Reports hosts with the same machine-id: an error if it is one machine with two names, a
     * warning if one is a clone of the other.
     */
    private static void sameMachineId(
        Findings findings, PlanContext planContext, List<Host> hosts) {
      List<String> first = planContext.facts(hosts.get(0)).addresses();
      boolean same =
          !first.isEmpty()
              && hosts.stream().allMatch(h -> planContext.facts(h).addresses().equals(first));
      for (Host host : hosts) {
        HostCheck check = new HostCheck(findings, host.name(), NetworkChecklist.MACHINE_UNIQUE);
        if (same) {
          check.error(
              "the same machine as " + others(hosts, host),
              "machine-id and addresses are equal",
              "Check the addresses and SSH ports of these hosts in the inventory.");
        } else {
          check.warning(
              "the same machine-id as " + others(hosts, host),
              "the machines are clones; DHCP, journald and monitoring treat them as one machine",
              "Remove /etc/machine-id, run systemd-machine-id-setup, and reboot.");
        }
      }
    }

    private static void sameHostname(Findings findings, String name, List<Host> hosts) {
      for (Host host : hosts) {
        new HostCheck(findings, host.name(), NetworkChecklist.HOSTNAME_UNIQUE)
            .warning(
                "has the hostname " + name + ", like " + others(hosts, host),
                "the machines may be clones, and their logs and alerts cannot be told apart",
                "Set a unique hostname with hostnamectl.");
      }
    }

    private static Map<String, List<Host>> clones(
        PlanContext planContext, List<Host> hosts, Function<Facts, String> by) {
      Map<String, List<Host>> groups = new HashMap<>();
      for (Host host : hosts) {
        groups.computeIfAbsent(by.apply(planContext.facts(host)), k -> new ArrayList<>()).add(host);
      }
      groups.remove("");
      groups.values().removeIf(g -> g.size() < 2);
      return groups;
    }

    private static String others(List<Host> hosts, Host self) {
      return String.join(
          ", ", hosts.stream().filter(h -> !h.name().equals(self.name())).map(Host::name).toList());
    }
  }
}
