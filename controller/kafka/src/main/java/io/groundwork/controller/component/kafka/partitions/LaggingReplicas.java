package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.Segments;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.StallCause.Effect;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds out why running brokers do not catch up, from their logs and from the throttles. */
public record LaggingReplicas(Brokers brokers, NodeQueries nodeQueries) {
  private static final int QUERY_MILLIS = 10_000;
  private static final int LOG_MEGABYTES = 16;

  /** A follower repeats a fetch that has failed after a second, or after its timeout of 30 s. */
  private static final int RECENT_SECONDS = 75;

  /** A fetch during a truncation can look corrupt once. */
  private static final int REPEATS = 3;

  private static final String INVALID = "Found invalid messages during fetch for partition ";
  private static final String REFUSED = "Error for partition ";
  private static final String NOT_APPENDED = "while processing data for partition ";
  private static final String NOT_FETCHED = "Error in response for fetch request";
  private static final String ISR_PENDING = "rejected the request with OPERATION_NOT_ATTEMPTED";

  /** A replica that is not in sync, although its broker and the leader run. */
  record Lag(PartitionLayout partition, Broker follower, Broker leader) {
    String text() {
      return follower.name() + " copies " + partition + " from " + leader.name();
    }
  }

  /**
   * Returns the causes for all partitions; none if the brokers do not answer.
   *
   * @param ignored the ids of brokers whose replicas are not waited for
   */
  public List<StallCause> causes(Predicate<Integer> ignored) {
    List<Lag> lags = lags().stream().filter(lag -> !ignored.test(lag.follower().id())).toList();
    List<StallCause> causes = new ArrayList<>(logged(lags));
    lags.stream()
        .map(lag -> lag.leader().name())
        .distinct()
        .forEach(leader -> stuckLeader(leader).ifPresent(causes::add));
    causes.addAll(new ReplicationThrottles(brokers, nodeQueries).causes(lags));
    lags.stream().findFirst().map(LaggingReplicas::unexplained).ifPresent(causes::add);
    return causes;
  }

  /** Returns the errors of moves. They are throttled on purpose, and report their own progress. */
  List<StallCause> ofMoves(List<PartitionMove> moves) {
    Set<String> names = moves.stream().map(PartitionMove::toString).collect(Collectors.toSet());
    return logged(
        lags().stream().filter(lag -> names.contains(lag.partition().toString())).toList());
  }

  private List<Lag> lags() {
    if (brokers.reachable().isEmpty()) {
      return List.of();
    }
    var query =
        new KafkaQuery.Layout(
            brokers.endpoints(), List.of(), KafkaQuery.Layout.Selection.UNHEALTHY, QUERY_MILLIS);
    Answer.Layout layout =
        nodeQueries.ask(brokers.queryHost(), query).orElse(new Answer.Layout(List.of(), List.of()));
    Map<Integer, Broker> running =
        brokers.reachable().stream()
            .filter(broker -> layout.brokers().contains(broker.id()))
            .collect(Collectors.toMap(Broker::id, broker -> broker));
    List<Lag> lags = new ArrayList<>();
    for (PartitionLayout partition : layout.partitions()) {
      Broker leader = running.get(partition.leader());
      for (int id : partition.target()) {
        Broker follower = running.get(id);
        if (leader != null && follower != null && !partition.inSync().contains(id)) {
          lags.add(new Lag(partition, follower, leader));
        }
      }
    }
    return lags;
  }

  /** Returns one cause for each follower and leader, the gravest. */
  private List<StallCause> logged(List<Lag> lags) {
    Map<String, List<Entry>> logs = new HashMap<>();
    Map<List<Integer>, StallCause> causes = new LinkedHashMap<>();
    for (Lag lag : lags) {
      cause(lag, logs.computeIfAbsent(lag.follower().name(), this::log))
          .ifPresent(cause ->
              causes.merge(
                  List.of(lag.follower().id(), lag.leader().id()),
                  cause,
                  BinaryOperator.minBy(Comparator.comparing(StallCause::effect))));
    }
    return List.copyOf(causes.values());
  }

  /**
   * A broker of Kafka 3 replaces its connection when the kind of controller changes. It then waits
   * for ever for an ISR change that was in flight, and sends no other until it restarts.
   */
  private Optional<StallCause> stuckLeader(String host) {
    List<Entry> recent =
        log(host, List.of(ISR_PENDING)).stream()
            .filter(entry -> entry.ageSeconds() <= RECENT_SECONDS)
            .toList();
    if (recent.size() < REPEATS) {
      return Optional.empty();
    }
    String seen =
        host
            + " adds no follower to its ISRs, because an earlier change has got no answer from the controller";
    String next =
        "Kafka can lose that answer in a migration. If a controller is active, run 'systemctl restart kafka' on "
            + host
            + "; partitions that lack a replica may reject messages meanwhile.";
    return Optional.of(
        new StallCause(
            Effect.DELAYS,
            new Reason(host, "", "isr-change-stuck", seen, next, recent.get(0).message()),
            null));
  }

