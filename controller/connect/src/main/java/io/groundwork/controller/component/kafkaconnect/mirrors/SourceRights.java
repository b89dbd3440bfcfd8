package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.KafkaRight;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the rights in the source of a mirror with what the mirror and the clients need. */
final class SourceRights {
  private static final String TOPIC = "TOPIC";
  private static final String GROUP = "GROUP";

  private SourceRights() {}

  static Map<String, UserSettings> users(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .findFirst()
        .map(host -> host.settings(SecuritySettings.NAME, SecuritySettings.class).users())
        .orElse(Map.of());
  }

  /** Returns what the mirror's user needs and lacks. Kafka would hide these topics and groups. */
  static List<String> lackedByReader(String name, UserSettings user, MirrorSelection selection) {
    List<KafkaRight> needed = new ArrayList<>();
    for (String topic : selection.topics().all().stream().filter(selection::hasTopic).toList()) {
      needed.add(new KafkaRight(name, "READ", TOPIC, topic));
      needed.add(new KafkaRight(name, "DESCRIBE_CONFIGS", TOPIC, topic));
    }
    selection
        .groups()
        .all()
        .forEach(group -> needed.add(new KafkaRight(name, "READ", GROUP, group)));
    List<KafkaRight> granted = ClusterAccounts.rights(name, user);
    return needed.stream()
        .filter(right -> !isGranted(right, granted))
        .map(SourceRights::words)
        .toList();
  }

  /** Returns the rights of the source's users, except those of the mirror's own. */
  static List<KafkaRight> listed(Inventory source, @Nullable String reader) {
    return new TreeMap<>(users(source))
        .entrySet().stream()
            .filter(user -> !user.getKey().equals(reader))
            .flatMap(user -> ClusterAccounts.rights(user.getKey(), user.getValue()).stream())
            .toList();
  }

  /**
   * Returns the users and rights that the clients of the copied topics would miss in an inventory.
   */
  static List<String> missing(
      List<KafkaRight> inSource, MirrorSelection selection, Inventory target) {
    Map<String, UserSettings> users = users(target);
    Map<String, List<KafkaRight>> byUser =
        inSource.stream()
            .collect(Collectors.groupingBy(KafkaRight::user, TreeMap::new, Collectors.toList()));
    List<String> missing = new ArrayList<>();
    byUser.forEach(
        (name, rights) -> {
          List<KafkaRight> needed =
              rights.stream().flatMap(right -> inTarget(right, selection)).distinct().toList();
          UserSettings user = users.get(name);
          if (needed.stream().noneMatch(right -> right.type().equals(TOPIC))) {
            return;
          }
          if (user == null) {
            missing.add("user " + name);
          } else {
            List<KafkaRight> granted = ClusterAccounts.rights(name, user);
            needed.stream()
                .filter(right -> !isGranted(right, granted))
                .forEach(right -> missing.add(right.text()));
          }
        });
    return missing;
  }

  /** Returns the part of a right that concerns the mirror, with the names of the target. */
  private static Stream<KafkaRight> inTarget(KafkaRight right, MirrorSelection selection) {
    return switch (right.type()) {
      case TOPIC ->
          common(right.name(), selection.topics())
              .filter(selection::hasTopic)
              .map(name -> named(right, selection.prefix() + name));
      case GROUP -> common(right.name(), selection.groups()).map(name -> named(right, name));
      case "TRANSACTIONAL_ID" -> Stream.of(right);
      default -> Stream.of();
    };
  }

  private static Stream<String> common(String pattern, NamePatterns selected) {
    return selected.matches(pattern)
        ? Stream.of(pattern)
        : selected.all().stream().filter(new NamePatterns(List.of(pattern))::matches);
  }

  private static KafkaRight named(KafkaRight right, String name) {
    return new KafkaRight(right.user(), right.operation(), right.type(), name);
  }

  /** Any right to a topic or group includes that to describe it. */
  private static boolean isGranted(KafkaRight needed, List<KafkaRight> granted) {
    return granted.stream()
        .filter(
            each ->
                each.type().equals(needed.type())
                    && new NamePatterns(List.of(each.name())).matches(needed.name()))
        .map(KafkaRight::operation)
        .anyMatch(
            operation ->
                operation.equals("ALL")
                    || operation.equals(needed.operation())
                    || needed.operation().equals("DESCRIBE"));
  }

  private static String words(KafkaRight right) {
    return right.type().equals(GROUP)
        ? "the group " + right.name()
        : right.operation().toLowerCase(Locale.ROOT) + " on " + right.name();
  }
}
