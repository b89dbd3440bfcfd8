package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the topic ids that brokers from 2.8 on keep beside each partition. */
final class StoredTopicIds {
  /** Directories of replicas that are deleted or copied end in a word. */
  private static final Pattern PARTITION = Pattern.compile("(.+)-[0-9]+");

  private static final Pattern ID = Pattern.compile("topic_id: *(\\S+)");
  private static final int MOST = 1024;

  private StoredTopicIds() {}

  static Answer answer(NodeQuery.TopicIds query, NodeView view) {
    Map<String, Set<String>> ids = new TreeMap<>();
    for (String directory : query.directories()) {
      try {
        if (view.stat(directory) != null) {
          for (String name : view.list(directory)) {
            add(directory, name, view, ids);
          }
        }
      } catch (IOException e) {
        return new Answer.Failure(
            directory + " cannot be read: " + ResourceErrors.describe(e), false);
      }
    }
    Map<String, String> texts = new TreeMap<>();
    ids.forEach((topic, all) -> texts.put(topic, String.join(" ", all)));
    return new HostAnswer.TopicIds(texts);
  }

  private static void add(
      String directory, String name, NodeView view, Map<String, Set<String>> ids)
      throws IOException {
    Matcher partition = PARTITION.matcher(name);
    if (!partition.matches()) {
      return;
    }
    byte[] file;
    try {
      file = view.read(directory + "/" + name + "/partition.metadata", MOST);
    } catch (NoSuchFileException | NotDirectoryException e) {
      return; // The broker has not written it yet, or has just deleted the replica.
    }
    Matcher id = ID.matcher(new String(file, StandardCharsets.UTF_8));
    if (id.find()) {
      ids.computeIfAbsent(partition.group(1), topic -> new TreeSet<>()).add(id.group(1));
    }
  }
}
