package io.groundwork.agent.data;

import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.util.List;

/**
 * The answer to a request for facts about data directories.
 *
 * @param content the text of the record, or of a directory's state, or the incomplete or outdated
 *     replicas
 * @param entries with the record: the files of its {@link DataGuard} that must be written again;
 *     with replicas: the unlisted ones
 */
public record DataEvidence(String content, List<String> entries) {
  /** Requests the record. */
  public static final String RECORD = "data record";

  private static final String DIRECTORY = "data directory ";
  private static final String REPLICAS = "stored replicas ";
  private static final String OUTDATED = "outdated replicas ";

  /** Returns the request for the {@link StoredReplicas} of a log directory. */
  public static String replicas(String path) {
    return REPLICAS + path;
  }

  /** Returns the request for its replicas that are shorter than {@link OffsetsAtStop} says. */
  public static String outdated(String path) {
    return OUTDATED + path;
  }

  /** Returns the request for the state of a directory. */
  public static String directory(String path) {
    return DIRECTORY + path;
  }

  public static boolean isRequest(String evidence) {
    return evidence.equals(RECORD)
        || evidence.startsWith(DIRECTORY)
        || evidence.startsWith(REPLICAS)
        || evidence.startsWith(OUTDATED);
  }

  /** Answers a request on the node. */
  public static DataEvidence answer(String request, NodeView node) throws IOException {
    if (request.startsWith(REPLICAS)) {
      StoredReplicas stored = StoredReplicas.read(request.substring(REPLICAS.length()), node);
      return new DataEvidence(String.join("\n", stored.incomplete()), stored.unlisted());
    }
    if (request.startsWith(OUTDATED)) {
      List<String> names =
          OffsetsAtStop.OF_BROKER.outdated(request.substring(OUTDATED.length()), node);
      return new DataEvidence(String.join("\n", names), List.of());
    }
    if (!request.equals(RECORD)) {
      String path = request.substring(DIRECTORY.length());
      return new DataEvidence(node.directoryState(path).text(), List.of());
    }
    String text = DataRecord.text(node);
    DataRecord record;
    try {
      record = DataRecord.parse(text);
    } catch (IOException e) {
      // The controller parses the same text, and reports why it cannot be read.
      return new DataEvidence(text, List.of());
    }
    return new DataEvidence(text, List.copyOf(new DataGuard(record).outdated(node).keySet()));
  }
}
