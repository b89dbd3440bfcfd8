package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The directories above a member's data that not every user may pass through. Those that would stop
 * the service's user get that right, but not the right to list them, so that the data can stay.
 *
 * @param owners what they were before the take-over, by path
 */
public record ClosedParents(Map<String, FormerOwner> owners) {
  private static final String KEY = "data.closed";
  private static final int PASS = 0001;

  static ClosedParents of(NodeView node, List<DataPlace> places) throws IOException {
    Map<String, FormerOwner> owners = new TreeMap<>();
    for (DataPlace place : places) {
      String path = place.wanted();
      for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
        String parent = path.substring(0, end);
        PathStatus status = node.stat(parent);
        boolean isData =
            places.stream().anyMatch(each -> FormerData.isWithin(parent, each.wanted()));
        if (status != null && status.isDirectory() && (status.mode() & PASS) == 0 && !isData) {
          owners.put(parent, FormerOwner.of(status));
        }
      }
    }
    return new ClosedParents(owners);
  }

  static ClosedParents read(RecordValues values) throws IOException {
    return new ClosedParents(FormerOwner.readAll(values, KEY));
  }

  void write(RecordValues values) {
    values.putMap(KEY, owners);
  }

  /** Returns those that a user cannot pass through; all, for one that does not exist yet. */
  public Map<String, FormerOwner> closedTo(@Nullable Account user) {
    Map<String, FormerOwner> closed = new TreeMap<>(owners);
    closed.values().removeIf(owner -> owner.admits(user));
    return closed;
  }

  void open(Node node, String user) throws IOException {
    for (Map.Entry<String, FormerOwner> each : closedTo(node.user(user)).entrySet()) {
      FormerOwner former = each.getValue();
      new FormerOwner(former.uid(), former.gid(), former.mode() | PASS)
          .restore(node, each.getKey());
    }
  }

  void restore(Node node) throws IOException {
    for (Map.Entry<String, FormerOwner> each : owners.entrySet()) {
      each.getValue().restore(node, each.getKey());
    }
  }
}
