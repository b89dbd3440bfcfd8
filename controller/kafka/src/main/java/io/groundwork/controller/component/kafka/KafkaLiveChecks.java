package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.KafkaClusterSettings;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.ClusterBlocks;
import io.groundwork.controller.component.kafka.accounts.LibrdkafkaConfig;
import io.groundwork.controller.component.kafka.accounts.UnmatchedAcls;
import io.groundwork.controller.component.kafka.broker.BrokerEdits;
import io.groundwork.controller.component.kafka.broker.StoredSettings;
import io.groundwork.controller.component.kafka.broker.TopicIdCheck;
import io.groundwork.controller.component.kafka.broker.UnlistedBrokers;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.OneController;
import io.groundwork.controller.component.kafka.controller.ActiveController;
import io.groundwork.controller.component.kafka.controller.VoterEdits;
import io.groundwork.controller.component.kafka.edits.PropertyEditCheck;
import io.groundwork.controller.component.kafka.logins.StartedLogins;
import io.groundwork.controller.component.kafka.migration.FormerEnsemble;
import io.groundwork.controller.component.kafka.migration.MigrationChecks;
import io.groundwork.controller.component.kafka.ownership.AnonymousClients;
import io.groundwork.controller.component.kafka.ownership.OwnershipGuard;
import io.groundwork.controller.component.kafka.partitions.AwayBrokers;
import io.groundwork.controller.component.kafka.partitions.ConsumerLag;
import io.groundwork.controller.component.kafka.partitions.LogCleaners;
import io.groundwork.controller.component.kafka.partitions.OfflineDirectories;
import io.groundwork.controller.component.kafka.process.FeatureDowngrade;
import io.groundwork.controller.component.kafka.process.PropertyClasses;
import io.groundwork.controller.component.kafka.process.TakeoverValues;
import io.groundwork.controller.component.kafka.tiered.MetadataRetention;
import io.groundwork.controller.component.kafka.tiered.RemoteLogHealth;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafka.topics.RetentionChange;
import io.groundwork.controller.component.kafka.topics.StrayReplicas;
import io.groundwork.controller.component.kafka.topics.TopicChecks;
import io.groundwork.controller.component.shared.service.HandBackValues;
import io.groundwork.controller.component.zookeeper.EncryptionScope;
import io.groundwork.controller.report.StatusLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The live checks of brokers or controllers.
 *
 * @param component the name of one of these two components
 */
public record KafkaLiveChecks(PlanContext planContext, String component) implements LiveChecks {
  private static final int LEADERS_MILLIS = 10_000;

  @Override
  public List<LiveCheck<?>> all() {
    List<LiveCheck<?>> all = new ArrayList<>();
    all.add(
        LiveCheck.EDITS.check(
            (queries, findings) -> voters(findings).ifPresent(each -> each.check(queries))));
    all.add(
        LiveCheck.MEMBERS.check(
            (queries, findings) -> voters(findings).ifPresent(each -> each.checkVoters(queries))));
    all.add(LiveCheck.CHANGES.check(this::checkChanges));
    all.add(LiveCheck.DEPENDANTS.check(this::checkDependants));
    all.add(LiveCheck.START.check(this::checkStart));
    // For both components: an upgrade begins with the controllers, which --only can select alone.
    all.add(
        LiveCheck.EDITS.check(
            withBrokers((brokers, queries, findings) ->
                StoredSettings.check(planContext, brokers, queries, findings))));
    all.add(
        LiveCheck.VALUES.check(
            withBrokers((brokers, queries, findings) ->
                new ValuesInForce(planContext, brokers, component).check(queries, findings))));
    if (component.equals(Broker.NAME)) {
      all.add(LiveCheck.EDITS.check(withBrokers(this::checkEdits)));
      all.add(LiveCheck.MEMBERS.check(withBrokers(this::checkMembers)));
      all.add(LiveCheck.WORK.check(withBrokers(this::checkDirectories)));
      all.add(LiveCheck.WORK.check((queries, findings) -> checkLogins(findings)));
      all.add(LiveCheck.WORK.check(withBrokers(this::checkBlocks)));
      all.add(LiveCheck.READINESS.check(withBrokers(this::checkReadiness)));
      all.add(LiveCheck.HOST_HEALTH.check(this::checkReplicas));
    }
    return all;
  }

