package io.groundwork.controller.command.init;

import io.groundwork.agent.platform.JdkPrograms;
import io.groundwork.agent.platform.Platform;
import io.groundwork.controller.command.init.FittedSettings.FittedSetting;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.ssh.SshInspector.ShellReport;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes an inventory that fits inspected machines. What the machines share stands under {@code
 * components}, and the rest in their blocks.
 */
public final class InspectedInventory {
  private final StarterInventory starter;
  private final List<String> roles;
  private final StarterArchives archives;
  private List<AssignedRoles> given = List.of();

  /**
   * @throws InvalidInputException if a role or the folder of archives is not valid
   */
  public InspectedInventory(
      Collection<ComponentSchema> components, List<String> roles, Path archives) {
    this.starter = new StarterInventory(components, roles);
    this.roles = roles;
    this.archives = new StarterArchives(archives);
  }

  /** Gives each machine these roles, in the order of the machines. */
  public InspectedInventory withRoles(List<AssignedRoles> assigned) {
    given = assigned;
    return this;
  }

  private AssignedRoles rolesAt(int index, List<InspectedHost> hosts) {
    if (!given.isEmpty()) {
      return given.get(index);
    }
    List<String> own = starter.rolesAt(index, hosts.size());
    return new AssignedRoles(
        own,
        starter.ids(own, id(hosts, index)),
        index == 0 && starter.needed().contains(StarterKubernetes.COMPONENT));
  }

  /**
   * Reads the machines, and returns the text of the inventory.
   *
   * @param adopt the command that takes over a cluster on these machines
   * @throws FailureException if a machine cannot be read, or has a cluster
   */
  public String text(NamedHosts named, SudoPassword sudo, Inventory logins, String adopt)
      throws IOException {
    List<InspectedHost> hosts = new HostInspection(named.hosts(), logins).run();
    requireNoCluster(hosts, adopt);
    return text(named, sudo, new InspectedNetwork(hosts, InspectedNetwork.ofThisMachine()));
  }

  String text(NamedHosts named, SudoPassword sudo, InspectedNetwork network) throws IOException {
    List<InspectedHost> hosts = network.hosts();
    boolean needsIp = starter.needed().contains(StarterKubernetes.COMPONENT);
    List<String> addresses = hosts.stream().map(host -> network.address(host, needsIp)).toList();
    List<String> nfsClients =
        Stream.concat(addresses.stream(), network.operator().stream()).distinct().toList();
    Map<FittedSettings, List<FittedSetting>> fitted = new LinkedHashMap<>();
    for (InspectedHost host : hosts) {
      FittedSettings machine = new FittedSettings(host, rolesAt(fitted.size(), hosts).roles());
      fitted.put(
          machine,
          Stream.concat(
                  jdk(host.report().platform(), machine.roles()).stream(),
                  machine.all(nfsClients).stream())
              .toList());
    }
    List<FittedSetting> common = common(fitted.values());
    Map<String, List<String>> settings = byComponent(common);
    settings.put("baseline", network.baseline());
    settings.putIfAbsent(HostJdk.NAME, List.of());
    settings.putIfAbsent("nfs", List.of());
    settings.put(StarterKubernetes.COMPONENT, StarterKubernetes.endpoint(given, addresses));
    boolean hasWorkers =
        given.isEmpty() ? hosts.size() > 1 : given.stream().anyMatch(starter::isWorker);
    StringBuilder blocks = new StringBuilder();
    fitted.forEach((machine, all) -> {
      int index = hosts.indexOf(machine.host());
      List<FittedSetting> own =
          all.stream().filter(each -> common.stream().noneMatch(each::isSameAs)).toList();
      List<String> address = addressLines(machine.host().named(), addresses.get(index), named);
      List<String> lines = block(machine, address, rolesAt(index, hosts), own, hasWorkers);
      lines.addAll(withOffers(machine, network.baseline(machine.host())));
      blocks.append(StarterInventory.block(machine.host().name(), lines));
    });
    return """
    # The inventory. %s describes all settings.
    cluster: %s   # after the first machine; rename it before the first install

    ssh:
      %s
    %s
    components:
    %s
    # Never change the ids later.
    hosts:
    %s\
    """
        .formatted(
            StarterInventory.documentation(),
            clusterName(hosts.get(0).named()),
            String.join("\n  ", named.sshWithKnownKeys()),
            sudo.line(),
            starter.components(archives, settings, kubernetes(hosts)),
            blocks);
  }

  private StarterKubernetes kubernetes(List<InspectedHost> hosts) {
    boolean hasCgroup1 = false;
    String arch = StarterKubernetes.UNINSPECTED.arch();
    for (int index = 0; index < hosts.size(); index++) {
      AssignedRoles assigned = rolesAt(index, hosts);
      ShellReport report = hosts.get(index).report();
      if (starter.needed(assigned.roles()).contains(StarterKubernetes.COMPONENT)) {
        hasCgroup1 |= report.lines().contains(StarterKubernetes.CGROUP_1);
      }
      if (assigned.isControlPlane()) {
        arch = report.platform().arch();
      }
    }
    return new StarterKubernetes(hasCgroup1, arch);
  }

