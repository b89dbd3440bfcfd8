package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks that each machine is unique, and has enough resources for all of its services. */
final class MachineChecks {
  private static final long LARGE_HEAPS = 4L << 30;

  /** The highest limit of open files that a unit of Groundwork sets: Kafka's LimitNOFILE. */
  private static final long FILES = 128_000;

  private MachineChecks() {}

  static void check(
      PlanContext planContext,
      Host host,
      Condition condition,
      Collection<Component> components,
      Findings findings) {
    Facts facts = planContext.facts(host);
    new HostCheck(findings, host.name(), MachineChecklist.SYSTEM).pass(system(facts, condition));
    security(new HostCheck(findings, host.name(), MachineChecklist.SECURITY), facts, condition);
    List<Long> heaps = heaps(planContext.inventory(), host, components);
    if (!heaps.isEmpty()) {
      long all = heaps.stream().mapToLong(Long::longValue).sum();
      if (heaps.size() > 1) {
        heaps(new HostCheck(findings, host.name(), MachineChecklist.HEAPS), facts, all);
      }
      files(new HostCheck(findings, host.name(), MachineChecklist.LIMITS), condition);
      hugePages(new HostCheck(findings, host.name(), MachineChecklist.HUGE_PAGES), condition, all);
      swap(new HostCheck(findings, host.name(), MachineChecklist.SWAP), facts, condition);
    }
  }

  private static List<Long> heaps(
      Inventory inventory, Host host, Collection<Component> components) {
    return components.stream()
        .filter(c -> host.has(c.schema().name()))
        .map(c -> c.requirements(inventory, host).heapBytes())
        .filter(bytes -> bytes > 0)
        .toList();
  }

  private static String system(Facts facts, Condition condition) {
    List<String> words = new ArrayList<>();
    words.add(facts.os().getOrDefault("PRETTY_NAME", facts.os().getOrDefault("ID", "unknown")));
    words.add("kernel " + facts.kernel());
    words.add(condition.libc().isEmpty() ? "C library unknown" : condition.libc());
    words.add("systemd " + facts.systemdVersion());
    words.add(facts.cpus() + (facts.cpus() == 1 ? " processor" : " processors"));
    words.add(PathFileSystem.megabytes(facts.memory().total()) + " of memory");
    return String.join(", ", words);
  }

  private static void security(HostCheck check, Facts facts, Condition condition) {
    check.pass(
        "SELinux "
            + facts.traits().selinux()
            + ", firewall: "
            + (condition.firewalls().isEmpty()
                ? "none detected"
                : String.join(", ", condition.firewalls())));
  }

  private static void heaps(HostCheck check, Facts facts, long all) {
    long memory = facts.memory().total();
    String seen =
        "all heaps together are "
            + PathFileSystem.megabytes(all)
            + ", the machine has "
            + PathFileSystem.megabytes(memory)
            + " of memory";
    if (all >= memory) {
      check.error(
          seen,
          "the heaps do not fit into memory",
          "Set smaller heaps, or distribute the roles over more hosts.");
    } else if (all > memory / 4 * 3) {
      check.warning(
          seen,
          "little memory is left for the operating system, which caches files",
          "Set smaller heaps.");
    } else {
      check.pass(seen);
    }
  }

  private static void files(HostCheck check, Condition condition) {
    String most = condition.kernelSettings().getOrDefault("/proc/sys/fs/nr_open", "");
    if (most.matches("[0-9]{1,18}") && Long.parseLong(most) < FILES) {
      check.error(
          "fs.nr_open is " + most,
          "no process can open more files, and Kafka's unit requests " + FILES,
          "Set fs.nr_open to 1048576, the kernel's default.");
    } else {
      check.pass("fs.nr_open " + (most.isEmpty() ? "unknown" : most));
    }
  }

  private static void hugePages(HostCheck check, Condition condition, long heaps) {
    String all =
        condition
            .kernelSettings()
            .getOrDefault("/sys/kernel/mm/transparent_hugepage/enabled", "unknown");
    int open = all.indexOf('[');
    int close = all.indexOf(']');
    String now = open >= 0 && close > open ? all.substring(open + 1, close) : all;
    if (now.equals("always") && heaps >= LARGE_HEAPS) {
      check.warning(
          "transparent huge pages: always",
          "with large heaps, the kernel's search for huge pages causes pauses",
          "Set /sys/kernel/mm/transparent_hugepage/enabled to madvise at every boot.");
    } else {
      check.pass("transparent huge pages: " + now);
    }
  }

  private static void swap(HostCheck check, Facts facts, Condition condition) {
    List<String> swaps = facts.traits().swaps();
    String swappiness = condition.kernelSettings().getOrDefault("/proc/sys/vm/swappiness", "60");
    if (swaps.isEmpty()) {
      check.pass("swap is off");
    } else if (swappiness.equals("0") || swappiness.equals("1")) {
      check.pass(String.join(", ", swaps) + ", with vm.swappiness " + swappiness);
    } else {
      check.warning(
          "swap is on: " + String.join(", ", swaps) + ", with vm.swappiness " + swappiness,
          "a swapped-out JVM pauses for seconds: sessions expire, and leaders change",
          "Switch it off (swapoff -a, and remove it from /etc/fstab), or set vm.swappiness to 1.");
    }
  }

  /** Finds clones: machines that share an identifier that should be unique. */
  static void examineUnique(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    shared(conditions, c -> c.mac())
        .forEach((mac, hosts) ->
            clones(
                findings,
                hosts,
                "the same MAC address " + mac,
                "only one machine with this address can be reached in a network"));
    Map<String, Condition> machines = new LinkedHashMap<>(conditions);
    // Containers show the product_uuid of the machine that they run on.
    machines
        .keySet()
        .removeIf(
            h -> !planContext.facts().containsKey(h) || isContainer(planContext.facts().get(h)));
    shared(machines, c -> c.productId())
        .forEach((id, hosts) ->
            clones(
                findings,
                hosts,
                "the same product_uuid",
                "the machines are clones; Kubernetes would treat them as one node"));
  }

  private static boolean isContainer(@org.jspecify.annotations.Nullable Facts facts) {
    return facts != null && !facts.traits().container().isEmpty();
  }

  private static void clones(Findings findings, List<String> hosts, String what, String why) {
    for (String host : hosts) {
      List<String> others = hosts.stream().filter(h -> !h.equals(host)).toList();
      new HostCheck(findings, host, NetworkChecklist.MACHINE_UNIQUE)
          .warning(
              what + " as " + String.join(", ", others),
              why,
              "Set a unique value for each machine in the definition of its virtual machine.");
    }
  }

  private static Map<String, List<String>> shared(
      Map<String, Condition> conditions, Function<Condition, String> by) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    conditions.forEach(
        (host, c) -> groups.computeIfAbsent(by.apply(c), k -> new ArrayList<>()).add(host));
    groups.remove("");
    groups.values().removeIf(hosts -> hosts.size() < 2);
    return groups;
  }
}
