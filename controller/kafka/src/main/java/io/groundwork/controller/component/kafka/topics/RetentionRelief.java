package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.query.UnservedReplica;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.RunAbortedException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Frees full disks by the retention of the inventory. A topic's own retention is stored in the
 * cluster first, after the usual review. A lower default comes into force only with the restarts of
 * the install, which need room; so it is applied here, to the topics that inherit it.
 */
public record RetentionRelief(FullDisks disks) {

  /** Returns the work; empty, after a finding with advice, if the inventory frees nothing. */
  public Optional<Stage> stage() {
    try {
      List<UnservedReplica> strays = new FullDiskAdvice(disks).nameStrays();
      Map<String, TopicState> stated = new TreeMap<>();
      for (FullBroker each : disks.full()) {
        if (lowerDefault(each).isPresent()) {
          each.topics(nodeQueries()).forEach(topic -> stated.put(topic, withSettings(Map.of())));
        }
      }
      listed().forEach(each -> stated.put(each.name(), withSettings(each.settings().configs())));
      stated.keySet().removeAll(FullDiskAdvice.seeminglyLive(strays));
      Map<String, Long> bytes = disks.expiredBytes(broker -> policies(broker, stated));
      if (bytes.isEmpty()) {
        new FullDiskAdvice(disks).suggest(strays);
        return Optional.empty();
      }
      return Optional.of(stage(stated, bytes));
    } catch (UnreadableException e) {
      disks
          .run()
          .report(
              Finding.warning(
                  null,
                  TopicChecklist.DISK_FULL,
                  "it is unknown what would free the disks of " + disks.names(),
                  e.why(),
                  "Check these disks, then run the command again."));
      return Optional.empty();
    }
  }

  /**
   * @param stated the settings of the topics, as far as the inventory has them
   */
  private Stage stage(Map<String, TopicState> stated, Map<String, Long> bytes)
      throws UnreadableException {
    Set<String> byOwnRetention =
        disks.expiredBytes(broker -> policies(Optional.empty(), stated)).keySet();
    List<ListedTopic> changed =
        listed().stream().filter(each -> byOwnRetention.contains(each.name())).toList();
    boolean usesDefault = !byOwnRetention.containsAll(bytes.keySet());
    boolean areServed = disks.areServed(bytes.keySet());
    if (!areServed) {
      new FullDiskAdvice(disks)
          .requireReserve(Collections.max(bytes.entrySet(), Map.Entry.comparingByValue()).getKey());
      if (!usesDefault) {
        new FullDiskAdvice(disks).requireAcceptance(changed);
      }
    }
    // On its reserve alone, a broker may not catch up.
    FullBrokerRestarts restarts =
        disks.restarts(broker -> areServed ? policies(broker, stated) : Map.of(), Set.of());
    String amounts =
        Format.shortList(
            bytes.entrySet().stream()
                .map(each -> each.getKey() + " (" + Format.bytes(each.getValue()) + ")")
                .toList());
    String exception = usesDefault ? ", unless the cluster has a longer one for the topic" : "";
    return Stage.live(
            Stage.Timing.PREPARATION,
            "the brokers on "
                + disks.names()
                + " restart, and their full disks lose what is beyond the retention of "
                + amounts
                + exception,
            disks.full().stream().map(FullBroker::host).collect(Collectors.toSet()),
            () -> free(List.copyOf(bytes.keySet()), changed, restarts, areServed))
        .irreversible(
            restarts.cost()
                + " The messages beyond the retention of "
                + amounts
                + " will be deleted for good"
                + exception
                + ".");
  }

  private List<ListedTopic> listed() {
    return ListedTopic.all(disks.hosts());
  }

  private NodeQueries nodeQueries() {
    return disks.run().nodeQueries();
  }

  private Optional<RetentionPolicy> lowerDefault(FullBroker broker) {
    return RetentionChange.of(disks.hosts(), disks.brokers()).accepted(broker.host());
  }

  private static TopicState withSettings(Map<String, String> own) {
    return new TopicState(List.of(), own, Map.of(), List.of());
  }

  /** Returns what topics keep on a broker once it has the inventory's default. */
  private Map<String, RetentionPolicy> policies(FullBroker broker, Map<String, TopicState> topics) {
    return policies(lowerDefault(broker), topics);
  }

