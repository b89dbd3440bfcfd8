package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.TreeFile;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the replicas that a broker has given up but not deleted yet. It renames their
 * directories, and deletes them a minute later.
 */
final class DeletedReplicaSizes {
  private static final String RENAMED = "-delete";

  /** Indexes are left out, because they are sparse files. */
  private static final String SEGMENT = ".log";

  private DeletedReplicaSizes() {}

  static Answer answer(NodeQuery.DeletedReplicas query, NodeView view) {
    Map<String, Long> sizes = new TreeMap<>();
    for (String directory : query.directories()) {
      try {
        long bytes = 0;
        for (String name : view.list(directory)) {
          bytes += name.endsWith(RENAMED) ? segmentBytes(view, directory + "/" + name) : 0;
        }
        sizes.put(directory, bytes);
      } catch (IOException | DirectoryIteratorException e) {
        return new Answer.Failure(
            directory + " cannot be read: " + ResourceErrors.describe(e), false);
      }
    }
    return new Answer.Sizes(sizes);
  }

  private static long segmentBytes(NodeView view, String replica) throws IOException {
    try {
      return view.files(replica).stream()
          .filter(file -> file.name().endsWith(SEGMENT))
          .mapToLong(TreeFile::size)
          .sum();
    } catch (NoSuchFileException e) {
      return 0; // the broker has just deleted it
    }
  }
}
