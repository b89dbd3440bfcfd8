package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns of brokers that no longer compact some or all partitions, which then grow without limit.
 * Kafka's protocol shows neither, so the broker's log and its threads are read.
 */
public record LogCleaners(NodeQueries nodeQueries) {
  private static final int QUERY_MILLIS = 20_000;
  private static final int LOG_MEGABYTES = 200;
  private static final int SHOWN = 3;
  private static final String GIVEN_UP = "Unexpected exception thrown when cleaning log ";
  private static final Pattern LOG =
      Pattern.compile("Log\\(dir=(?<parent>[^,]*)/(?<partition>[^/,]+),");

  /** Linux keeps 15 characters of a thread's name. */
  private static final String CLEANER_THREAD = "kafka-log-clean";

  /** A thread that every broker has. Old releases of Java 8 give the kernel no names. */
  private static final String SCHEDULER_THREAD = "kafka-scheduler";

  public static void showTo(ViewerNames names) {
    names.add(Part.PHRASE, GIVEN_UP).add(Part.EXCERPT, LOG.pattern());
  }

  /** Checks one broker, if it runs. */
  public List<Finding> check(Broker broker) {
    return broker.process().facts().listeners().stream()
        .filter(listener -> listener.unit().equals(Broker.UNIT))
        .limit(1)
        .flatMap(
            listener -> Stream.concat(deadThreads(broker, listener.pid()), uncleanable(broker)))
        .toList();
  }

  private Stream<Finding> deadThreads(Broker broker, int pid) {
    QueryResult<Answer.Text> names =
        nodeQueries.ask(broker.name(), new ServiceQuery.ThreadNames(pid, QUERY_MILLIS));
    if (!names.isAnswered()) {
      return Stream.of(unread(broker, "threads", names.why()));
    }
    List<String> threads = names.answer().text().lines().toList();
    int alive = Collections.frequency(threads, CLEANER_THREAD);
    int started = startedThreads(broker.process().properties().values());
    return alive >= started || !threads.contains(SCHEDULER_THREAD)
        ? Stream.of()
        : Stream.of(
            warning(
                broker,
                (started - alive) + " of " + started + " threads of the log cleaner have died",
                "without them, compacted topics such as __consumer_offsets fill the disk; the broker's log has the error after 'kafka-log-cleaner-thread'",
                restart(broker)));
  }

  private static int startedThreads(Map<String, String> properties) {
    String threads = properties.getOrDefault("log.cleaner.threads", "").strip();
    if (properties.getOrDefault("log.cleaner.enable", "").strip().equalsIgnoreCase("false")) {
      return 0;
    }
    return threads.matches("[0-9]{1,4}") ? Integer.parseInt(threads) : 1;
  }

  private Stream<Finding> uncleanable(Broker broker) {
    var query =
        new ServiceQuery.Log(
            LogFile.pathOf(broker.host(), Broker.NAME),
            List.of(GIVEN_UP),
            LOG_MEGABYTES,
            QUERY_MILLIS);
    QueryResult<LogEntries> entries = nodeQueries.ask(broker.name(), query);
    if (!entries.isAnswered()) {
      return Stream.of(unread(broker, "log", entries.why()));
    }
    Map<String, Entry> byPartition = new TreeMap<>();
    for (Entry entry : entries.answer().all()) {
      Matcher log = LOG.matcher(entry.message());
      if (log.find()
          && isStillThere(broker, log.group("parent") + "/" + log.group("partition"), entry)) {
        byPartition.putIfAbsent(log.group("partition"), entry);
      }
    }
    String more = byPartition.size() > SHOWN ? " (one of " + byPartition.size() + ")" : "";
    return byPartition.entrySet().stream()
        .limit(SHOWN)
        .map(each ->
            warning(
                broker,
                "the log cleaner gave up %s%s %s ago"
                    .formatted(each.getKey(), more, Format.age(each.getValue().ageSeconds())),
                "this copy is no longer compacted, because of " + each.getValue().exception(),
                LaggingReplicas.isCorruption(each.getValue().exception())
                    ? LaggingReplicas.replacement(broker, each.getKey())
                    : restart(broker)));
  }

  /** Kafka forgets the failure with the replica, and writes this file once for each new one. */
  private boolean isStillThere(Broker broker, String directory, Entry entry) {
    return nodeQueries
        .ask(
            broker.name(),
            new ServiceQuery.FileAge(directory + "/partition.metadata", QUERY_MILLIS))
        .mapOrElse(age -> age.value() >= entry.ageSeconds(), true);
  }

  private static AdviceStep restart(Broker broker) {
    return AdviceStep.run("restart", "--only", Broker.NAME, "--limit", broker.name());
  }

  private static Finding warning(Broker broker, String seen, String why, AdviceStep step) {
    return Finding.error(broker.name(), TopicChecklist.LOG_CLEANER, seen, why, Advice.of(step))
        .withLevel(Event.Level.WARNING);
  }

  private static Finding unread(Broker broker, String what, String why) {
    return Finding.warning(
        broker.name(),
        TopicChecklist.LOG_CLEANER,
        "the broker's " + what + " could not be read",
        why,
        "Run the command again.");
  }
}
