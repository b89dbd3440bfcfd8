package io.groundwork.controller.command.restore;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.KafkaReader;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.review.IntendedChange.InCluster;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Gives a group without members the offsets of a backup. They mean something only in the same
 * cluster, and in the same topics, so the ids of both are compared.
 */
public record GroupRestore(RestoreOptions options, String name) implements Operation {
  private static final int KAFKA_MILLIS = 60_000;

  @Override
  public void run(RunContext context) {
    ReviewedChange<InCluster> reviewed = options.reviewForKafka(context);
    PlanContext hosts = reviewed.change().planContext();
    Group saved = saved();
    KafkaReader cluster = KafkaReader.of(context, hosts, refused());
    OffsetPlan plan = plan(context, cluster, saved);
    Brokers brokers = cluster.brokers();
    if (!plan.positions.isEmpty()) {
      context.note(null, Broker.NAME, plan.cost());
      if (!options.dryRun()) {
        reviewed.confirm(options.consent(), plan.question(options.source()));
        context.hostOutcomes().markChanged(brokers.queryHost());
        commit(context, brokers, plan.positions);
      }
    }
    for (GroupPosition each : plan.positions) {
      options.report(
          context,
          brokers.queryHost(),
          Broker.NAME,
          "offset of " + name + " in " + each.topic() + "-" + each.partition(),
          new Difference(
              "offset",
              Objects.toString(plan.present(each.topic(), each.partition()), "none"),
              Long.toString(each.offset())));
    }
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private Group saved() {
    List<Group> groups = options.kafka().groups();
    return groups.stream()
        .filter(group -> group.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            RestoreOptions.notSaved(
                "--group",
                name,
                "offsets of this group",
                groups.stream().map(Group::name).toList()));
  }

  private void requireStoppedGroup(RunContext context, BackupAnswer.Catalog catalog) {
    if (!catalog.clusterId().equals(options.kafka().clusterId())) {
      throw context.refuse(
          null,
          refused(),
          "the backup is of another cluster, with the id "
              + options.kafka().clusterId()
              + " instead of "
              + catalog.clusterId()
              + ", and its offsets mean other messages here",
          "Nothing was changed. Use a backup of this cluster. To carry offsets to another one, use a mirror and 'groundwork failover'.");
    }
    if (catalog.activeGroups().contains(name)) {
      throw context.refuse(
          null,
          refused(),
          "the group has members",
          "Nothing was changed. Stop its consumers, then run the command again. One that was killed counts until its session ends, 45 s by default.");
    }
    if (catalog.groupGap() != null && !catalog.groups().contains(name)) {
      throw context.refuse(
          null,
          refused(),
          "it is unknown whether the group has members: " + catalog.groupGap(),
          "Nothing was changed. Run groundwork start, or follow 'groundwork status', then run the command again.");
    }
  }

  private OffsetPlan plan(RunContext context, KafkaReader cluster, Group saved) {
    BackupAnswer.Catalog catalog = cluster.catalog();
    requireStoppedGroup(context, catalog);
    Map<String, Map<Integer, Long>> present =
        cluster.groups(List.of(name), catalog).stream()
            .findFirst()
            .map(Group::offsets)
            .orElse(Map.of());
    Map<String, Integer> same =
        options.kafka().topics().stream()
            .filter(topic -> isSame(topic, catalog))
            .collect(Collectors.toMap(Backup.Topic::name, Backup.Topic::partitions));
    List<String> read =
        catalog.topicIds().keySet().stream()
            .filter(topic -> saved.offsets().containsKey(topic) || present.containsKey(topic))
            .toList();
    Map<String, TopicContents> contents = new HashMap<>();
    Map<String, Long> epochEnds = new HashMap<>();
    for (List<String> page : TopicReader.batches(read)) {
      contents.putAll(
          cluster
              .ask(
                  new TopicQuery.Measure(
                      cluster.brokers().servers(), page, Map.of(), false, KAFKA_MILLIS))
              .byName());
    }
    for (List<String> page :
        TopicReader.batches(read.stream().filter(same::containsKey).toList())) {
      epochEnds.putAll(new SavedEpochs(cluster, saved).ends(page));
    }
    OffsetPlan plan = new OffsetPlan(saved, same, present, contents, epochEnds);
    if (plan.usable == 0) {
      Event.Finding first = plan.findings.get(0);
      throw context.refuse(
          null,
          refused(),
          first.seen() + ": " + first.why(),
          "Nothing was changed. Use a later backup, or let the group begin as its auto.offset.reset says.");
    }
    plan.findings.forEach(context::report);
    return plan;
  }

  /** A topic that had no id is judged only by the range of its offsets. */
  private static boolean isSame(Backup.Topic topic, BackupAnswer.Catalog catalog) {
    String id = catalog.topicIds().get(topic.name());
    return id != null && (topic.id().isEmpty() || topic.id().equals(id));
  }

  private void commit(RunContext context, Brokers brokers, List<GroupPosition> positions) {
    ClusterLogin login = ClusterLogin.ofMember(brokers.servers());
    GateRunner gates = new GateRunner(context);
    gates.run(
        List.of(
            KafkaStep.of(
                brokers,
                "offsets committed",
                Duration.ofSeconds(30),
                new MirrorQuery.SetPositions(login, positions, KAFKA_MILLIS))));
    gates.requireOpen(
        List.of(
            new KafkaReadBack(
                brokers,
                "offsets read back",
                queries ->
                    Verdict.ofText(
                        queries.ask(
                            brokers.queryHost(),
                            new MirrorQuery.CheckPositions(login, positions, KAFKA_MILLIS))))));
  }

  private String refused() {
    return "the offsets of " + name + " were not restored";
  }
}
