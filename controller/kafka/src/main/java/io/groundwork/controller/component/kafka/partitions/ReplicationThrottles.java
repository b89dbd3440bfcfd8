package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.ReplicaQuery.SetOwnThrottles;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.partitions.LaggingReplicas.Lag;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the throttles that hold replicas back. A broker's rate applies only to the replicas that
 * their topic lists, so a rate alone proves nothing.
 */
record ReplicationThrottles(Brokers brokers, NodeQueries nodeQueries) {
  private static final int QUERY_MILLIS = 10_000;

  /** Returns a cause for each rate that applies to one of these replicas. */
  List<StallCause> causes(List<Lag> lags) {
    if (lags.isEmpty()) {
      return List.of();
    }
    List<Integer> ids =
        lags.stream()
            .flatMap(lag -> Stream.of(lag.follower().id(), lag.leader().id()))
            .distinct()
            .toList();
    Map<Integer, List<Setting>> settings =
        nodeQueries
            .ask(
                brokers.queryHost(),
                new KafkaQuery.Settings(brokers.servers(), false, ids, QUERY_MILLIS))
            .mapOrElse(Answer.Settings::byNode, Map.of());
    if (settings.values().stream()
        .flatMap(List::stream)
        .noneMatch(each -> each.name().endsWith(".throttled.rate"))) {
      return List.of();
    }
    List<String> names = lags.stream().map(lag -> lag.partition().topic()).distinct().toList();
    Map<String, TopicState> topics =
        nodeQueries
            .ask(
                brokers.queryHost(),
                new TopicQuery.Describe(brokers.servers(), names, true, QUERY_MILLIS))
            .mapOrElse(TopicAnswer.Topics::byName, Map.of());
    Map<String, StallCause> causes = new LinkedHashMap<>();
    for (Lag lag : lags) {
      for (String side : List.of("follower", "leader")) {
        Broker broker = side.equals("leader") ? lag.leader() : lag.follower();
        String prefix = side + ".replication.throttled.";
        TopicState topic = topics.get(lag.partition().topic());
        if (topic != null
            && lists(topic.own().getOrDefault(prefix + "replicas", ""), lag, broker)) {
          settings.getOrDefault(broker.id(), List.of()).stream()
              .filter(each ->
                  each.name().equals(prefix + "rate") && each.source() != Setting.Source.START)
              .min(Comparator.comparing(Setting::source))
              .ifPresent(rate -> causes.putIfAbsent(side + broker.id(), cause(lag, broker, rate)));
        }
      }
    }
    return List.copyOf(causes.values());
  }

  private static boolean lists(String replicas, Lag lag, Broker broker) {
    String own = lag.partition().number() + ":" + broker.id();
    return Stream.of(replicas.split(",", -1))
        .map(String::strip)
        .anyMatch(each -> each.equals("*") || each.equals(own));
  }

  private static StallCause cause(Lag lag, Broker broker, Setting rate) {
    String command =
        new StoredSettingCommand(Broker.NAME, broker.servers()).delete(broker.id(), rate);
    // The run that waits may have set it on purpose.
    boolean isOwn =
        rate.value() == null || rate.value().endsWith(String.valueOf(SetOwnThrottles.RATE_ENDING));
    return StallCause.of(
        isOwn ? StallCause.Effect.UNCERTAIN : StallCause.Effect.DELAYS,
        lag.follower().name(),
        "throttled",
        "its replication is throttled: %s has %s%s"
            .formatted(
                broker.name(),
                rate.name(),
                rate.value() == null ? "" : "=" + rate.value() + " bytes/s"),
        Advice.when(
            Advice.Premise.THROTTLE_UNNEEDED,
            AdviceStep.HostTask.RUN_AS_ROOT.on(broker.name(), command)),
        "");
  }
}
