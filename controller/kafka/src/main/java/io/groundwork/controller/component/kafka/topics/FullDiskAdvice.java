package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.query.UnservedReplica;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.RiskyValue;
import io.groundwork.agent.topics.TopicWords;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what would free full disks, while the inventory does not. */
record FullDiskAdvice(FullDisks disks) {
  private static final List<Duration> SUGGESTED =
      List.of(Duration.ofDays(3), Duration.ofDays(1), Duration.ofHours(1));

  /** Reports the stray replicas on the full disks, and returns those of deleted topics. */
  List<UnservedReplica> nameStrays() {
    List<UnservedReplica> all = new ArrayList<>();
    for (FullBroker each : disks.full()) {
      StrayReplicas strays =
          StrayReplicas.read(
                  disks.hosts(), each.broker(), each.directories(), disks.run().nodeQueries())
              .only(replica -> each.directories().contains(replica.directory()));
      strays.findings(TopicChecklist.DISK_FULL).forEach(disks.run()::report);
      all.addAll(strays.deleted());
    }
    return all;
  }

  /** Returns the deleted topics whose directories Kafka has not renamed yet. */
  static Set<String> seeminglyLive(List<UnservedReplica> strays) {
    return strays.stream()
        .flatMap(each -> ExpiredSegments.topicOf(each.name()).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Names the largest topic, with the longest usual retention that would free anything, unless the
   * stray replicas free more.
   */
  void suggest(List<UnservedReplica> strays) throws UnreadableException {
    Map<String, RetentionPolicy> all = new TreeMap<>();
    for (FullBroker each : disks.full()) {
      each.topics(disks.run().nodeQueries())
          .forEach(topic -> all.put(topic, FullDisks.KEEP_NOTHING));
    }
    all.keySet().removeAll(seeminglyLive(strays));
    Map<String, Long> sizes = disks.expiredBytes(broker -> all);
    if (sizes.isEmpty() || Collections.max(sizes.values()) <= StrayReplicas.bytes(strays)) {
      return;
    }
    Map.Entry<String, Long> largest =
        Collections.max(sizes.entrySet(), Map.Entry.comparingByValue());
    String topic = largest.getKey();
    Advice advice = removal(topic);
    for (Duration age : SUGGESTED) {
      if (!disks
          .expiredBytes(broker ->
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
                    TopicChecklist.DISK_FULL,
                    "the largest topic on the full disks of "
                        + disks.names()
                        + " is "
                        + topic
                        + ", with "
                        + Format.bytes(largest.getValue()),
                    "no retention in the inventory frees anything there",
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

  /** Refuses to start the cluster without a reserve. */
  void requireReserve(String topic) {
    FullBroker broker = disks.full().get(0);
    if (disks.releases().isEmpty()) {
      disks
          .run()
          .stopAtError(
              List.of(
                  Finding.error(
                      broker.host(),
                      TopicChecklist.DISK_FULL,
                      "the full disks of " + disks.names() + " have no reserve",
                      "a retention can be changed only while the topic's brokers run",
                      removal(topic)
                          .or(
                              Premise.ALWAYS,
                              HostTask.ENLARGE_DISK.on(broker.host(), broker.directories().get(0)),
                              AdviceStep.again()))));
    }
  }

  /** Refuses to spend the reserve on changes that their review would refuse. */
  void requireAcceptance(List<ListedTopic> topics) {
    ListedTopic first = topics.get(0);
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
                      disks.full().get(0).host(),
                      TopicChecklist.DISK_FULL,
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
}
