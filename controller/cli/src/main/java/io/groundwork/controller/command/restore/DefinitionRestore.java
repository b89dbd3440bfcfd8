package io.groundwork.controller.command.restore;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupAnswer.Quota;
import io.groundwork.agent.query.BackupQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.KafkaReader;
import io.groundwork.controller.component.NodeQueries;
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
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the topics, ACLs and quotas of a backup that a cluster lacks. Deny ACLs come first and
 * allow ACLs last, so that an interrupted run never grants more than the backup does.
 *
 * @param onlyTopics null restores all definitions
 */
public record DefinitionRestore(RestoreOptions options, @Nullable Set<String> onlyTopics)
    implements Operation {
  private static final Duration STEP = Duration.ofMinutes(1);
  private static final int CHANGE_MILLIS = 600_000;
  private static final int READ_MILLIS = 60_000;

  @Override
  public void run(RunContext context) {
    if (onlyTopics != null) {
      requireSaved(onlyTopics);
    }
    ReviewedChange<InCluster> reviewed = options.reviewForKafka(context);
    PlanContext hosts = reviewed.change().planContext();
    KafkaReader cluster = KafkaReader.of(context, hosts, "nothing was restored");
    DefinitionPlan plan = new DefinitionPlan(options.kafka(), cluster, hosts, onlyTopics);
    plan.findings.forEach(context::report);
    describe(context, plan);
    if (!plan.isEmpty() && !options.dryRun()) {
      reviewed.confirm(
          options.consent(), List.of("These will be created from " + options.source() + "."));
      context.hostOutcomes().markChanged(cluster.brokers().queryHost());
    }
    restoreAcls(context, cluster.brokers(), "deny ACLs", plan.denies);
    restoreTopics(context, cluster.brokers(), plan.topics);
    restoreQuotas(context, cluster.brokers(), plan.quotas);
    restoreAcls(context, cluster.brokers(), "allow ACLs", plan.allows);
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private void requireSaved(Set<String> topics) {
    List<String> saved = options.kafka().topics().stream().map(Backup.Topic::name).toList();
    for (String name : topics) {
      if (!saved.contains(name)) {
        throw RestoreOptions.notSaved("--topic", name, "such topic", saved);
      }
    }
  }

  private static void describe(RunContext context, DefinitionPlan plan) {
    describe(
        context, "deny ACL", plan.denies.stream().map(Acl::text).toList(), ", before all else");
    describe(
        context,
        "topic",
        plan.topics.stream().map(TopicChange::name).toList(),
        ". Restored topics are empty, because a backup has no messages");
    describe(context, "quota", plan.quotas.stream().map(Quota::text).toList(), "");
    describe(context, "allow ACL", plan.allows.stream().map(Acl::text).toList(), "");
  }

  private static void describe(RunContext context, String kind, List<String> names, String remark) {
    if (!names.isEmpty()) {
      context.note(
          null,
          Broker.NAME,
          Format.count(names.size(), kind) + " to create: " + Format.shortList(names) + remark);
    }
  }

  private void restoreAcls(RunContext context, Brokers brokers, String kind, List<Acl> acls) {
    change(
        context,
        brokers,
        kind,
        acls,
        page -> new BackupQuery.CreateAcls(brokers.servers(), page, CHANGE_MILLIS),
        queries ->
            accounts(queries, brokers)
                .map(now -> Objects.requireNonNullElse(now.acls(), List.of())));
    acls.forEach(acl -> report(context, brokers, "ACL " + acl.text(), "present"));
  }

  private void restoreQuotas(RunContext context, Brokers brokers, List<Quota> quotas) {
    change(
        context,
        brokers,
        "quotas",
        quotas,
        page -> new BackupQuery.SetQuotas(brokers.servers(), page, CHANGE_MILLIS),
        queries ->
            accounts(queries, brokers)
                .map(now -> Objects.requireNonNullElse(now.quotas(), List.of())));
    quotas.forEach(quota -> report(context, brokers, "quota " + quota.text(), quota.value()));
  }

  private void restoreTopics(RunContext context, Brokers brokers, List<TopicChange> topics) {
    BackupQuery.ReadCatalog catalog = new BackupQuery.ReadCatalog(brokers.servers(), READ_MILLIS);
    change(
        context,
        brokers,
        "topics",
        topics,
        page -> new TopicQuery.Change(brokers.servers(), page, CHANGE_MILLIS),
        queries ->
            queries
                .ask(brokers.queryHost(), catalog)
                .map(now ->
                    topics.stream()
                        .filter(each -> now.topicIds().containsKey(each.name()))
                        .toList()));
    topics.forEach(topic ->
        report(
            context,
            brokers,
            "topic " + topic.name(),
            "empty, partitions "
                + topic.partitions()
                + ", replicas "
                + topic.replicas()
                + (topic.settings().isEmpty() ? "" : ", " + topic.settings())));
  }

  private static QueryResult<BackupAnswer.Accounts> accounts(NodeQueries queries, Brokers brokers) {
    return queries.ask(
        brokers.queryHost(), new BackupQuery.ReadAccounts(brokers.servers(), READ_MILLIS));
  }

  /**
   * Creates the items in pages, and waits until Kafka lists them.
   *
   * @param listing reads those that Kafka has
   */
  private <T> void change(
      RunContext context,
      Brokers brokers,
      String kind,
      List<T> items,
      Function<List<T>, NodeQuery<Answer.Text>> request,
      Function<NodeQueries, QueryResult<List<T>>> listing) {
    if (options.dryRun() || items.isEmpty()) {
      return;
    }
    GateRunner gates = new GateRunner(context);
    gates.run(
        TopicReader.batches(items).stream()
            .map(page -> KafkaStep.of(brokers, kind + " created", STEP, request.apply(page)))
            .toList());
    gates.requireOpen(
        List.of(
            new KafkaReadBack(
                brokers,
                kind + " read back",
                queries ->
                    Verdict.of(
                        listing.apply(queries),
                        listed ->
                            Set.copyOf(listed).containsAll(items)
                                ? new Verdict.Pass("all " + items.size())
                                : new Verdict.NotYet("Kafka does not list all of them")))));
  }

  private void report(RunContext context, Brokers brokers, String what, String state) {
    options.report(
        context, brokers.queryHost(), Broker.NAME, what, new Difference("state", "missing", state));
  }
}
