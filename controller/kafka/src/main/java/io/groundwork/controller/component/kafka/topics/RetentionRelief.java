package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.RiskyValue;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicWords;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.RunAbortedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Frees full disks by the retention of the inventory's topics. The cluster gets that retention
 * first, after the usual review of the topics, and only what is in force there deletes anything.
 */
public record RetentionRelief(FullDisks disks) {
  private static final String CHECK = "disk-full";
  private static final List<Duration> SUGGESTED =
      List.of(Duration.ofDays(3), Duration.ofDays(1), Duration.ofHours(1));

  /** Returns the work; empty, after a finding with advice, if the inventory frees nothing. */
  public Optional<Stage> stage() {
    Map<String, RetentionPolicy> stated = new TreeMap<>();
    List<ListedTopic> listed = ListedTopic.all(disks.hosts());
    for (ListedTopic each : listed) {
      stated.put(
          each.name(),
          RetentionPolicy.of(
              new TopicState(List.of(), each.settings().configs(), Map.of(), List.of()), Map.of()));
    }
    try {
      Map<String, Long> bytes = disks.expiredBytes(stated);
      if (bytes.isEmpty()) {
        suggest();
        return Optional.empty();
      }
      List<ListedTopic> topics =
          listed.stream().filter(each -> bytes.containsKey(each.name())).toList();
      boolean areServed = disks.areServed(bytes.keySet());
      if (!areServed) {
        requireOneAttempt(topics);
      }
      String amounts =
          Format.shortList(
              bytes.entrySet().stream()
                  .map(each -> each.getKey() + " (" + Format.bytes(each.getValue()) + ")")
                  .toList());
      return Optional.of(
          Stage.live(
                  Stage.Timing.PREPARATION,
                  "the brokers on "
                      + disks.names()
                      + " restart, and their full disks lose what is beyond the retention of "
                      + amounts,
                  disks.full().stream().map(FullBroker::host).collect(Collectors.toSet()),
                  () -> free(topics, areServed))
              .irreversible(
                  disks.restarts()
                      + " The messages beyond the retention of "
                      + amounts
                      + " will be deleted for good."));
    } catch (UnreadableException e) {
      disks
          .run()
          .report(
              Finding.warning(
                  null,
                  CHECK,
                  "it is unknown what would free the disks of " + disks.names(),
                  e.why(),
                  "Check these disks, then run the command again."));
      return Optional.empty();
    }
  }

  /** Refuses to start the cluster without a reserve, or to spend it on a change that is refused. */
  private void requireOneAttempt(List<ListedTopic> topics) {
    ListedTopic first = topics.get(0);
    FullBroker broker = disks.full().get(0);
    if (disks.releases().isEmpty()) {
      disks
          .run()
          .stopAtError(
              List.of(
                  Finding.error(
                      broker.host(),
                      CHECK,
                      "the full disks of " + disks.names() + " have no reserve",
                      "a retention can be changed only while the topic's brokers run",
                      removal(first.name())
                          .or(
                              Premise.ALWAYS,
                              HostTask.ENLARGE_DISK.on(broker.host(), broker.directories().get(0)),
                              AdviceStep.again()))));
    }
    if (topics.stream().allMatch(each -> each.acceptances().isEmpty())) {
      List<String> accept = new ArrayList<>(first.settings().accept());
      Stream.of(RiskyValue.RETENTION, RiskyValue.RETENTION_BYTES)
          .filter(each -> first.acceptance(each) != null)
          .map(first::nextAcceptance)
          .forEach(accept::add);
      disks
          .run()
          .stopAtError(
              List.of(
                  Finding.error(
                      broker.host(),
                      CHECK,
                      "the retention of "
                          + first.name()
                          + " would free the full disks of "
                          + disks.names(),
                      "that deletes messages, and the stopped brokers cannot say who still needs them",
                      Advice.when(
                          Premise.OLD_MESSAGES_UNNEEDED,
                          edit(first.name(), "accept", accept.toString()),
                          AdviceStep.again()))));
    }
  }

