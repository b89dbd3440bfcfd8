package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds connectors that run, but only repeat what fails. Connect reports them as running, so only
 * the workers' logs show it.
 */
public record WaitingTasks(Workers workers) {
  private static final int LOG_MEGABYTES = 1;
  private static final int QUERY_MILLIS = 15_000;
  private static final String NO_TOPIC = "=UNKNOWN_TOPIC_OR_PARTITION";

  private static final List<String> TEXTS =
      List.of(
          NO_TOPIC,
          "RetriableException from SinkTask",
          "Will retry operation",
          "Backing off before retrying",
          "after a retriable exception");

  private static final Pattern TOPIC = Pattern.compile("([\\w.-]+)" + NO_TOPIC);

  private static final String TASK =
      "(?:clientId=connector-(?:producer|consumer)-|Task\\{id=)%1$s-\\d+[\\]},]|\\[%1$s\\|task-\\d+]";

  /** The number of logged retries from which a task counts as stuck. */
  private static final int TRIES = 5;

  private static final long LONGEST_PAUSE_SECONDS = 60;

  /** Kafka creates a topic on its first use in less than this. */
  private static final long LASTING_SECONDS = 3;

  public static void showTo(ViewerNames names) {
    names
        .add(Part.PHRASE, TEXTS)
        .add(Part.EXCERPT, List.of(TASK.formatted("[\\w.-]+"), TOPIC.pattern()));
  }

  /** Reports those of these connectors that are meant to work. */
  public void check(
      Map<String, ConnectorState> connectors, NodeQueries nodeQueries, Findings findings) {
    List<String> running =
        connectors.entrySet().stream()
            .filter(each -> each.getValue().hasReached(ConnectorState.Target.RUNNING, true))
            .map(Map.Entry::getKey)
            .toList();
    for (Worker worker : running.isEmpty() ? List.<Worker>of() : workers.running()) {
      String file = LogFile.pathOf(worker.host(), Worker.NAME);
      QueryResult<LogEntries> log =
          nodeQueries.ask(
              worker.name(), new ServiceQuery.Log(file, TEXTS, LOG_MEGABYTES, QUERY_MILLIS));
      if (log.isAnswered()) {
        running.forEach(name ->
            finding(worker.name(), name, log.answer().all(), topic -> exists(topic, nodeQueries))
                .ifPresent(findings::add));
      } else {
        findings.add(LiveChecks.noAnswer(worker.name(), "the worker's log", log.why()));
      }
    }
  }

  /**
   * @param log the newest entry first
   */
  static Optional<Finding> finding(
      String host, String connector, List<Entry> log, Predicate<String> topicExists) {
    Pattern own = Pattern.compile(TASK.formatted(Pattern.quote(connector)));
    return log.stream()
        .filter(each -> own.matcher(each.message()).find())
        .collect(
            Collectors.groupingBy(WaitingTasks::missingTopic, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .filter(tries ->
            goOn(tries.getValue())
                && (tries.getKey().isEmpty() || !topicExists.test(tries.getKey())))
        .map(tries -> finding(host, connector, tries.getKey(), tries.getValue().getFirst()))
        .findFirst();
  }

  private static String missingTopic(Entry entry) {
    return TOPIC
        .matcher(entry.message())
        .results()
        .map(found -> found.group(1))
        .min(Comparator.naturalOrder())
        .orElse("");
  }

  private boolean exists(String topic, NodeQueries nodeQueries) {
    Brokers brokers = workers.brokers();
    return nodeQueries
        .ask(
            brokers.queryHost(),
            new TopicQuery.Describe(brokers.servers(), List.of(topic), false, QUERY_MILLIS))
        .matches(topics -> topics.byName().containsKey(topic));
  }

  private static Finding finding(String host, String connector, String topic, Entry last) {
    if (topic.isEmpty()) {
      return Finding.error(
          host,
          ConnectChecklist.CONNECTOR_WAITS,
          "connector " + connector + " retries without end",
          last.exception().isEmpty() ? last.message() : last.exception(),
          "Fix the cause; the connector then goes on by itself.");
    }
    // Only a warning for a sink: a topic that does not exist has no messages that it could miss.
    boolean isSink = last.message().contains("clientId=connector-consumer-");
    return Finding.error(
            host,
            ConnectChecklist.CONNECTOR_WAITS,
            "connector " + connector + " waits for the topic " + topic,
            "it does not exist, and the brokers do not create it",
            "Add it to kafka.topics, then run 'groundwork install'.")
        .withLevel(isSink ? Event.Level.WARNING : Event.Level.ERROR);
  }

  /** Checks whether the attempts have lasted, and the next one is not overdue. */
  private static boolean goOn(List<Entry> tries) {
    if (tries.size() < TRIES) {
      return false;
    }
    long age = tries.getFirst().ageSeconds();
    long pause = (tries.get(TRIES - 1).ageSeconds() - age) / (TRIES - 1);
    return tries.getLast().ageSeconds() - age >= LASTING_SECONDS
        && pause <= LONGEST_PAUSE_SECONDS
        && age <= 2 * pause + 2;
  }
}