  private static Map<String, RetentionPolicy> policies(
      Optional<RetentionPolicy> lowerDefault, Map<String, TopicState> topics) {
    Map<String, RetentionPolicy> policies = new TreeMap<>();
    topics.forEach((name, state) ->
        policies.put(
            name,
            lowerDefault
                .map(lower -> DefaultRetention.policy(state, lower, Map.of()))
                .orElseGet(() -> RetentionPolicy.of(state, Map.of()))));
    return policies;
  }

  private void free(
      List<String> names,
      List<ListedTopic> changed,
      FullBrokerRestarts restarts,
      boolean areServed) {
    Brokers brokers = disks.brokers();
    if (!areServed || disks.full().size() > 1) {
      // The quorum may have stopped on the same disks.
      disks.startOthers(Set.of());
    }
    if (!areServed) {
      new RootShare(disks.run()).requireRoom(disks.full());
      restarts.startOnReserve();
      disks
          .run()
          .requireOpen(
              List.of(
                  new TopicsMeasurable(
                      brokers, names, changed.stream().map(ListedTopic::name).toList())));
      disks.run().requireOpen(List.of(new OwnersKnown(disks.hosts(), brokers)));
    }
    try {
      KafkaOwnership owned = KafkaOwnership.read(disks.hosts(), brokers, nodeQueries());
      store(changed.stream().filter(each -> owned.topic(each.name()).isEmpty()).toList());
      Map<String, TopicState> states = new TreeMap<>();
      for (List<String> some : TopicReader.batches(names)) {
        states.putAll(ClusterTopics.reader(brokers, nodeQueries()).describe(some).byName());
      }
      // Not while the inventory still asks for another one, which may be longer.
      for (ListedTopic each : listed()) {
        states.computeIfPresent(
            each.name(),
            (name, state) ->
                onlyRetention(each).changeBeforeRestarts(state) == null ? state : null);
      }
      // The review of the install refuses a default that shortens an owned topic.
      Map<String, TopicState> unowned = new TreeMap<>(states);
      unowned.keySet().removeIf(name -> owned.topic(name).isPresent());
      restarts.free(broker -> {
        Map<String, RetentionPolicy> policies = policies(Optional.empty(), states);
        policies.putAll(policies(broker, unowned));
        return policies;
      });
    } catch (IOException e) {
      throw unfinished(String.valueOf(e.getMessage()));
    } catch (UnreadableException e) {
      throw unfinished(e.why());
    }
  }

  /** Stores the accepted retentions. The review of the install judges all other edits. */
  private void store(List<ListedTopic> topics) {
    List<WantedTopic> accepted =
        topics.stream()
            .map(RetentionRelief::onlyRetention)
            .filter(each -> !each.accepted().isEmpty())
            .toList();
    for (List<WantedTopic> some : TopicReader.batches(accepted)) {
      disks.apply(
          Map.of(
              disks.brokers().queryHost(),
              List.of(
                  new KafkaTopics(
                      Broker.UNIT,
                      disks.brokers().servers(),
                      KafkaTopics.Route.ANY_BROKER,
                      KafkaTopics.Part.BEFORE_LOWER_DEFAULT,
                      some))));
    }
  }

  private RunAbortedException unfinished(String why) {
    return disks
        .run()
        .refuse(
            null,
            "the full disks were not freed",
            why,
            "Stop the producers, then run the command again.");
  }

  private static WantedTopic onlyRetention(ListedTopic topic) {
    Map<String, String> settings = new TreeMap<>(topic.settings().configs());
    settings
        .keySet()
        .retainAll(Set.of(TopicState.RETENTION, TopicState.RETENTION_BYTES, TopicState.CLEANUP));
    return new WantedTopic(topic.name(), null, null, settings, topic.wanted().accepted());
  }

  /**
   * Passes when a cluster that has just started can say which topics connectors and mirrors own.
   */
  private record OwnersKnown(PlanContext hosts, Brokers brokers) implements KafkaGate {
    @Override
    public String name() {
      return "owners of topics known";
    }

    @Override
    public List<Suspect> suspects() {
      return List.of();
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      try {
        return new Verdict.Pass(
            Format.count(
                KafkaOwnership.read(hosts, brokers, nodeQueries).topics().size(), "owned topic"));
      } catch (IOException e) {
        return ClusterTopics.closed(e);
      }
    }
  }
}
