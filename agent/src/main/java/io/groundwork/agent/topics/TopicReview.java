package io.groundwork.agent.topics;

import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.TopicReader.PolicyChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Finds the risks of changing topics. The plan shows them, and the agent looks again right before
 * the change: a cluster may have been stopped during the plan, or have changed since.
 */
public final class TopicReview {
  private final TopicReader reader;
  private final TopicAnswer.Topics present;
  private final Moment moment;
  private final PropertyRisks properties;
  private final List<TopicRisk> risks = new ArrayList<>();
  private final List<TopicChange> toValidate = new ArrayList<>();
  private final Map<String, PolicyChange> policies = new TreeMap<>();
  private final Map<String, WantedTopic> wanted = new HashMap<>();

  /** When the review takes place. */
  public enum Moment {
    /** The run may still start brokers and add replicas before the change. */
    PLAN,
    /** The change follows at once. */
    APPLY
  }

  public TopicReview(TopicReader reader, TopicAnswer.Topics present, Moment moment) {
    this.reader = reader;
    this.present = present;
    this.moment = moment;
    this.properties = new PropertyRisks(reader);
  }

  /** Adds a change that brings a topic closer to the wanted one. */
  public void add(WantedTopic topic, TopicChange change) {
    TopicState state = present.byName().get(topic.name());
    wanted.put(topic.name(), topic);
    Map<String, String> validated = new TreeMap<>(change.settings());
    if (moment == Moment.PLAN) {
      topic.late().forEach(validated::remove);
    }
    if (state == null) {
      Integer replicas = change.replicas();
      if (moment == Moment.PLAN && replicas != null && replicas > present.brokers().size()) {
        // Validates the rest, with the brokers that run now.
        replicas = present.brokers().size();
      }
      toValidate.add(new TopicChange(topic.name(), true, change.partitions(), replicas, validated));
      return;
    }
    PolicyChange policy =
        new PolicyChange(
            RetentionPolicy.of(state, Map.of()), RetentionPolicy.of(state, change.settings()));
    policies.put(topic.name(), policy);
    properties.add(topic, state, change.settings());
    checkMinimum(topic, change, state);
    if (moment == Moment.APPLY && change.replicas() != null) {
      risks.add(
          new TopicRisk.OtherReplicas(topic.name(), TopicWords.replicas(state), change.replicas()));
    }
    Integer count = change.partitions();
    int now = state.partitions().size();
    if (count != null && count < now) {
      risks.add(new TopicRisk.FewerPartitions(topic.name(), now, count));
      return;
    }
    if (count != null) {
      boolean isCompacted = policy.former().compacts() || policy.wanted().compacts();
      boolean isRefused = isCompacted && !topic.accepted().contains(RiskyValue.PARTITIONS);
      risks.add(new TopicRisk.MorePartitions(topic.name(), now, count, isRefused));
    }
    boolean canPlace = moment == Moment.APPLY || state.replicas() <= present.brokers().size();
    toValidate.add(new TopicChange(topic.name(), false, canPlace ? count : null, null, validated));
  }

  private void checkMinimum(WantedTopic topic, TopicChange change, TopicState state) {
    int minimum = topic.minInSync(state);
    boolean rises =
        change.settings().containsKey(TopicState.MIN_IN_SYNC) && minimum > state.minInSync();
    Integer replicas = topic.replicas();
    boolean getsReplicas =
        moment == Moment.PLAN
            && replicas != null
            && (replicas > state.replicas() || state.isGrowing());
    if (rises && !getsReplicas && state.inSync() < minimum) {
      risks.add(new TopicRisk.TooFewInSync(topic.name(), state.inSync(), minimum));
    }
  }

  /**
   * Returns the risks of all changes.
   *
   * @throws IOException if the cluster does not answer
   */
  public List<TopicRisk> risks() throws IOException {
    List<TopicRisk> all = new ArrayList<>(risks);
    reader
        .rejections(toValidate)
        .forEach((name, why) -> all.add(new TopicRisk.Rejected(name, why)));
    all.addAll(properties.risks());
    Map<String, Deletion> deletions = reader.deletions(policies);
    policies.forEach((topic, policy) -> {
      if (!deletions.containsKey(topic) && beginsToExpire(policy)) {
        all.add(new TopicRisk.ExpiringKeys(topic, limit(policy.wanted())));
      }
    });
    for (Map.Entry<String, Deletion> each : deletions.entrySet()) {
      PolicyChange policy = Objects.requireNonNull(policies.get(each.getKey()));
      List<RiskyValue> causes = policy.wanted().stricterThan(policy.former());
      boolean isAccepted =
          Objects.requireNonNull(wanted.get(each.getKey())).accepted().containsAll(causes);
      all.add(new TopicRisk.DeletedMessages(each.getKey(), each.getValue(), causes, !isAccepted));
    }
    return all;
  }

  private static boolean beginsToExpire(PolicyChange policy) {
    return policy.former().compacts() && !policy.former().expires() && policy.wanted().expires();
  }

  private static String limit(RetentionPolicy policy) {
    return policy.maxAge() == RetentionPolicy.UNLIMITED
        ? "above " + policy.maxSize() + " bytes in a partition"
        : "after " + TopicWords.retention(policy.maxAge());
  }
}
