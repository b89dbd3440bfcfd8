package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files and directories that a take-over has closed to other users, because only a directory
 * above them had protected them. {@link ExposureSearch} finds them.
 *
 * @param owners what they were before the take-over, by path
 */
public record ClosedEntries(Map<String, FormerOwner> owners) {
  static final ClosedEntries NONE = new ClosedEntries(Map.of());

  private static final String KEY = "closed";

  static ClosedEntries read(RecordValues values) throws IOException {
    return new ClosedEntries(FormerOwner.readAll(values, KEY));
  }

  void write(RecordValues values) {
    values.putMap(KEY, owners);
  }

  /** Returns these entries together with others that are about to be closed. */
  public ClosedEntries with(NodeView node, Set<String> paths) throws IOException {
    Map<String, FormerOwner> all = new TreeMap<>(owners);
    for (String path : paths) {
      PathStatus status = node.stat(path);
      if (status != null) {
        all.putIfAbsent(path, FormerOwner.of(status));
      }
    }
    return new ClosedEntries(all);
  }

  /** Gives the entries their former modes, unless they have got another owner since. */
  public void restore(Node node) throws IOException {
    for (Map.Entry<String, FormerOwner> each : owners.entrySet()) {
      PathStatus now = node.stat(each.getKey());
      if (now != null && now.uid() == each.getValue().uid()) {
        each.getValue().restore(node, each.getKey());
      }
    }
  }
}
