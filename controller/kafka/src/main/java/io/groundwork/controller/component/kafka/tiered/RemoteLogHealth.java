package io.groundwork.controller.component.kafka.tiered;

import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.TopicAnswer.RemoteLog;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.SingleBrokerGate;
import io.groundwork.controller.component.kafka.cluster.TieredStorage;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The gate and the check of a broker with tiered storage. It registers and serves local messages
 * while its remote log fails, and Kafka 4 stops it two minutes later.
 */
public final class RemoteLogHealth {
  private static final int QUERY_MILLIS = 20_000;
  private static final int LOG_MEGABYTES = 5;

  /** The threads of Kafka's metadata manager. Linux keeps 15 characters of a name. */
  private static final String START_THREAD = "RLMMInitializat";

  private static final String CONSUMER_THREAD = "RLMMConsumerTas";

  private static final List<String> METADATA_ERRORS =
      List.of(
          "or creating " + TopicState.REMOTE_METADATA,
          "while creating " + TopicState.REMOTE_METADATA,
          "Encountered error while initializing",
          "Existing topic partition count",
          "Error occurred while processing the records");

  private static final List<String> STORAGE_ERRORS =
      List.of(
          "Error occurred while reading the remote log offset",
          "Error while responding to offset request");

  private static final String COPY_ERROR = "Error occurred while copying log segments";

  /** All that a broker's log is searched for. */
  public static final List<String> PHRASES =
      Stream.of(METADATA_ERRORS, STORAGE_ERRORS, List.of(COPY_ERROR))
          .flatMap(List::stream)
          .toList();

  /** Kafka repeats a copy every 30 s by default. */
  private static final int RECENT_SECONDS = 120;

  private RemoteLogHealth() {}

  /**
   * Returns the gates of all brokers with tiered storage. A repair without some brokers may lack
   * the metadata.
   */
  public static List<Gate> gates(PlanContext planContext, Brokers brokers) {
    List<Gate> gates = new ArrayList<>();
    if (planContext.isRepair() && !brokers.unreachable().ids().isEmpty()) {
      return gates;
    }
    for (Broker broker : brokers.reachable()) {
      if (TieredStorage.isOn(broker.settings().properties())) {
        gates.add(new RemoteLogReady(brokers, broker));
      }
    }
    return gates;
  }

  /** Checks the remote log of a broker that runs with one, for status. */
  public static List<Finding> check(Brokers brokers, Broker broker, NodeQueries queries) {
    if (!broker.process().isListening()
        || !TieredStorage.isOn(broker.process().properties().values())) {
      return List.of();
    }
    Verdict verdict = new RemoteLogReady(brokers, broker).check(queries);
    return verdict instanceof Verdict.Pass
        ? failedCopies(broker, queries)
        : List.of(
            Finding.error(
                broker.name(),
                TopicChecklist.REMOTE_LOG,
                "the remote log is not ready: " + verdict.why(),
                "consumers cannot read the remote messages from this broker, and its disks can fill",
                "See groundwork logs --only kafka --limit " + broker.name() + "."));
  }

  /** Only the broker's log shows that it fails to copy segments. */
  private static List<Finding> failedCopies(Broker broker, NodeQueries queries) {
    return newest(broker, List.of(COPY_ERROR), queries).stream()
        .filter(entry -> entry.ageSeconds() < RECENT_SECONDS)
        .map(entry ->
            Finding.warning(
                broker.name(),
                TopicChecklist.REMOTE_COPY,
                "the broker failed to copy a segment to the remote tier "
                    + Format.age(entry.ageSeconds())
                    + " ago"
                    + quote(entry),
                "they stay on its disks beyond the local retention, which fills them",
                "Check the object store, and the plug-in's properties: " + TieredStorage.GUIDE))
        .toList();
  }

  /** Quotes the newest of these errors in the broker's log; empty if it has none. */
  private static String lastError(Broker broker, List<String> texts, NodeQueries queries) {
    return newest(broker, texts, queries).map(RemoteLogHealth::quote).orElse("");
  }

