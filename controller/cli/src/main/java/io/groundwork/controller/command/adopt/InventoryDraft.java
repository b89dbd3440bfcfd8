package io.groundwork.controller.command.adopt;

import io.groundwork.controller.command.init.SudoPassword;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.adoption.FormerCluster;
import io.groundwork.controller.component.kafka.adoption.FormerHost;
import io.groundwork.controller.component.kafka.adoption.FoundMember;
import io.groundwork.controller.component.kafka.adoption.ServiceSettings;
import io.groundwork.controller.component.kafka.adoption.TopicLines;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the settings of all hosts, and writes what they share only once. */
final class InventoryDraft {
  private static final List<String> ROLES = List.of(ZooKeeper.NAME, Controllers.NAME, Broker.NAME);

  private final FormerCluster cluster;
  private final Map<String, List<String>> archives = new HashMap<>();

  /** The settings by component, and by host. */
  private final Map<String, Map<String, ServiceSettings>> settings = new HashMap<>();

  private TopicLines.Lines topics = new TopicLines.Lines(new ServiceSettings(), List.of());

  InventoryDraft(FormerCluster cluster) {
    this.cluster = cluster;
  }

  /** Sets the lines with a component's version and tarball. */
  void archive(String component, List<String> lines) {
    archives.put(component, lines);
  }

  void add(FoundMember member, ServiceSettings own) {
    settings
        .computeIfAbsent(member.component(), c -> new LinkedHashMap<>())
        .put(member.host().name(), own);
  }

  void topics(TopicLines.Lines lines) {
    topics = lines;
  }

  /**
   * Returns the text of the inventory, and uses up the draft.
   *
   * @param ssh the lines under {@code ssh:}
   */
  String text(List<String> ssh, SudoPassword sudo, String name) {
    boolean isOpen =
        settings.containsKey(Broker.NAME)
            && Stream.of(Broker.NAME, Controllers.NAME)
                .flatMap(role -> of(role).values().stream())
                .noneMatch(own -> own.properties.containsKey(KeptListeners.LISTENERS));
    YamlLines yaml = new YamlLines();
    yaml.comment(
        0,
        "Written by 'groundwork adopt' from the running processes. The file is yours to edit; take the cluster over with 'groundwork install' first.");
    yaml.setting(0, "cluster", name, null);
    yaml.section("ssh");
    ssh.forEach(line -> yaml.line(1, line));
    sudo.line().lines().forEach(line -> yaml.line(0, line));
    yaml.section("components");
    writeArchive(yaml, HostJdk.NAME);
    for (String role : ROLES) {
      if (settings.containsKey(role)) {
        writeArchive(yaml, role);
        write(yaml, 2, takeShared(of(role).values()));
      }
    }
    if (!topics.unprotected().isEmpty()) {
      yaml.setting(2, "unprotected", topics.unprotected(), "too few brokers for a spare replica");
    }
    ServiceSettings byName = topics.topics();
    if (!byName.values.isEmpty()) {
      yaml.line(2, "topics:");
      byName.values.forEach(
          (topic, value) -> yaml.setting(3, topic, value, byName.comments.get(topic)));
    }
    if (isOpen) {
      yaml.setting(
          1,
          SecuritySettings.NAME,
          Map.of("encryption", "none"),
          "as it runs: open to everybody. After the take-over, see docs/guides/security.md");
    }
    yaml.section("hosts");
    boolean hasSshConfig = ssh.stream().anyMatch(line -> line.startsWith("config:"));
    cluster.hosts().forEach(host -> writeHost(yaml, host, hasSshConfig));
    return yaml.toString();
  }

  private Map<String, ServiceSettings> of(String role) {
    return settings.getOrDefault(role, Map.of());
  }

  private void writeArchive(YamlLines yaml, String component) {
    yaml.openMap(1, component);
    archives.getOrDefault(component, List.of()).forEach(line -> yaml.line(2, line));
  }

  /** In ssh's configuration, the host's new name could select another entry than its login did. */
  private void writeHost(YamlLines yaml, FormerHost host, boolean hasSshConfig) {
    String address = cluster.address(host);
    List<String> roles = ROLES.stream().filter(role -> of(role).containsKey(host.name())).toList();
    yaml.openMap(1, host.name());
    yaml.setting(2, "address", address, null);
    if (hasSshConfig || !address.equals(host.typed().login())) {
      yaml.setting(2, "ssh", Map.of("address", host.typed().login()), null);
    }
    yaml.setting(2, "roles", roles, null);
    for (String role : roles) {
      ServiceSettings own = of(role).getOrDefault(host.name(), new ServiceSettings());
      if (own.properties.isEmpty()
          && own.remarks.isEmpty()
          && own.values.keySet().stream().noneMatch(own.comments::containsKey)) {
        yaml.setting(2, role, own.values, null);
      } else {
        yaml.openMap(2, role);
        write(yaml, 3, own);
      }
    }
  }

  private static void write(YamlLines yaml, int depth, ServiceSettings block) {
    block.values.forEach((key, value) -> yaml.setting(depth, key, value, block.comments.get(key)));
    if (!block.properties.isEmpty()) {
      yaml.openMap(depth, "properties");
      block.properties.forEach(
          (name, value) -> yaml.setting(depth + 1, name, value, block.comments.get(name)));
    }
    block.remarks.forEach(remark -> yaml.comment(depth, remark));
  }

  /** Moves what the hosts share out of their settings, and returns it. */
  private static ServiceSettings takeShared(Collection<ServiceSettings> hosts) {
    ServiceSettings shared = new ServiceSettings();
    takeShared(hosts, shared, each -> each.values);
    takeShared(hosts, shared, each -> each.properties);
    for (String remark : List.copyOf(hosts.iterator().next().remarks)) {
      if (hosts.stream().allMatch(host -> host.remarks.contains(remark))) {
        hosts.forEach(host -> host.remarks.remove(remark));
        shared.remarks.add(remark);
      }
    }
    return shared;
  }

  /**
   * A value is shared if every host has the key and most have this value. A rack is shared only if
   * all have it, since a new host would otherwise get it unseen.
   */
  private static <V> void takeShared(
      Collection<ServiceSettings> hosts,
      ServiceSettings shared,
      Function<ServiceSettings, Map<String, V>> part) {
    Set<String> keys = new LinkedHashSet<>(part.apply(hosts.iterator().next()).keySet());
    hosts.forEach(host -> keys.retainAll(part.apply(host).keySet()));
    keys.remove("id");
    for (String key : keys) {
      List<V> values = new ArrayList<>();
      hosts.forEach(host -> values.add(part.apply(host).get(key)));
      int needed = key.equals("rack") ? hosts.size() : hosts.size() / 2 + 1;
      for (ServiceSettings host : hosts) {
        V value = part.apply(host).get(key);
        if (Collections.frequency(values, value) >= needed) {
          part.apply(shared).put(key, part.apply(host).remove(key));
          String comment = host.comments.remove(key);
          if (comment != null) {
            shared.comments.putIfAbsent(key, comment);
          }
        }
      }
    }
  }
}
