package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.security.AnonymousSettings;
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

/** Compares the ACLs in the source of a mirror with what the mirror and the clients need. */
final class SourceAcls {
  private static final String TOPIC = "TOPIC";
  private static final String GROUP = "GROUP";

  private SourceAcls() {}

  static Map<String, UserSettings> users(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .findFirst()
        .map(host -> host.settings(SecuritySettings.NAME, SecuritySettings.class).users())
        .orElse(Map.of());
  }

  private static Map<String, UserSettings> withAnonymous(Inventory inventory) {
    Map<String, UserSettings> all = new TreeMap<>(users(inventory));
    AnonymousSettings.of(inventory).ifPresent(rights -> all.put(AnonymousSettings.USER, rights));
    return all;
  }

  /** Returns what the mirror's user needs and lacks. Kafka would hide these topics and groups. */
  static List<String> lackedByReader(String name, UserSettings user, MirrorSelection selection) {
    List<KafkaAcl> needed = new ArrayList<>();
    for (String topic : selection.topics().all().stream().filter(selection::hasTopic).toList()) {
      needed.add(new KafkaAcl(name, "READ", TOPIC, topic));
      needed.add(new KafkaAcl(name, "DESCRIBE_CONFIGS", TOPIC, topic));
    }
    selection.groups().all().forEach(group -> needed.add(new KafkaAcl(name, "READ", GROUP, group)));
    List<KafkaAcl> granted = ClusterAccounts.acls(name, user);
    return needed.stream().filter(acl -> !isGranted(acl, granted)).map(SourceAcls::words).toList();
  }

  /** Returns the ACLs of the source's users, except those of the mirror's own. */
  static List<KafkaAcl> listed(Inventory source, @Nullable String reader) {
    return withAnonymous(source).entrySet().stream()
        .filter(user -> !user.getKey().equals(reader))
        .flatMap(user -> ClusterAccounts.acls(user.getKey(), user.getValue()).stream())
        .toList();
  }

  /**
   * Returns the users and ACLs that the clients of the copied topics would miss in an inventory.
   */
  static List<String> missing(
      List<KafkaAcl> inSource, MirrorSelection selection, Inventory target) {
    Map<String, UserSettings> users = withAnonymous(target);
    boolean isOpen =
        SecuritySettings.wanted(target).isPlain() && !users.containsKey(AnonymousSettings.USER);
    Map<String, List<KafkaAcl>> byUser =
        inSource.stream()
            .collect(Collectors.groupingBy(KafkaAcl::user, TreeMap::new, Collectors.toList()));
    List<String> missing = new ArrayList<>();
    byUser.forEach((name, acls) -> {
      List<KafkaAcl> needed =
          acls.stream().flatMap(acl -> inTarget(acl, selection)).distinct().toList();
      UserSettings user = users.get(name);
      if (needed.stream().noneMatch(acl -> acl.type().equals(TOPIC))
          || (isOpen && name.equals(AnonymousSettings.USER))) {
        return;
      }
      if (user == null) {
        missing.add("user " + name);
      } else {
        List<KafkaAcl> granted = ClusterAccounts.acls(name, user);
        needed.stream()
            .filter(acl -> !isGranted(acl, granted))
            .forEach(acl -> missing.add(acl.text()));
      }
    });
    return missing;
  }

  /** Returns the part of an ACL that concerns the mirror, with the names of the target. */
  private static Stream<KafkaAcl> inTarget(KafkaAcl acl, MirrorSelection selection) {
    return switch (acl.type()) {
      case TOPIC ->
          common(acl.name(), selection.topics())
              .filter(selection::hasTopic)
              .map(name -> named(acl, selection.prefix() + name));
      case GROUP -> common(acl.name(), selection.groups()).map(name -> named(acl, name));
      case "TRANSACTIONAL_ID" -> Stream.of(acl);
      default -> Stream.of();
    };
  }

  private static Stream<String> common(String pattern, NamePatterns selected) {
    return selected.matches(pattern)
        ? Stream.of(pattern)
        : selected.all().stream().filter(new NamePatterns(List.of(pattern))::matches);
  }

  private static KafkaAcl named(KafkaAcl acl, String name) {
    return new KafkaAcl(acl.user(), acl.operation(), acl.type(), name);
  }

  /** Any ACL on a topic or group also allows describing it. */
  private static boolean isGranted(KafkaAcl needed, List<KafkaAcl> granted) {
    return granted.stream()
        .filter(each ->
            each.type().equals(needed.type())
                && new NamePatterns(List.of(each.name())).matches(needed.name()))
        .map(KafkaAcl::operation)
        .anyMatch(operation ->
            operation.equals("ALL")
                || operation.equals(needed.operation())
                || needed.operation().equals("DESCRIBE"));
  }

  private static String words(KafkaAcl acl) {
    return acl.type().equals(GROUP)
        ? "the group " + acl.name()
        : acl.operation().toLowerCase(Locale.ROOT) + " on " + acl.name();
  }
}
