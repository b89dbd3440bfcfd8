package io.groundwork.controller.command.backup;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.BackupQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.RunAbortedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads what a backup holds of a serving Kafka cluster. Without an answer it ends the run, so that
 * nothing is ever read as empty.
 *
 * @param refused says what was not done then
 */
public record KafkaReader(RunContext context, Brokers brokers, String refused) {
  private static final int PAGE_MILLIS = 60_000;
  private static final int GROUPS = 1000;

  public static KafkaReader of(RunContext context, PlanContext hosts, String refused) {
    Brokers brokers =
        Brokers.of(hosts)
            .filter(ClusterTopics::canBeRead)
            .orElseThrow(() -> refuse(context, refused, "no broker is running"));
    return new KafkaReader(context, brokers, refused);
  }

  public BackupAnswer.Catalog catalog() {
    return ask(new BackupQuery.ReadCatalog(brokers.servers(), PAGE_MILLIS));
  }

  public BackupAnswer.Accounts accounts() {
    return ask(new BackupQuery.ReadAccounts(brokers.servers(), PAGE_MILLIS));
  }

  /** Reads the topics of the catalog, without those that are deleted meanwhile. */
  public List<Backup.Topic> topics(BackupAnswer.Catalog catalog) {
    List<Backup.Topic> topics = new ArrayList<>();
    for (List<String> page : TopicReader.batches(List.copyOf(catalog.topicIds().keySet()))) {
      ask(new TopicQuery.Describe(brokers.servers(), page, true, PAGE_MILLIS))
          .byName()
          .forEach((name, state) ->
              topics.add(
                  new Backup.Topic(
                      name,
                      catalog.topicIds().getOrDefault(name, ""),
                      state.partitions().size(),
                      state.partitions().stream()
                          .mapToInt(each -> each.replicas().size())
                          .max()
                          .orElse(1),
                      state.own())));
    }
    return topics;
  }

  /** Reads the offsets of these groups, and leaves out those that have none. */
  public List<Group> groups(List<String> names, BackupAnswer.Catalog catalog) {
    List<Group> groups = new ArrayList<>();
    while (groups.size() < names.size()) {
      List<String> page =
          names.subList(groups.size(), Math.min(names.size(), groups.size() + GROUPS));
      groups.addAll(
          ask(new BackupQuery.ReadOffsets(
                  brokers.servers(), page, catalog.partitions(), PAGE_MILLIS))
              .groups());
    }
    return groups.stream().filter(group -> group.count() > 0).toList();
  }

  public <A extends Answer> A ask(NodeQuery.ReadOnly<A> query) {
    context.throwIfCancelled();
    return context
        .sessionPool()
        .ask(brokers.queryHost(), query)
        .orThrow(why -> refuse(context, refused, "Kafka does not answer: " + why));
  }

  private static RunAbortedException refuse(RunContext context, String refused, String why) {
    Advice advice = Advice.of(AdviceStep.run("start"), AdviceStep.again());
    return context.refuse(
        new Event.Failed(
            null,
            refused,
            why,
            "Nothing was changed. 'groundwork status' shows the cause. " + advice.text(),
            ExitCodes.FAILED,
            advice));
  }
}
