package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.security.ServiceAccounts;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Warns of new rights that match no topic, which are often typing errors. Only for inventories that
 * list topics: in others, applications create theirs later.
 */
public final class UnmatchedAcls {
  private UnmatchedAcls() {}

  /** Checks the rights that a plan grants. */
  public static void check(
      PlanContext planContext,
      Brokers brokers,
      Map<Resource, Drift> drifted,
      NodeQueries nodeQueries,
      Findings findings) {
    Set<String> topics = new HashSet<>(TopicSettings.of(planContext.inventory()).keySet());
    List<KafkaAcl> rights =
        granted(drifted, ServiceAccounts.with(Map.of(), planContext.inventory()).keySet());
    rights.removeIf(right -> matches(right, topics));
    if (topics.isEmpty() || rights.isEmpty()) {
      return;
    }
    String why = "neither the inventory nor the cluster has such a topic";
    if (ClusterTopics.canBeRead(brokers)) {
      try {
        topics.addAll(ClusterTopics.reader(brokers, nodeQueries).locate(List.of()).others());
      } catch (IOException e) {
        why = "the inventory has no such topic, and the cluster did not answer: " + e.getMessage();
      }
    } else {
      why = "the inventory has no such topic, and no broker is running";
    }
    rights.removeIf(right -> matches(right, topics));
    if (!rights.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              SecurityChecklist.KAFKA_RIGHTS,
              "ACLs that match no topic: "
                  + Format.shortList(rights.stream().map(KafkaAcl::text).toList()),
              why,
              "Check the names, or add the topics to kafka.topics."));
    }
  }

  /** Returns the new rights on topics, except on those that their user or a service may create. */
  private static List<KafkaAcl> granted(Map<Resource, Drift> drifted, Set<String> services) {
    List<KafkaAcl> rights = new ArrayList<>();
    drifted.forEach((resource, drift) -> {
      if (resource instanceof KafkaAccounts accounts) {
        accounts.rights().stream()
            .filter(drift::has)
            .map(KafkaAcl::parse)
            .filter(right -> right.type().equals("TOPIC") && !right.isDenied())
            .filter(right -> !accounts.rights().contains(creation(right).text()))
            .filter(right -> !isCreatedBy(services, right, accounts))
            .forEach(rights::add);
      }
    });
    return rights;
  }

  private static boolean isCreatedBy(Set<String> services, KafkaAcl right, KafkaAccounts accounts) {
    return accounts.rights().stream()
        .map(KafkaAcl::parse)
        .filter(other -> services.contains(other.user()) && other.equals(creation(other)))
        .anyMatch(
            other -> matches(other, Set.of(right.name())) || matches(right, Set.of(other.name())));
  }

  private static KafkaAcl creation(KafkaAcl right) {
    return new KafkaAcl(right.user(), "CREATE", right.type(), right.name());
  }

  private static boolean matches(KafkaAcl right, Set<String> topics) {
    String name = right.name();
    String start = name.substring(0, name.length() - 1);
    return name.endsWith("*")
        ? topics.stream().anyMatch(topic -> topic.startsWith(start))
        : topics.contains(name);
  }
}