  void requireNoCluster(List<InspectedHost> hosts, String adopt) {
    for (InspectedHost host : hosts) {
      if (host.cluster().isPresent()) {
        throw refusal(
            host,
            "already installed",
            "Groundwork has made it a host of the cluster " + host.cluster().orElseThrow(),
            "Add the roles to that cluster's inventory. If the file is lost, run init without --inspect, and set this name as cluster.");
      }
      for (String product : List.of("kafka", "zookeeper")) {
        if (host.runs(product) && roles.stream().anyMatch(role -> role.startsWith(product))) {
          throw refusal(
              host,
              product + " is running",
              "init describes a new cluster, which would not have its data",
              "To keep it, run: " + adopt);
        }
      }
    }
  }

  private static FailureException refusal(
      InspectedHost host, String what, String why, String next) {
    return new FailureException(new Event.Failed(host.name(), what, why, next, ExitCodes.FAILED));
  }

  private String clusterName(NamedHost first) {
    String product = roles.contains("kafka") ? "kafka" : roles.get(0);
    String machine = first.login().replaceAll("[^A-Za-z0-9]+", "-");
    String name = machine.startsWith(product) ? machine : product + "-" + machine;
    return name.substring(0, Math.min(name.length(), 48));
  }

  /** Roles without Java need a JDK only where Groundwork's own cannot run the agent. */
  private Optional<FittedSetting> jdk(Platform platform, List<String> ownRoles) throws IOException {
    String reason = "for " + platform.arch() + " with " + platform.libc();
    if (starter.needed(ownRoles).contains(HostJdk.NAME)) {
      return Optional.of(
          new FittedSetting(
              HostJdk.NAME, archives.jdks().fitting(platform, starter.java(archives)), reason));
    }
    Path own = Path.of(System.getProperty("java.home"));
    if (JdkPrograms.requirements(own)
        .filter(needs -> needs.unmetBy(platform).isEmpty())
        .isPresent()) {
      return Optional.empty();
    }
    List<String> lines =
        StarterInventory.nested(
            "runtime_jdk:", archives.jdks().fitting(platform, starter.java(archives)));
    return Optional.of(
        new FittedSetting(
            StarterInventory.AGENT, lines, reason + ", where Groundwork's own Java does not run"));
  }

  /** Returns the settings that all machines with their component share. */
  private static List<FittedSetting> common(Collection<List<FittedSetting>> machines) {
    return machines.iterator().next().stream()
        .filter(setting ->
            machines.stream()
                .filter(all ->
                    all.stream().anyMatch(each -> each.component().equals(setting.component())))
                .allMatch(all -> all.stream().anyMatch(setting::isSameAs)))
        .toList();
  }

  private static Map<String, List<String>> byComponent(List<FittedSetting> settings) {
    Map<String, List<String>> lines = new LinkedHashMap<>();
    settings.forEach(each ->
        lines
            .computeIfAbsent(each.component(), name -> new ArrayList<>())
            .addAll(each.commented()));
    return lines;
  }

  /** Returns the number in a host's name if every host has one of its own, else its position. */
  private static int id(List<InspectedHost> hosts, int index) {
    List<Integer> numbers =
        hosts.stream()
            .map(host -> host.name().replaceFirst("^.*\\D0*", ""))
            .filter(number -> number.matches("[12]?\\d{1,2}"))
            .map(Integer::valueOf)
            .filter(number -> number < 255) // The limit of ZooKeeper.
            .distinct()
            .toList();
    return numbers.size() == hosts.size() ? numbers.get(index) : index + 1;
  }

  private static List<String> addressLines(NamedHost named, String address, NamedHosts all) {
    List<String> lines = new ArrayList<>();
    boolean isFound = IpAddresses.isLiteral(address) && !address.equals(named.address());
    lines.add(
        "address: "
            + YamlText.quoted(address)
            + (isFound ? "   # the machine's own, at which other hosts and clients reach it" : ""));
    all.sshLine(named, address).ifPresent(lines::add);
    return lines;
  }

  /** The offered disks continue the host's block baseline, if it has one. */
  private static List<String> withOffers(FittedSettings machine, List<String> baseline) {
    return baseline.isEmpty()
        ? machine.offers()
        : Stream.concat(
                StarterInventory.nested("baseline:", baseline).stream(),
                machine.offers().stream().filter(line -> !line.equals("# baseline:")))
            .toList();
  }

  private List<String> block(
      FittedSettings machine,
      List<String> address,
      AssignedRoles assigned,
      List<FittedSetting> own,
      boolean hasWorkers) {
    List<String> lines = new ArrayList<>(address);
    lines.add("roles: [" + String.join(", ", machine.roles()) + "]");
    if (assigned.isControlPlane()) {
      lines.add(StarterKubernetes.controlPlane(hasWorkers));
    }
    Map<String, List<String>> settings = byComponent(own);
    assigned
        .ids()
        .forEach((role, line) -> {
          if (settings.containsKey(role)) {
            settings.get(role).add(0, line);
          } else {
            lines.add(role + ": {" + line + "}");
          }
        });
    settings.forEach(
        (component, all) -> lines.addAll(StarterInventory.nested(component + ":", all)));
    return lines;
  }
}