  private static Optional<LogEntries.Entry> newest(
      Broker broker, List<String> texts, NodeQueries queries) {
    String log = LogFile.pathOf(broker.host(), Broker.NAME);
    return queries
        .ask(broker.name(), new ServiceQuery.Log(log, texts, LOG_MEGABYTES, QUERY_MILLIS))
        .optional()
        .flatMap(entries -> entries.all().stream().findFirst());
  }

  private static String quote(LogEntries.Entry entry) {
    return "; its log has: "
        + SecretWords.mask(entry.exception().isEmpty() ? entry.message() : entry.exception());
  }

  /**
   * Passes when the broker follows the metadata of the remote segments, and reads messages that are
   * only in the remote tier.
   */
  private record RemoteLogReady(Brokers brokers, Broker broker) implements SingleBrokerGate {
    private static final int LOADING_MINUTES = 60;

    @Override
    public String name() {
      return "remote log ready";
    }

    /** After each start, a broker reads all metadata again. Each minute of that is a new reason. */
    @Override
    public boolean extendsOnProgress() {
      return true;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      if (!TieredStorage.usesMetadataTopic(broker.settings().properties())) {
        return read(true, nodeQueries);
      }
      return Verdict.of(
          nodeQueries.ask(broker.name(), new ServiceQuery.UnitThreads(Broker.UNIT, QUERY_MILLIS)),
          names -> {
            List<String> threads = names.text().lines().toList();
            // Old releases of Java 8 give the kernel no names.
            boolean isFollowing =
                threads.contains(CONSUMER_THREAD)
                    || (threads.size() > 1 && threads.stream().allMatch("java"::equals));
            return !isFollowing && threads.contains(START_THREAD)
                ? notFollowing(nodeQueries)
                : read(isFollowing, nodeQueries);
          });
    }

    private Verdict read(boolean isFollowing, NodeQueries nodeQueries) {
      var query = new TopicQuery.ReadRemote(brokers.servers(), broker.id(), QUERY_MILLIS);
      return Verdict.of(
          nodeQueries.ask(brokers.queryHost(), query),
          log -> {
            if (!isFollowing && log.state() != RemoteLog.State.OFF) {
              return notFollowing(nodeQueries);
            }
            return switch (log.state()) {
              case OFF, READABLE -> new Verdict.Pass(log.detail());
              case LOADING -> new Verdict.NotYet(log.detail() + sinceStart(nodeQueries));
              case SLOW -> new Verdict.NotYet(log.detail() + ". Check the object store.");
              case FAILING -> failing(log, nodeQueries);
            };
          });
    }

    private String sinceStart(NodeQueries nodeQueries) {
      String copy = StartedProperties.requestAll(Broker.UNIT, Broker.PROPERTIES).path();
      long minutes =
          nodeQueries
              .ask(broker.name(), new ServiceQuery.FileAge(copy, QUERY_MILLIS))
              .mapOrElse(age -> age.value() / 60, 0L);
      return minutes == 0 || minutes > LOADING_MINUTES
          ? ""
          : ", " + minutes + " min after the broker's start";
    }

    private Verdict notFollowing(NodeQueries nodeQueries) {
      return new Verdict.NotYet(
          "broker "
              + broker.id()
              + " does not read "
              + TopicState.REMOTE_METADATA
              + lastError(broker, METADATA_ERRORS, nodeQueries)
              + ". Check the properties remote.log.metadata.* and rlmm.config.*: "
              + TieredStorage.GUIDE);
    }

    private Verdict failing(RemoteLog log, NodeQueries nodeQueries) {
      return new Verdict.Never(
          log.detail()
              + lastError(broker, STORAGE_ERRORS, nodeQueries)
              + ". Check the object store, and undo the last edit of its properties. If the"
              + " objects are lost, switch tiering off for the topic: "
              + TieredStorage.GUIDE);
    }
  }
}
