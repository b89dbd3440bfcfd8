package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists directories. */
final class DirectoryListing {

  private DirectoryListing() {}

  /** Returns the names in each directory. Fails if an existing directory cannot be read. */
  static Answer of(List<String> directories, NodeView view) {
    Map<String, List<String>> names = new TreeMap<>();
    for (String directory : directories) {
      try {
        names.put(directory, view.list(directory));
      } catch (NoSuchFileException | NotDirectoryException e) {
        // left out of the answer
      } catch (IOException | DirectoryIteratorException e) {
        String why = ResourceErrors.describe(e);
        return new Answer.Failure(directory + " cannot be read: " + why, false);
      }
    }
    return new HostAnswer.Listings(names);
  }
}
