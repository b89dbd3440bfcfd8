package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Says what the deletion of a connector leaves behind, and removes its secrets. */
public record ConnectorRemoval(Workers workers, String name) {
  private static final int READ_FILE_MILLIS = 10_000;

  /**
   * Returns what stays, one line each.
   *
   * @param stored all connectors of the cluster, with this one
   */
  public List<String> leftovers(Map<String, ConnectorState> stored, Inventory inventory) {
    ConnectorState state = Objects.requireNonNull(stored.get(name));
    ConnectorUsage usage = ConnectorUsage.of(Map.of(name, state), inventory).get(0);
    List<String> lines = new ArrayList<>();
    String place =
        switch (state.type()) {
          case "sink" -> "the consumer group " + usage.groupName();
          case "source" -> "Connect's topic of offsets";
          default -> "Kafka";
        };
    lines.add(
        "its offsets, in "
            + place
            + "; a new connector of this name continues there, unless it is restarted with --reset-offsets");
    lines.add("the topics that it has read or written, with their messages");
    if (UnlistedConnectors.hasAccount(name, state)) {
      lines.add(
          "its account "
              + WantedConnector.account(name)
              + " with its ACLs, until an install without the connector's lines");
    }
    lines.add(
        usage
            .slot()
            .map(slot -> describe(slot, sharers(usage, stored, inventory)))
            .orElse("whatever it has created in other systems"));
    return lines;
  }

  /** A listed connector that is not installed yet counts, too: it is to continue in that slot. */
  private List<String> sharers(
      ConnectorUsage usage, Map<String, ConnectorState> stored, Inventory inventory) {
    return Stream.concat(
            ConnectorUsage.of(stored, inventory).stream(),
            ConnectorUsage.listed(inventory).stream())
        .filter(other -> !other.name().equals(name))
        .filter(other -> ConnectorOverlap.between(usage, other).isPresent())
        .map(ConnectorUsage::name)
        .distinct()
        .toList();
  }

  private static String describe(ConnectorUsage.Slot slot, List<String> sharers) {
    return "its publication and its replication slot in PostgreSQL on "
        + shown(slot.host(), "its host")
        + (sharers.isEmpty()
            ? ", which keeps its log until the disk is full; run there: SELECT pg_drop_replication_slot('"
                + shown(slot.name(), "NAME")
                + "')"
            : "; keep both, because the slot is also that of " + Format.shortList(sharers));
  }

  private static String shown(String value, String instead) {
    return value.isEmpty() || value.startsWith("${") ? instead : value;
  }

  /**
   * Returns the phase that deletes its secrets on the workers that have them.
   *
   * @throws IOException if a worker's host does not answer
   */
  public Phase secrets(NodeQueries nodeQueries) throws IOException {
    Map<String, List<Resource>> files = new LinkedHashMap<>();
    // Others may have made the connector, with a name that is none of a file.
    boolean mayHaveFile = ConnectorValidation.NAME.matcher(name).matches();
    for (Worker worker : mayHaveFile ? workers.reachable() : List.<Worker>of()) {
      String path = SecretsFile.path(name);
      QueryResult<Answer.Text> content =
          nodeQueries.ask(worker.name(), new NodeQuery.ConfigurationText(path, READ_FILE_MILLIS));
      if (content.isAnswered()) {
        // With any other content, a copy would be kept.
        files.put(worker.name(), List.of(new File.Reverted(path, content.answer().text())));
      } else if (!content.isFailed()) {
        throw new IOException(worker.name() + ": " + content.why());
      }
    }
    return new Phase(Worker.NAME, "Remove", files);
  }
}
