package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.topics.RiskyValue;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicReview;
import io.groundwork.agent.topics.TopicRisk;
import io.groundwork.agent.topics.TopicWords;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.partitions.OfflineDirectories;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports what the planned changes of topics cost, and refuses those that must not be made. Only
 * topics with drift are read again, so that a plan without changes asks nothing here.
 */
public final class TopicChecks {
  private final PlanContext planContext;
  private final Brokers brokers;
  private final Map<String, WantedTopic> changing = new TreeMap<>();
  private final Set<String> changedFirst = new TreeSet<>();
  private final List<String> withFewerMessages = new ArrayList<>();
  private final List<String> withFewerReplicas = new ArrayList<>();

  /**
   * @param drifted the resources that the plan changes
   */
  public TopicChecks(PlanContext planContext, Brokers brokers, Map<Resource, Drift> drifted) {
    this.planContext = planContext;
    this.brokers = brokers;
    drifted.forEach((resource, drift) -> {
      if (resource instanceof KafkaTopics topics) {
        boolean isRead =
            drift.differences().stream()
                .noneMatch(each -> each.kind() == Difference.Kind.UNANSWERED);
        for (WantedTopic topic : topics.topicsWith(drift)) {
          changing.put(topic.name(), topic);
          if (isRead && topics.part() != KafkaTopics.Part.ALL) {
            changedFirst.add(topic.name());
          }
        }
      }
    });
  }

  /** Adds the findings. */
  public void check(NodeQueries nodeQueries, Findings findings) {
    checkTopics(nodeQueries, findings);
    stateLosses(findings);
    RetentionChange.of(planContext, brokers).check(changedFirst, nodeQueries, findings);
  }

  private void checkTopics(NodeQueries nodeQueries, Findings findings) {
    if (changing.isEmpty()) {
      return;
    }
    SpareReplicas spares = new SpareReplicas(brokers);
    if (ClusterTopics.canBeRead(brokers)) {
      new OfflineDirectories(brokers).warn(nodeQueries, findings);
      for (List<WantedTopic> some : TopicReader.batches(List.copyOf(changing.values()))) {
        try {
          review(some, ClusterTopics.reader(brokers, nodeQueries), spares, findings);
        } catch (IOException e) {
          reportUnreviewed(some, String.valueOf(e.getMessage()), findings);
        }
      }
    } else if (brokers.isNew(planContext)) {
      changing.values().stream()
          .filter(topic -> !TopicState.INTERNAL.contains(topic.name()))
          .forEach(spares::addNew);
    } else {
      reportUnreviewed(List.copyOf(changing.values()), "no broker is running", findings);
    }
    spares.findings().forEach(findings::add);
  }

  private void review(
      List<WantedTopic> topics, TopicReader reader, SpareReplicas spares, Findings findings)
      throws IOException {
    TopicAnswer.Topics present = reader.describe(topics.stream().map(WantedTopic::name).toList());
    TopicReview review = new TopicReview(reader, present, TopicReview.Moment.PLAN);
    for (WantedTopic topic : topics) {
      TopicState state = present.byName().get(topic.name());
      TopicChange change = topic.change(state);
      if (change == null) {
        continue;
      }
      review.add(topic, change);
      Integer replicas = change.replicas();
      if (state != null
          && replicas != null
          && state.partitions().stream().anyMatch(each -> each.replicas().size() > replicas)) {
        withFewerReplicas.add(
            topic.name() + " (from " + TopicWords.replicas(state) + " to " + replicas + ")");
      }
      if (state == null) {
        spares.addNew(topic);
      } else if (change.settings().containsKey(TopicState.MIN_IN_SYNC)) {
        spares.addExisting(topic, state);
      }
    }
    Map<String, ListedTopic> listed = new HashMap<>();
    ListedTopic.all(planContext).forEach(each -> listed.put(each.name(), each));
    for (TopicRisk risk : review.risks()) {
      findings.add(RiskFindings.of(risk, Objects.requireNonNull(listed.get(risk.topic()))));
      if (risk instanceof TopicRisk.DeletedMessages deleted && !risk.isRefusal()) {
        withFewerMessages.add(risk.topic() + " (" + deleted.deletion().count() + ")");
      } else if (risk instanceof TopicRisk.UncleanElection unclean && unclean.offline() > 0) {
        withFewerMessages.add(risk.topic() + " (the newest, by unclean leader election)");
      }
    }
  }

  /** Adds what the changes delete to the question. */
  private void stateLosses(Findings findings) {
    if (!withFewerMessages.isEmpty()) {
      findings.addLoss(
          "Kafka will delete messages of " + Format.shortList(withFewerMessages) + " for good.");
    }
    if (!withFewerReplicas.isEmpty()) {
      findings.addLoss(
          "Topics get fewer replicas, and the other copies of their messages are deleted: "
              + Format.shortList(withFewerReplicas)
              + ".");
    }
  }

  /**
   * Reports topics that cannot be read. They may have more replicas and messages than they keep.
   */
  private void reportUnreviewed(List<WantedTopic> topics, String why, Findings findings) {
    findings.add(unreviewed(topics, why));
    for (WantedTopic topic : topics) {
      if (topic.accepted().stream().anyMatch(RiskyValue::deletes)) {
        withFewerMessages.add(topic.name() + " (not counted)");
      }
      Integer replicas = topic.replicas();
      if (replicas != null && replicas < brokers.replication()) {
        withFewerReplicas.add(topic.name() + " (to " + replicas + ", if it has more)");
      }
    }
  }

  private static Finding unreviewed(List<WantedTopic> topics, String why) {
    return Finding.warning(
        null,
        TopicChecklist.KAFKA_TOPICS,
        "the changes of topics cannot be checked now: "
            + Format.shortList(topics.stream().map(WantedTopic::name).toList()),
        why,
        "install checks them right before it changes them, and stops at one that is refused.");
  }
}
