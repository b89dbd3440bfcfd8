package io.groundwork.agent.data;

import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.util.List;

/**
 * The answer to a request for facts about data directories.
 *
 * @param content the text of the record, or of a directory's state
 * @param outdated with the record: the files of its {@link DataGuard} that must be written again
 */
public record DataEvidence(String content, List<String> outdated) {
  /** Requests the record. */
  public static final String RECORD = "data record";

  private static final String DIRECTORY = "data directory ";

  /** Returns the request for the state of a directory. */
  public static String directory(String path) {
    return DIRECTORY + path;
  }

  public static boolean isRequest(String evidence) {
    return evidence.equals(RECORD) || evidence.startsWith(DIRECTORY);
  }

  /** Answers a request on the node. */
  public static DataEvidence answer(String request, NodeView node) throws IOException {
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