  private interface BrokerCheck {
    void run(Brokers brokers, NodeQueries nodeQueries, Findings findings);
  }

  private BiConsumer<NodeQueries, Findings> withBrokers(BrokerCheck check) {
    return (queries, findings) ->
        Brokers.of(planContext).ifPresent(brokers -> check.run(brokers, queries, findings));
  }

  /** Returns the brokers, unless these are the checks of the controllers. */
  private Optional<Brokers> ownBrokers() {
    return component.equals(Broker.NAME) ? Brokers.of(planContext) : Optional.empty();
  }

  private void checkEdits(Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    new BrokerEdits(planContext, brokers, findings).checkStoppedChroot(nodeQueries);
    TopicIdCheck.check(brokers, nodeQueries, findings);
    new FormerBrokerValues(planContext, brokers).check(nodeQueries, findings);
  }

  private void checkMembers(Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    UnlistedBrokers.check(planContext, brokers, nodeQueries, findings);
    new MigrationChecks(planContext, brokers, findings).checkCluster(nodeQueries);
  }

  private void checkReadiness(Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    new MetadataRetention(planContext, brokers).report(nodeQueries, findings);
    UnlistedBrokers.warn(planContext, brokers, nodeQueries, findings);
  }

  /** Returns the checks of the voters, for the component whose processes vote. */
  private Optional<VoterEdits> voters(Findings findings) {
    boolean hasSeparate = !planContext.inventory().with(Controllers.NAME).isEmpty();
    return component.equals(hasSeparate ? Controllers.NAME : Broker.NAME)
        ? Controllers.of(planContext).map(all -> new VoterEdits(planContext, all, findings))
        : Optional.empty();
  }

  private void checkChanges(LiveCheck.Changes changes, Findings findings) {
    Map<Resource, Drift> drifted = changes.drifted();
    NodeQueries nodeQueries = ClusterTopics.failingAtOnce(planContext, changes.queries());
    Brokers brokers = ownBrokers().orElse(null);
    HandBack handBack = HandBackValues.handBack(drifted).orElse(null);
    if (handBack != null) {
      checkHandBack(handBack, nodeQueries, findings);
    } else if (brokers != null) {
      new AwayBrokers(planContext, brokers).checkStart(nodeQueries, findings);
      if (drifted.values().stream().anyMatch(Drift::needsRestart)) {
        TopicIdCheck.checkRestart(brokers, nodeQueries, findings);
      }
      new TopicChecks(planContext, brokers, drifted).check(nodeQueries, findings);
      new PropertyEditCheck(planContext, brokers).review(nodeQueries, findings);
      new MetadataRetention(planContext, brokers).review(nodeQueries, findings);
      if (drifted.keySet().stream().noneMatch(KafkaTopics.class::isInstance)) {
        StoredSettings.checkUnchangedTopics(planContext, brokers, nodeQueries, findings);
      }
      if (drifted.keySet().stream().anyMatch(KafkaClusterSettings.class::isInstance)
          && brokers.isServing(planContext)) {
        FeatureDowngrade.checkSetting(brokers, nodeQueries, findings);
      }
      UnmatchedAcls.check(planContext, brokers, drifted, nodeQueries, findings);
      LibrdkafkaConfig.warnOfNewPasswords(planContext.inventory(), drifted, findings);
    } else {
      Brokers.of(planContext)
          .ifPresent(all ->
              new PropertyEditCheck(planContext, all).reviewControllers(nodeQueries, findings));
    }
  }

