package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what a connector does after its offsets have been deleted. */
public record OffsetReset(String name, ConnectorState state, Inventory inventory) {
  public static final String START = "consumer.override.auto.offset.reset";
  private static final String WORKERS_START = "consumer.auto.offset.reset";

  public boolean isSink() {
    return state.type().equals("sink");
  }

  /** Returns the setting with which a sink would not begin at the oldest message. */
  public Optional<String> otherStart() {
    Stream<String> ofWorkers =
        inventory.with(Worker.NAME).stream()
            .flatMap(
                host -> Stream.ofNullable(Worker.settings(host).properties().get(WORKERS_START)));
    String own = state.settings().get(START);
    return (own == null ? ofWorkers : Stream.of(own))
        .filter(value -> isSink() && !value.strip().equalsIgnoreCase("earliest"))
        .findFirst()
        .map(value -> (own == null ? "the workers' " + WORKERS_START : START) + " is " + value);
  }

  /**
   * Returns the state that it gets afterwards. A stopped connector gets that of the inventory,
   * because an interrupted reset may have stopped it.
   */
  public Target target() {
    Optional<Target> listed =
        Optional.ofNullable(WantedConnector.settings(inventory).get(name))
            .map(each -> each.state());
    return switch (state.connector().state()) {
      case RUNNING -> Target.RUNNING;
      case PAUSED -> Target.PAUSED;
      case STOPPED -> listed.orElse(Target.STOPPED);
      case FAILED, UNASSIGNED, RESTARTING -> listed.orElse(Target.RUNNING);
    };
  }

  /**
   * Returns the sentences of the question. A source's offsets are not shown: they may hold URLs.
   */
  public List<String> consequences(ConnectAnswer.Offsets offsets) {
    return List.of(
        isSink() ? ofSink(offsets) : ofSource(),
        "The offsets cannot be brought back.",
        "Afterwards, the connector is " + target().state().word() + ".");
  }

  private String ofSource() {
    return "The source "
        + name
        + " starts over like a new connector, and writes all that its source still has to its topics a second time."
        + " If its settings let it begin at the end, it skips what it has not read yet.";
  }

  private String ofSink(ConnectAnswer.Offsets offsets) {
    List<String> topics =
        offsets.all().stream()
            .map(each -> each.partition().getOrDefault("kafka_topic", "?"))
            .distinct()
            .sorted()
            .toList();
    long read =
        offsets.all().stream()
            .mapToLong(each -> Long.parseLong(each.offset().getOrDefault("kafka_offset", "0")))
            .sum();
    return "The sink %s loses its consumer group %s, and delivers all that its topics still have a second time%s."
        .formatted(
            name,
            ConnectorUsage.of(Map.of(name, state), inventory).getFirst().groupName(),
            topics.isEmpty() ? "" : ": up to " + read + " messages of " + Format.shortList(topics));
  }
}