  private void free(List<ListedTopic> topics, boolean areServed) {
    Brokers brokers = disks.brokers();
    NodeQueries nodeQueries = disks.run().nodeQueries();
    List<String> names = topics.stream().map(ListedTopic::name).toList();
    if (!areServed || disks.full().size() > 1) {
      // The quorum may have stopped on the same disks.
      disks.startOthers();
    }
    if (!areServed) {
      disks.startOnReserve(names);
      disks.run().requireOpen(List.of(new OwnersKnown(disks.hosts(), brokers)));
    }
    try {
      KafkaOwnership owned = KafkaOwnership.read(disks.hosts(), brokers, nodeQueries);
      // The review of the install judges, and explains, all other edits.
      List<WantedTopic> accepted =
          topics.stream()
              .filter(each -> owned.topic(each.name()).isEmpty())
              .map(RetentionRelief::onlyRetention)
              .filter(each -> !each.accepted().isEmpty())
              .toList();
      for (List<WantedTopic> some : TopicReader.batches(accepted)) {
        disks.apply(
            Map.of(
                brokers.queryHost(),
                List.of(
                    new KafkaTopics(
                        Broker.UNIT,
                        brokers.servers(),
                        KafkaTopics.Route.ANY_BROKER,
                        KafkaTopics.Part.BEFORE_LOWER_DEFAULT,
                        some))));
      }
      Map<String, TopicState> states =
          ClusterTopics.reader(brokers, nodeQueries).describe(names).byName();
      Map<String, RetentionPolicy> inForce = new TreeMap<>();
      for (ListedTopic each : topics) {
        TopicState state = states.get(each.name());
        // Not while the inventory still asks for another one, which may be longer.
        if (state != null && onlyRetention(each).changeBeforeRestarts(state) == null) {
          inForce.put(each.name(), RetentionPolicy.of(state, Map.of()));
        }
      }
      disks.free(inForce);
    } catch (IOException e) {
      throw unfinished(String.valueOf(e.getMessage()));
    } catch (UnreadableException e) {
      throw unfinished(e.why());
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

  /** Names the largest topic, with the longest usual retention that would free anything. */
  private void suggest() throws UnreadableException {
    Map<String, RetentionPolicy> all = new TreeMap<>();
    for (FullBroker each : disks.full()) {
      each.topics(disks.run().nodeQueries())
          .forEach(topic -> all.put(topic, FullDisks.KEEP_NOTHING));
    }
    Map<String, Long> sizes = disks.expiredBytes(all);
    if (sizes.isEmpty()) {
      return;
    }
    Map.Entry<String, Long> largest =
        Collections.max(sizes.entrySet(), Map.Entry.comparingByValue());
    String topic = largest.getKey();
    Advice advice = removal(topic);
    for (Duration age : SUGGESTED) {
      if (!disks
          .expiredBytes(
              Map.of(
                  topic, new RetentionPolicy(age.toMillis(), RetentionPolicy.UNLIMITED, "delete")))
          .isEmpty()) {
        String retention = TopicWords.retention(age.toMillis());
        advice =
            Advice.when(
                    Premise.OLD_MESSAGES_UNNEEDED,
                    edit(topic, "retention", retention),
                    edit(topic, "accept", "[retention/" + retention + "]"),
                    AdviceStep.run("install"))
                .or(advice);
        break;
      }
    }
    disks
        .run()
        .report(
            Finding.error(
                    null,
                    CHECK,
                    "the largest topic on the full disks of "
                        + disks.names()
                        + " is "
                        + topic
                        + ", with "
                        + Format.bytes(largest.getValue()),
                    "no retention in kafka.topics frees anything there",
                    advice)
                .withLevel(Event.Level.WARNING));
  }

  private static Advice removal(String topic) {
    return Advice.when(Premise.TOPIC_UNNEEDED, AdviceStep.run("remove", "--topic", topic));
  }

  private static AdviceStep edit(String topic, String setting, String value) {
    return new AdviceStep.EditInventory(
        List.of("components", Broker.NAME, "topics", topic, setting), value);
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
