package io.groundwork.controller.explorer;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Computes what a user may do, from the inventory's text and Kafka's rules for ACLs. */
final class Permissions {
  /** The names that each user tries as a group and as a transactional id. */
  static final List<String> NAMES = List.of("shop-1", "billing");

  static final String ALTER_CLUSTER = "alter the cluster";

  private static final List<String> OPERATIONS =
      List.of(
          "read",
          "write",
          "create",
          "delete",
          "alter",
          "describe",
          "alter_configs",
          "describe_configs");
  private static final Map<String, String> IMPLIED =
      Map.of(
          "read",
          "describe",
          "write",
          "describe",
          "delete",
          "describe",
          "alter",
          "describe",
          "alter_configs",
          "describe_configs");

  private Permissions() {}

  static Set<String> of(JsonNode user, List<String> topics) {
    boolean isAdministrator = user.path("administrator").asBoolean();
    Set<String> allowed = new TreeSet<>(isAdministrator ? Set.of(ALTER_CLUSTER) : Set.of());
    for (String topic : topics) {
      Stream<String> listed =
          user.path("topics")
              .propertyStream()
              .filter(each -> matches(each.getKey(), topic))
              .flatMap(each -> Yaml.texts(each.getValue()).stream());
      for (String operation : isAdministrator ? OPERATIONS : listed.toList()) {
        allowed.add(operation + " " + topic);
        allowed.add(IMPLIED.getOrDefault(operation, operation) + " " + topic);
      }
    }
    for (String setting : List.of("groups", "transactions")) {
      NAMES.stream()
          .filter(name ->
              isAdministrator
                  || Yaml.texts(user.path(setting)).stream()
                      .anyMatch(pattern -> matches(pattern, name)))
          .forEach(name -> allowed.add(setting + " " + name));
    }
    return allowed;
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }
}
