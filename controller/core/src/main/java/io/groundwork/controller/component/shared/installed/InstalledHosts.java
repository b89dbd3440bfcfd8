package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of all hosts of a cluster, of which every host has a copy. It still describes a host
 * that is lost or reinstalled, or that the inventory lacks. It is no resource: a host without it
 * has no drift, and no service reads it.
 *
 * @param serial rises with each change; 0 on a host that has left, and lists only the data it kept
 * @param hosts sorted by name
 */
public record InstalledHosts(long serial, List<InstalledHost> hosts) {
  public static final String PATH = RecordKind.HOSTS.path();

  public static final FileLines REQUEST = FileLines.all(PATH);

  /** The record of a cluster that has none. */
  public static final InstalledHosts NONE = new InstalledHosts(0, List.of());

  static final RecordReader<InstalledHosts> READER =
      new RecordReader<>(REQUEST, InstalledHosts::parse);

  private static final String ADDRESS = "address";
  private static final String ROLES = "roles";

  public InstalledHosts {
    hosts = hosts.stream().sorted(Comparator.comparing(InstalledHost::name)).toList();
  }

  /** Returns the copy in a host's facts; null if it has none that can be read. */
  public static @Nullable InstalledHosts of(Facts facts) {
    return READER.read(facts).value();
  }

  private static InstalledHosts parse(String text) throws IOException {
    Map<String, String> lines =
        StartedProperties.parse(String.join("\n", RecordKind.HOSTS.lines(text)));
    String serial = lines.getOrDefault("serial", "");
    if (!serial.matches("[0-9]{1,18}")) {
      throw RecordKind.damaged();
    }
    Map<String, Map<String, List<String>>> byHost = new TreeMap<>();
    lines.forEach((key, value) -> {
      String[] parts = key.split("/", 2);
      if (parts.length == 2) {
        byHost
            .computeIfAbsent(parts[0], host -> new TreeMap<>())
            .put(parts[1], StoredMarks.values(parts[1], value));
      }
    });
    List<InstalledHost> hosts = new ArrayList<>();
    byHost.forEach((name, marks) -> {
      String address = String.join("", marks.getOrDefault(ADDRESS, List.of()));
      List<String> roles = marks.getOrDefault(ROLES, List.of());
      marks.remove(ADDRESS);
      marks.remove(ROLES);
      hosts.add(new InstalledHost(name, address, roles, Collections.unmodifiableMap(marks)));
    });
    return new InstalledHosts(Long.parseLong(serial), hosts);
  }

  /**
   * Joins the copies of the hosts that were reached. The one with the highest serial counts, but
   * each host knows itself best: {@code --limit} changes no copy on other hosts. A recorded host
   * that has no records itself was reinstalled, even if it has the same machine id, as a virtual
   * machine may.
   */
  public static InstalledHosts join(Inventory inventory, Map<String, Facts> facts) {
    Map<Host, InstalledHosts> copies = new TreeMap<>(Comparator.comparing(Host::name));
    for (Host host : inventory.hosts().values()) {
      InstalledHosts copy = of(facts.getOrDefault(host.name(), Facts.NONE));
      if (copy != null) {
        copies.put(host, copy);
      }
    }
    InstalledHosts newest =
        copies.values().stream()
            .filter(copy -> copy.serial > 0)
            .max(Comparator.comparingLong(InstalledHosts::serial))
            .orElse(NONE);
    List<InstalledHost> hosts = new ArrayList<>(newest.hosts);
    copies.forEach((host, copy) ->
        copy.find(inventory, host)
            .ifPresent(own -> {
              newest.find(inventory, host).ifPresent(hosts::remove);
              hosts.add(own);
            }));
    for (Host host : inventory.hosts().values()) {
      Facts own = facts.get(host.name());
      if (own != null && own.text(REQUEST).isEmpty() && !new InstalledMachine(own).isInstalled()) {
        newest
            .find(inventory, host)
            .ifPresent(old -> Collections.replaceAll(hosts, old, old.reinstalled()));
      }
    }
    return new InstalledHosts(newest.serial, hosts);
  }

  /** Finds the machine of a listed host: by its address, or by its name if that has changed. */
  public Optional<InstalledHost> find(Inventory inventory, Host host) {
    return hosts.stream()
        .filter(each -> each.address().equals(host.address()))
        .max(Comparator.comparing(each -> each.name().equals(host.name())))
        .or(() ->
            hosts.stream()
                .filter(each -> each.name().equals(host.name()))
                .filter(each ->
                    inventory.hosts().values().stream()
                        .noneMatch(other -> other.address().equals(each.address())))
                .findFirst());
  }

  /** Returns the hosts that the inventory has under neither their address nor their name. */
  public List<InstalledHost> unlisted(Inventory inventory) {
    List<InstalledHost> unlisted = new ArrayList<>(hosts);
    inventory.hosts().values().forEach(host -> find(inventory, host).ifPresent(unlisted::remove));
    return unlisted;
  }

  /** Returns the record with a host in place of what it had of that machine. */
  public InstalledHosts with(Inventory inventory, Host listed, InstalledHost host) {
    InstalledHost old = find(inventory, listed).orElse(host);
    return new InstalledHosts(
        serial,
        Stream.concat(
                hosts.stream().filter(each -> !each.equals(old)),
                Stream.of(host).filter(each -> !each.isBlank()))
            .toList());
  }

  /** Returns the file with this record. */
  public File file() {
    Map<String, String> lines = new TreeMap<>();
    for (InstalledHost host : hosts) {
      // Two have one name if --limit installs a host that has taken another one's name.
      if (lines.putIfAbsent(host.name() + "/" + ADDRESS, host.address()) != null) {
        continue;
      }
      lines.put(host.name() + "/" + ROLES, String.join("\t", host.roles()));
      host.marks()
          .forEach((key, values) -> lines.put(host.name() + "/" + key, String.join("\t", values)));
    }
    List<String> all = new ArrayList<>(List.of("serial=" + serial));
    all.addAll(PropertiesFormat.lines(lines));
    String text = RecordKind.HOSTS.text("what is installed on the hosts of this cluster.", all);
    return File.ofRecord(PATH, text.stripTrailing() + "\n");
  }
}
