package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks whether data that was moved by hand has arrived completely. Reads no file's content. */
final class DirectoryCopies {
  private DirectoryCopies() {}

  static Answer answer(NodeQuery.Uncopied query, NodeView view) {
    Map<String, String> uncopied = new TreeMap<>();
    try {
      for (String name : list(view, query.from())) {
        for (String file : list(view, query.from() + "/" + name)) {
          if (!isCopied(view, query, "/" + name + "/" + file)) {
            uncopied.put(name, file);
            break;
          }
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      return new Answer.Failure(
          query.from() + " cannot be compared: " + ResourceErrors.describe(e), false);
    }
    return new HostAnswer.Uncopied(uncopied);
  }

  private static List<String> list(NodeView view, String directory) throws IOException {
    try {
      return view.list(directory);
    } catch (NoSuchFileException | NotDirectoryException e) {
      return List.of();
    }
  }

  /** Compares times in seconds, because tar and some file systems keep no more. */
  private static boolean isCopied(NodeView view, NodeQuery.Uncopied query, String file)
      throws IOException {
    PathStatus original = view.stat(query.from() + file);
    if (original == null || !original.isFile()) {
      return true;
    }
    for (String directory : query.to()) {
      PathStatus copy = view.stat(directory + file);
      if (copy != null
          && copy.size() == original.size()
          && copy.mtimeMillis() / 1000 >= original.mtimeMillis() / 1000) {
        return true;
      }
    }
    return false;
  }
}
