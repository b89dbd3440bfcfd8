package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.HostArguments.HostArgument;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.ssh.VagrantMachine;
import io.groundwork.controller.ssh.VagrantProject;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the inventory for the running machines of a Vagrantfile, with settings for a small lab.
 */
public final class StarterVagrant {
  private static final String NFS = "nfs";
  private static final String STORAGE = "kubernetes-storage";
  private static final String FIREWALL = "firewall: open   # if firewalld runs";
  private static final int EXPORTS = 3;

  private final StarterInventory starter;
  private final List<String> roles;
  private final StarterArchives archives;

  /**
   * @throws InvalidInputException if a role or the folder of archives is not valid
   */
  public StarterVagrant(Collection<ComponentSchema> components, List<String> roles, Path archives) {
    this.roles = new ArrayList<>(roles);
    if (roles.containsAll(List.of(NFS, StarterKubernetes.COMPONENT)) && !roles.contains(STORAGE)) {
      this.roles.add(STORAGE);
    }
    this.starter = new StarterInventory(components, this.roles);
    this.archives = new StarterArchives(archives);
  }

  /**
   * Returns the text of the inventory.
   *
   * @param names of the machines; empty for all that run
   * @param file where the inventory will be
   */
  public String text(Path folder, List<String> names, Path file) throws IOException {
    Map<String, String> listings = addressListings(folder, names);
    Path base = file.toAbsolutePath().normalize().resolveSibling("");
    Path target = folder.toAbsolutePath().normalize();
    String path = (target.startsWith(base) ? base.relativize(target) : target).toString();
    return text(path.isEmpty() ? "." : path, listings);
  }

  /**
   * @param listings what {@link VagrantProject#describe} returns, by host
   */
  String text(String folder, Map<String, String> listings) throws IOException {
    PrivateNetwork network = PrivateNetwork.find(listings);
    Map<String, List<String>> settings = new LinkedHashMap<>(settings(network.cidr()));
    List<String> filtering =
        listings.entrySet().stream()
            .filter(each -> each.getValue().lines().anyMatch("firewalld"::equals))
            .map(Map.Entry::getKey)
            .toList();
    String clients = "clients: [" + network.cidr() + "]";
    boolean allFilter = filtering.size() == listings.size();
    settings.put("baseline", allFilter ? List.of(FIREWALL, clients) : List.of(FIREWALL));
    Optional<Temurin> processor =
        listings.values().stream()
            .flatMap(String::lines)
            .flatMap(line -> Temurin.of(line).stream())
            .findFirst();
    StarterKubernetes kubernetes =
        new StarterKubernetes(
            listings.values().stream()
                .flatMap(String::lines)
                .anyMatch(StarterKubernetes.CGROUP_1::equals),
            processor.orElse(Temurin.X64).arch());
    StarterJdks jdks = archives.jdks();
    settings.putAll(
        starter.withJdk(
            processor.isEmpty()
                ? jdks.newest(starter.java(archives))
                : jdks.newest(processor.get().arch(), starter.java(archives))));
    return """
    # The inventory. %s describes all settings.
    cluster: vagrant

    ssh:
      vagrant: %s   # the folder of the Vagrantfile; users, ports and keys come from Vagrant

    components:
    %s
    # Never change the ids later.
    hosts:
    %s\
    """
        .formatted(
            StarterInventory.documentation(),
            YamlText.quotedIfNeeded(folder.replace("${", "$${")),
            starter.components(archives, settings, kubernetes),
            hosts(network.addresses(), allFilter ? List.of() : filtering, clients));
  }

  private static Map<String, String> addressListings(Path folder, List<String> names) {
    String what = "--vagrant " + folder;
    Map<String, String> listings = new LinkedHashMap<>();
    List<String> absent = new ArrayList<>(names);
    try {
      for (VagrantMachine machine : new VagrantProject(folder).askRunning()) {
        if (names.isEmpty() || absent.removeIf(machine.name()::equals)) {
          listings.put(machine.hostName(), VagrantProject.describe(machine));
        }
      }
    } catch (IOException e) {
      throw new InvalidInputException(
          what,
          String.valueOf(e.getMessage()),
          "Check that 'vagrant ssh' works there for each machine.");
    }
    if (listings.isEmpty() || !absent.isEmpty()) {
      throw new InvalidInputException(
          what,
          absent.isEmpty()
              ? "no machine is running"
              : "no running machine is named " + String.join(" or ", absent),
          "Run 'vagrant up' there. 'vagrant status' lists the machines.");
    }
    return listings;
  }

  private static Map<String, List<String>> settings(String cidr) {
    List<String> exports = new ArrayList<>(List.of("exports:"));
    for (int i = 1; i <= EXPORTS; i++) {
      exports.add(
          "  - {path: /srv/nfs/pv%d, owner: \"1000\", group: \"1000\", clients: {%s: [rw, sync, no_subtree_check]}}"
              .formatted(i, cidr));
    }
    return Map.ofEntries(
        Map.entry(
            StarterInventory.SECURITY,
            List.of("encryption: none   # no TLS and no login: only for this private network")),
        Map.entry("kafka", List.of("heap: 512m")),
        Map.entry("kafka-controller", List.of("heap: 256m")),
        Map.entry("zookeeper", List.of("heap: 256m")),
        Map.entry(NFS, exports),
        Map.entry(STORAGE, List.of("nfs: [{storage_class: nfs, size: 2Gi, below: /srv/nfs}]")));
  }

  /**
   * The first machine is the control plane and the NFS server.
   *
   * @param withClients the machines that get the line of clients in their own block
   */
  private String hosts(Map<String, String> addresses, List<String> withClients, String clients) {
    int members = StarterInventory.voters(addresses.size());
    // Ids start at 0 as in examples/vagrant.yaml, but ZooKeeper has no member 0.
    int firstId = roles.contains("zookeeper") ? 1 : 0;
    StringBuilder text = new StringBuilder();
    int index = 0;
    for (Map.Entry<String, String> host : addresses.entrySet()) {
      List<String> own = new ArrayList<>(roles);
      if (index >= members) {
        own.removeAll(StarterInventory.QUORUMS);
      }
      if (index > 0) {
        own.removeAll(List.of(NFS, STORAGE));
      }
      String settings =
          starter.ids(
              new HostArgument(host.getKey(), List.of(), host.getValue()), own, firstId + index);
      if (index == 0 && starter.needed().contains(StarterKubernetes.COMPONENT)) {
        settings += ", " + StarterKubernetes.controlPlane(addresses.size() > 1);
      }
      if (withClients.contains(host.getKey())) {
        settings += ", baseline: {" + clients + "}";
      }
      text.append(
          StarterInventory.line(host.getKey(), "address: " + host.getValue(), own, settings));
      index++;
    }
    return text.toString();
  }
}
