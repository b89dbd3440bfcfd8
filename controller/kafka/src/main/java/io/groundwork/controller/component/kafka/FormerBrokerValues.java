package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.PropertyOverrides.OverridingValue;
import io.groundwork.controller.component.kafka.broker.BrokerService;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.process.TakeoverValues;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Warns of each value that a broker will have after its take-over, and does not have now. A value
 * that the cluster stores is in force already, whatever the former file says.
 */
record FormerBrokerValues(PlanContext planContext, Brokers brokers) {
  private static final int CONFIGS_MILLIS = 8000;

  void check(NodeQueries nodeQueries, Findings findings) {
    List<Broker> pending =
        brokers.reachable().stream()
            .filter(broker -> planContext.facts(broker.host()).pendingTakeover(Broker.UNIT) != null)
            .toList();
    List<Integer> running =
        pending.stream().filter(broker -> broker.process().isListening()).map(Broker::id).toList();
    KafkaQuery.Settings query =
        new KafkaQuery.Settings(brokers.servers(), false, running, CONFIGS_MILLIS);
    Map<Integer, List<Setting>> reported =
        running.isEmpty()
            ? Map.of()
            : nodeQueries
                .ask(brokers.queryHost(), query)
                .mapOrElse(Answer.Settings::byNode, Map.of());
    pending.forEach(
        broker -> check(broker, reported.getOrDefault(broker.id(), List.of()), findings));
  }

  private void check(Broker broker, List<Setting> reported, Findings findings) {
    FormerMember former =
        Objects.requireNonNull(planContext.facts(broker.host()).pendingTakeover(Broker.UNIT));
    Version version = broker.settings().version();
    Map<String, String> file =
        KeptListeners.of(former.propertiesWithWantedData(), version).properties();
    Map<String, String> before = new TreeMap<>(broker.keptFiles().rewrite(file));
    Map<String, String> after =
        StartedProperties.parse(
            BrokerService.of(planContext, brokers).text(broker, brokers.protocol().first()));
    List<Setting> stored =
        reported.stream().filter(each -> each.source() != Setting.Source.START).toList();
    for (OverridingValue each : PropertyOverrides.find(before, stored)) {
      String name = each.setting().name();
      String value = each.setting().value();
      if (value != null && value.equals(after.get(name))) {
        if (!after.containsKey(each.property())) {
          before.remove(each.property());
        }
        before.put(name, value);
      }
    }
    TakeoverValues.report(findings, broker.name(), before, after, version);
  }
}