  private List<Entry> log(String host) {
    return log(host, List.of(INVALID, REFUSED, NOT_APPENDED, NOT_FETCHED));
  }

  private List<Entry> log(String host, List<String> texts) {
    String file = LogFile.pathOf(brokers.brokerOn(host).host(), Broker.NAME);
    var query = new ServiceQuery.Log(file, texts, LOG_MEGABYTES, QUERY_MILLIS);
    return nodeQueries.ask(host, query).mapOrElse(LogEntries::all, List.of());
  }

  private Optional<StallCause> cause(Lag lag, List<Entry> log) {
    String leader = "leaderId=" + lag.leader().id() + ",";
    String name = "partition " + lag.partition() + " ";
    List<Entry> errors =
        log.stream()
            .filter(entry -> entry.message().contains(leader))
            .filter(
                entry -> entry.message().contains(name) || entry.message().contains(NOT_FETCHED))
            // After an error of its own log, a follower gives the partition up and says no more.
            .filter(entry ->
                entry.ageSeconds() <= RECENT_SECONDS || entry.message().contains(NOT_APPENDED))
            .toList();
    if (errors.isEmpty()) {
      return Optional.empty();
    }
    Entry last = errors.get(0);
    if (isCorrupt(last) && errors.stream().filter(LaggingReplicas::isCorrupt).count() >= REPEATS) {
      return Optional.of(damaged(lag, last));
    }
    Optional<StallCause> own =
        last.message().contains(NOT_APPENDED) ? damagedOnFollower(lag, last) : Optional.empty();
    return own.or(() -> Optional.of(fetchFailed(lag, last)));
  }

  private Optional<StallCause> damagedOnFollower(Lag lag, Entry entry) {
    Broker follower = lag.follower();
    String name = lag.partition().toString();
    var query =
        new DamagedFiles.Query(
            Broker.UNIT,
            follower.logDirectories().wanted(),
            Segments.ALL,
            name,
            QUERY_MILLIS,
            DamagedFiles.Occasion.ALWAYS);
    return FileDamage.find(follower.name(), query, nodeQueries)
        .map(damage ->
            StallCause.of(
                Effect.BLOCKS,
                follower.name(),
                DiskChecklist.DAMAGED_FILE.id(),
                "has given up " + name + ", because " + damage.seen(),
                Advice.of(replacement(follower, name), AdviceStep.again()),
                entry.message()));
  }

  private static StallCause fetchFailed(Lag lag, Entry last) {
    Advice restart =
        Advice.of(
            AdviceStep.run("restart", "--only", Broker.NAME, "--limit", lag.follower().name()));
    String next =
        last.message().contains(NOT_APPENDED)
            ? restart.text()
                + " If the error returns, a copy is damaged: "
                + replacement(lag.follower(), lag.partition().toString()).text()
                + ", or the same for the leader."
            : "Read the log of "
                + lag.leader().name()
                + ", and test the network between them with 'groundwork check'.";
    String seen = lag.text() + ", and fails with " + last.exception();
    return new StallCause(
        Effect.UNCERTAIN,
        new Reason(lag.follower().name(), "", "fetch-failed", seen, next, last.message()),
        null);
  }

  private static boolean isCorrupt(Entry entry) {
    return entry.message().contains(INVALID) || isCorruption(entry.exception());
  }

  /** Checks whether an exception of Kafka means that the bytes of a segment are wrong. */
  static boolean isCorruption(String exception) {
    return exception.contains("CorruptRecordException")
        || exception.contains("InvalidRecordException");
  }

  /** Returns the step that copies a partition to a broker again. */
  static AdviceStep replacement(Broker broker, String partition) {
    return AdviceStep.run("rebuild", "--host", broker.name(), "--replica", partition);
  }

  private static StallCause damaged(Lag lag, Entry entry) {
    String seen =
        "cannot catch up, because the copy of %s on its leader %s is damaged (%s)"
            .formatted(lag.partition(), lag.leader().name(), entry.exception());
    boolean hasOther = lag.partition().inSync().size() > 1;
    return StallCause.of(
        Effect.BLOCKS,
        lag.follower().name(),
        "leader-copy-damaged",
        hasOther
            ? seen
            : seen
                + ". No other copy is in sync; kafka-delete-records.sh can give up only the messages up to the damage",
        hasOther
            ? Advice.of(replacement(lag.leader(), lag.partition().toString()), AdviceStep.again())
            : Advice.when(
                Premise.TOPIC_UNNEEDED,
                AdviceStep.run("remove", "--topic", lag.partition().topic())),
        entry.message());
  }

  private static StallCause unexplained(Lag lag) {
    return new StallCause(
        Effect.UNCERTAIN,
        new Reason(
            lag.follower().name(),
            "",
            "replica-behind",
            lag.text() + ", and has logged no error about it",
            "It may only need time. If it stays behind, compare the load of their disks and network with what producers write.",
            ""),
        null);
  }
}
