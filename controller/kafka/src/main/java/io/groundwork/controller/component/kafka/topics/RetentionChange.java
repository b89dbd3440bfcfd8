package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.topics.DefaultRetention.FirstStart;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The brokers that would start with a default that keeps fewer messages, and the rule for that: no
 * broker gets it before {@link TopicsSpared} has passed. The gate needs a running cluster, so
 * stopped brokers start with their former policy first.
 */
public final class RetentionChange {

  private final Brokers brokers;
  private final Map<String, LowerDefault> byHost;
  private final Map<String, WantedTopic> listed = new TreeMap<>();

  /** Whether components own topics, which the review cannot compare because no broker runs. */
  private final boolean hasUncheckedOwners;

  private RetentionChange(
      PlanContext planContext, Brokers brokers, Map<String, LowerDefault> byHost) {
    this.brokers = brokers;
    this.byHost = byHost;
    byHost.values().removeIf(each -> !each.isLower());
    hasUncheckedOwners =
        byHost.values().stream().anyMatch(each -> each.source() == LowerDefault.DefaultSource.EDIT)
            && !ClusterTopics.canBeRead(brokers)
            && !KafkaOwnership.known(planContext).topics().isEmpty();
    if (!byHost.isEmpty()) {
      ListedTopic.all(planContext.inventory())
          .forEach(each -> listed.put(each.name(), each.wanted()));
    }
  }

  /**
   * Compares the inventory with what the brokers were started with. A new or reinstalled broker is
   * compared with the broker that keeps least.
   */
  public static RetentionChange of(PlanContext planContext, Brokers brokers) {
    BrokerAcceptances acceptances = new BrokerAcceptances(planContext, brokers);
    List<RetentionLines> running =
        brokers.reachable().stream()
            .filter(RetentionChange::hasRun)
            .map(RetentionChange::started)
            .toList();
    Optional<RetentionLines> others =
        running.stream()
            .min(
                Comparator.comparing(
                    RetentionLines::policy,
                    Comparator.comparingLong(RetentionPolicy::maxAge)
                        .thenComparingLong(RetentionPolicy::maxSize)));
    Map<String, LowerDefault> byHost = new LinkedHashMap<>();
    for (Broker broker : brokers.reachable()) {
      RetentionLines wanted = RetentionLines.of(broker.settings().properties());
      // A reinstalled broker may have had the value before.
      boolean isUnderWay = !hasRun(broker) || running.contains(wanted);
      (hasRun(broker) ? Optional.of(started(broker)) : others)
          .map(former -> LowerDefault.ofEdit(former, wanted, acceptances, isUnderWay))
          .ifPresent(lower -> byHost.put(broker.name(), lower));
    }
    return new RetentionChange(planContext, brokers, byHost);
  }

  /**
   * Compares the files of the former installation with what the brokers were started with.
   *
   * @param accepted the values that the operator has named, by property
   */
  public static RetentionChange ofHandBack(
      PlanContext planContext, Brokers brokers, Map<String, String> accepted) {
    Map<String, LowerDefault> byHost = new LinkedHashMap<>();
    for (Broker broker : brokers.reachable()) {
      FormerMember former = broker.process().facts().former(Broker.UNIT);
      if (former != null && hasRun(broker)) {
        byHost.put(
            broker.name(),
            LowerDefault.ofHandBack(
                started(broker),
                RetentionLines.of(former.properties()),
                RetentionLines.of(accepted)));
      }
    }
    return new RetentionChange(planContext, brokers, byHost);
  }

  private static boolean hasRun(Broker broker) {
    return !broker.process().directories().isEmpty();
  }

  private static RetentionLines started(Broker broker) {
    return RetentionLines.of(broker.process().properties().values());
  }

  private List<DefaultRetention> defaults(Set<String> changedFirst) {
    return byHost.values().stream()
        .distinct()
        .map(each -> new DefaultRetention(each, listed, changedFirst))
        .toList();
  }

  /** Returns the gate before the first such start; none if no message depends on the cluster. */
  public List<Gate> gates() {
    List<DefaultRetention> guarded =
        defaults(Set.of()).stream().filter(each -> hasUncheckedOwners || each.needsGate()).toList();
    return guarded.isEmpty() ? List.of() : List.of(new TopicsSpared(brokers, guarded));
  }

  /** Checks whether a gate must compare the lower default with the topics of components. */
  public boolean hasUncheckedOwners() {
    return hasUncheckedOwners;
  }

  /** Checks whether any broker gets a lower default. */
  public boolean isLower() {
    return !byHost.isEmpty();
  }

  /**
   * Returns the lower default that the operator has accepted for a broker; empty if there is none.
   */
  Optional<RetentionPolicy> accepted(String host) {
    return Optional.ofNullable(byHost.get(host))
        .filter(LowerDefault::hasAcceptedPart)
        .map(each -> each.unacceptedChange().former());
  }

  /** Returns those of these topics that keep less with the lower default. */
  public Set<String> shortened(List<String> topics, NodeQueries nodeQueries) throws IOException {
    Set<String> shortened = new TreeSet<>();
    if (isLower() && !topics.isEmpty()) {
      Map<String, TopicState> states =
          ClusterTopics.reader(brokers, nodeQueries).describe(topics).byName();
      defaults(Set.of()).forEach(each -> shortened.addAll(each.shortened(states)));
    }
    return shortened;
  }

  /** Checks whether messages depend on settings that listed topics may not have yet. */
  boolean needsTopicSettings() {
    return defaults(Set.of()).stream().anyMatch(each -> !each.possiblyLate().isEmpty());
  }

  /**
   * Checks whether the lower default waits for a second round of restarts. Without a stopped
   * broker, the cluster may lack its quorum, or the only replica of a partition. A take-over has
   * only one round.
   */
  public boolean needsSecondRound() {
    return !gates().isEmpty()
        && byHost.values().stream()
            .allMatch(each -> each.source() == LowerDefault.DefaultSource.EDIT)
        && brokers.reachable().stream().noneMatch(each -> each.process().isForeign())
        && brokers.reachable().stream()
            .anyMatch(each -> hasRun(each) && !each.process().isListening());
  }

  /** Returns the brokers as they must stay until the gate has passed. */
  public Brokers beforeGate() {
    if (gates().isEmpty()) {
      return brokers;
    }
    return new Brokers(
        brokers.all().stream().map(this::withFormerPolicy).toList(),
        brokers.stage(),
        brokers.metadataStore(),
        brokers.queryHost(),
        brokers.unreachable(),
        brokers.topics());
  }

  private Broker withFormerPolicy(Broker broker) {
    LowerDefault lower = byHost.get(broker.name());
    if (lower == null) {
      return broker;
    }
    Map<String, String> properties =
        lower.former().replacingThoseOf(broker.settings().properties());
    Host host = SettingOverride.with(broker.host(), Broker.NAME, "properties", properties);
    return Broker.of(host, broker.id(), broker.process().facts(), broker.listeners());
  }

  /**
   * Adds what the lower defaults would delete.
   *
   * @param changedFirst the topics whose settings the run changes before the gate
   */
  public void check(Set<String> changedFirst, NodeQueries nodeQueries, Findings findings) {
    FirstStart start = needsSecondRound() ? FirstStart.WITH_FORMER_POLICY : FirstStart.DIRECT;
    for (DefaultRetention each : defaults(changedFirst)) {
      if (ClusterTopics.canBeRead(brokers)) {
        each.check(ClusterTopics.reader(brokers, nodeQueries), start, findings);
      } else {
        each.checkUnread("no broker is running", start, findings);
      }
    }
  }
}
