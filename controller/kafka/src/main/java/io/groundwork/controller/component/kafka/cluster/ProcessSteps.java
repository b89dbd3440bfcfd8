package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.controller.component.ClosedProcess;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Tells from its threads and its log what a broker or controller does while its ports are closed.
 * The threads do not depend on log levels, and Kafka 4 logs nothing of its shutdown.
 */
public final class ProcessSteps {
  /** The server's own messages, and those for each log and segment that it loads. */
  public static final List<String> LOGGED =
      List.of(
          "[BrokerServer id=",
          "[ControllerServer id=",
          "[KafkaServer id=",
          "[ZooKeeperClient Kafka server] Waiting until connected",
          "[ZooKeeperClient Kafka server] Connected",
          "Completed load of ",
          "Recovering unflushed segment");

  private static final String SHUTDOWN_THREAD = "kafka-shutdown-";

  private static final Pattern SERVER_STEP = Pattern.compile("Server id=|ZooKeeperClient");
  private static final Pattern WAITS =
      Pattern.compile(
          "] Waiting (?:until connected|for (?:the )?(?:controller|broker metadata publishers|broker to be unfenced))");

  private static final Pattern PAST_START =
      Pattern.compile(
          "] (?:started|shutting down|shut down completed|Transition from \\w+ to (?!STARTING))");

  /** What a viewer must see of these entries to come to the same result. */
  public static final List<String> EXCERPTS = List.of(WAITS.pattern(), PAST_START.pattern());

  private ProcessSteps() {}

  /** Returns the seconds since its last step; empty while it works on its logs, or waits. */
  public static OptionalLong idleSeconds(ClosedProcess process) {
    Map<String, Long> threads = process.work().threads();
    // The logs load beside the server's own steps, so a wait can be older than their lines.
    String step =
        process.steps().stream()
            .map(Entry::message)
            .filter(SERVER_STEP.asPredicate())
            .findFirst()
            .orElse("");
    boolean waits =
        !threads.containsKey(SHUTDOWN_THREAD)
            && (WAITS.matcher(step).find()
                || (process.lacksOthers() && !PAST_START.matcher(step).find()));
    if (waits || process.work().worksOnLogs()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(process.secondsSince(SHUTDOWN_THREAD));
  }
}
