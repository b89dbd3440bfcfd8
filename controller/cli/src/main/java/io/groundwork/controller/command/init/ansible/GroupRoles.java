package io.groundwork.controller.command.init.ansible;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.bind.DidYouMean;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Gives roles to the hosts of the groups that have a usual name, or that the user has named. */
public final class GroupRoles {
  /** Stands for the role kubeadm on a control plane. */
  public static final String CONTROL_PLANE = "control-plane";

  /** Takes a group's usual role away. */
  public static final String NONE = "none";

  private static final String KAFKA = "kafka";
  private static final String KUBERNETES = "(kube|k8s|kubernetes)";
  private static final String ENDING = "s?(servers?|nodes?|hosts?|cluster|group)?";

  /** Names without separators, by role. The name of a parent may stand for the first word. */
  private static final Map<String, String> USUAL =
      Map.of(
          KAFKA,
          "(kafka|kraft)?broker",
          "kafka-controller",
          "(kafka|kraft|kafkakraft)controller",
          "zookeeper",
          "(kafka)?(zookeeper|zk)",
          "kafka-connect",
          "kafkaconnect(worker)?|connectworker",
          "nfs",
          "nfsserver",
          CONTROL_PLANE,
          KUBERNETES + "(master|controlplane)",
          "kubeadm",
          KUBERNETES + "(node|worker)");

  /** Words in a group's name that suggest a role. The first that fits counts. */
  private static final List<Map.Entry<String, String>> HINTS =
      List.of(
          Map.entry("zookeeper", "zoo|^zk|zk$"),
          Map.entry("kafka-controller", "controller|kraft|quorum"),
          Map.entry("kafka-connect", "connect"),
          Map.entry(KAFKA, "kafka|broker"));

  private final AnsibleInventory inventory;
  private final Map<String, List<String>> byGroup = new LinkedHashMap<>();

  /**
   * @param given the user's roles by group, which replace the usual ones
   */
  public GroupRoles(AnsibleInventory inventory, Map<String, List<String>> given) {
    this.inventory = inventory;
    for (String group : inventory.groups()) {
      addIfUsual(group, plain(group));
      String product =
          plain(group).replaceFirst("(?<=kafka|kube|k8s|kubernetes)" + ENDING + "$", "");
      inventory.group(group).children().forEach(child -> addIfUsual(child, product + plain(child)));
    }
    // Beside a group of brokers, or above groups with roles, 'kafka' is the whole installation.
    if (!byGroup.containsValue(List.of(KAFKA))) {
      inventory.groups().stream()
          .filter(group -> isNamedKafka(group) && !hasRoleBelow(group))
          .forEach(group -> byGroup.put(group, List.of(KAFKA)));
    }
    given.forEach((group, roles) -> {
      if (!inventory.groups().contains(group)) {
        throw new InvalidInputException(
            "--roles " + group + "=",
            "the file has no such group",
            DidYouMean.hint(group, inventory.groups()));
      }
      byGroup.put(group, roles.stream().filter(role -> !role.equals(NONE)).toList());
    });
  }

  private void addIfUsual(String group, String name) {
    USUAL.forEach((role, names) -> {
      if (name.matches("(" + names + ")" + ENDING) && !inventory.members(group).isEmpty()) {
        byGroup.put(group, List.of(role));
      }
    });
  }

  private boolean hasRoleBelow(String group) {
    return inventory.group(group).children().stream()
        .anyMatch(
            child -> byGroup.containsKey(child) || isNamedKafka(child) || hasRoleBelow(child));
  }

  private static boolean isNamedKafka(String group) {
    return plain(group).matches(KAFKA + ENDING);
  }

  private static String plain(String group) {
    return group.toLowerCase(Locale.ROOT).replaceAll("[-_.]", "");
  }

  public List<String> of(String host) {
    return byGroup.entrySet().stream()
        .filter(group -> inventory.members(group.getKey()).contains(host))
        .flatMap(group -> group.getValue().stream())
        .toList();
  }

  /** Returns the groups that have hosts, and give them no role. */
  public List<String> withoutRole() {
    return inventory.hosts().stream()
        .flatMap(host -> inventory.groupsOf(host).stream())
        .distinct()
        .filter(group -> byGroup.getOrDefault(group, List.of()).isEmpty())
        .toList();
  }

  /** Returns GROUP=ROLE for the groups without a role whose name suggests one that no host has. */
  public List<String> suggestions() {
    List<String> given = byGroup.values().stream().flatMap(List::stream).toList();
    return withoutRole().stream()
        .filter(group -> !byGroup.containsKey(group) && !hasRoleBelow(group))
        .flatMap(group ->
            HINTS.stream()
                .filter(hint -> plain(group).matches(".*(" + hint.getValue() + ").*"))
                .limit(1)
                .filter(hint -> !given.contains(hint.getKey()))
                .map(hint -> group + "=" + hint.getKey()))
        .toList();
  }
}