  private void checkDependants(LiveCheck.Changes changes, Findings findings) {
    boolean appliesEdits = HandBackValues.handBack(changes.drifted()).isEmpty();
    ownBrokers()
        .filter(brokers -> appliesEdits)
        .ifPresent(brokers -> {
          new OwnershipGuard(planContext, brokers)
              .review(changes.isInRun(), changes.queries(), findings);
          new AnonymousClients(planContext, brokers).check(findings);
        });
    if (MigrationState.wanted(planContext.inventory()).hasZooKeeperBrokers()
        && changes.drifted().keySet().stream()
            .anyMatch(each -> each instanceof File file && file.path().equals(Broker.PROPERTIES))) {
      new EncryptionScope(planContext, changes.isInRun()).checkOmittedMembers(findings);
    }
  }

  /** The members get the files of the former installation, whatever the inventory says. */
  private void checkHandBack(HandBack handBack, NodeQueries nodeQueries, Findings findings) {
    String file = component.equals(Broker.NAME) ? Broker.PROPERTIES : Controllers.PROPERTIES;
    new HandBackValues(component, file, TakeoverValues::goingBack)
        .report(planContext, handBack, nodeQueries, findings);
    ownBrokers()
        .map(brokers -> RetentionChange.ofHandBack(planContext, brokers, handBack.accepted()))
        .ifPresent(retention -> retention.check(Set.of(), nodeQueries, findings));
  }

  private void checkStart(LiveCheck.Start start, Findings findings) {
    PropertyClasses.gate(planContext, component, start.host())
        .ifPresent(classes -> classes.report(start.queries(), start.deleted(), findings));
  }

  /** A controller has one directory, and ends if it fails. */
  private void checkDirectories(Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    new OfflineDirectories(brokers).check(nodeQueries, findings);
    new AwayBrokers(planContext, brokers).reportOffline(nodeQueries, findings);
  }

  private void checkLogins(Findings findings) {
    planContext
        .hostsWith(Broker.NAME)
        .forEach(host -> StartedLogins.of(planContext, host).checkKeys(findings));
  }

  private void checkBlocks(Brokers brokers, NodeQueries nodeQueries, Findings findings) {
    new ClusterBlocks(planContext.inventory(), brokers).check(nodeQueries, findings);
  }

  private void checkReplicas(LiveCheck.OnHost on, Findings findings) {
    Broker broker = ownBrokers().map(brokers -> brokers.brokerOn(on.host().name())).orElse(null);
    if (broker != null) {
      findings.addAll(StrayReplicas.check(planContext, broker, on.queries()));
      findings.addAll(new LogCleaners(on.queries()).check(broker));
      findings.addAll(RemoteLogHealth.check(ownBrokers().orElseThrow(), broker, on.queries()));
    }
  }

  /** A broker leads while it is the controller: with ZooKeeper, or as a combined process. */
  @Override
  public @Nullable String leader(NodeQueries nodeQueries) {
    if (component.equals(Controllers.NAME)) {
      return Controllers.of(planContext)
          .map(controllers -> new ActiveController(controllers).activeHost(nodeQueries))
          .orElse(null);
    }
    return Brokers.of(planContext)
        .map(brokers -> new OneController(brokers).controllingBroker(nodeQueries))
        .orElse(null);
  }

  @Override
  public Map<String, Integer> ledPartitions(NodeQueries nodeQueries) {
    Map<String, Integer> counts = new HashMap<>();
    Brokers brokers = ownBrokers().orElse(null);
    if (brokers != null) {
      var query = new TopicQuery.Leaders(brokers.servers(), LEADERS_MILLIS);
      QueryResult<TopicAnswer.Leaders> leaders = nodeQueries.ask(brokers.queryHost(), query);
      for (Broker broker : leaders.isAnswered() ? brokers.reachable() : List.<Broker>of()) {
        counts.put(broker.name(), leaders.answer().byBroker().getOrDefault(broker.id(), 0));
      }
    }
    return counts;
  }

  @Override
  public List<Phase> stopUnusedServices(NodeQueries nodeQueries, Findings findings) {
    return ownBrokers()
        .map(brokers -> FormerEnsemble.of(planContext).stop(brokers, nodeQueries, findings))
        .orElse(List.of());
  }

  @Override
  public List<StatusLine> describeUse(NodeQueries nodeQueries) {
    return ownBrokers().map(brokers -> ConsumerLag.lines(brokers, nodeQueries)).orElse(List.of());
  }
}
