package io.groundwork.agent.resource;

import io.groundwork.agent.node.ClosedDirectory;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.takeover.DataEntries;
import io.groundwork.agent.resource.takeover.FormerNames;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.resource.takeover.TakeoverRecord;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries that more users could read after a take-over than before it. A take-over opens
 * the closed directories above the data and the service's directory in /etc to all users, and the
 * directories for data and logs to the service's user. Closing an entry protects all below it, so
 * only the way to the data is searched further.
 */
final class ExposureSearch {
  private final NodeView node;
  private final Takeover takeover;
  private final TakeoverRecord record;
  private final @Nullable Account user;

  /** The directories that are opened to all users, as they were before. */
  private final Map<String, FormerOwner> opened = new TreeMap<>();

  /** The paths whose modes Groundwork sets, for this service or for another one. */
  private final List<String> managed = new ArrayList<>();

  private final Map<String, FormerOwner> found = new TreeMap<>();

  private ExposureSearch(NodeView node, Takeover takeover, TakeoverRecord record)
      throws IOException {
    this.node = node;
    this.takeover = takeover;
    this.record = record;
    this.user = node.user(takeover.user());
  }

  /**
   * Returns the entries by path, each with the group and mode that protect it.
   *
   * @throws IOException if that would lock out a user who can read the entry now
   */
  static Map<String, FormerOwner> find(NodeView node, Takeover takeover, TakeoverRecord record)
      throws IOException {
    ExposureSearch search = new ExposureSearch(node, takeover, record);
    search.run();
    return search.found;
  }

  private void run() throws IOException {
    managed.addAll(takeover.files());
    managed.addAll(takeover.directories());
    managed.addAll(takeover.target().directories());
    managed.add(takeover.log());
    for (TakeoverRecord other : TakeoverRecord.all(node)) {
      other.data().places().forEach(place -> managed.add(place.wanted()));
    }
    opened.putAll(record.data().parents().closedTo(user));
    FormerNames names = record.names().withDirectories(node, takeover.directories());
    for (String directory : takeover.directories()) {
      FormerOwner former = names.directories().get(directory);
      if (former != null && directory.startsWith("/etc/")) {
        opened.put(directory, former);
      } else if (former != null) {
        searchForService(directory, DataEntries.children(node, directory));
      }
    }
    for (DataPlace place : record.data().places()) {
      searchForService(place.former(), record.data().entries(node, place).others());
    }
    for (String directory : opened.keySet()) {
      if (opened.keySet().stream().noneMatch(outer -> directory.startsWith(outer + "/"))) {
        searchForAll(directory, null);
      }
    }
  }

  /**
   * @param outer who could pass through the opened directories above; null if all could
   */
  private void searchForAll(String directory, @Nullable ClosedDirectory outer) throws IOException {
    FormerOwner former = opened.get(directory);
    ClosedDirectory own =
        former == null ? null : ClosedDirectory.of(former.uid(), former.gid(), former.mode());
    ClosedDirectory closed = own == null ? outer : own.below(outer);
    for (String path : DataEntries.children(node, directory)) {
      if (opened.containsKey(path) || leadsToData(path)) {
        searchForAll(path, closed);
        continue;
      }
      PathStatus status = candidate(path);
      if (closed != null && status != null) {
        requireOwnerKeepsAccess(path, status, closed);
        add(path, status, FormerOwner.of(closed.protect(status)));
      }
    }
  }

  private boolean leadsToData(String path) {
    List<String> data = takeover.target().directories();
    return !data.contains(path) && data.stream().anyMatch(each -> each.startsWith(path + "/"));
  }

  /** The directory's owner may be the user of another former process, which needs the entry. */
  private void requireOwnerKeepsAccess(String path, PathStatus status, ClosedDirectory closed)
      throws IOException {
    if (closed.uid() == 0 || closed.uid() == status.uid() || (status.mode() & 0005) == 0) {
      return;
    }
    Account owner = node.user(closed.uid());
    if (owner != null && !(closed.admitsGroup() && owner.gid() == closed.gid())) {
      throw new IOException(
          path
              + " is protected only by a directory that the take-over opens, and closing it would"
              + " lock out the user "
              + owner.name()
              + "; give it to that user (chown "
              + owner.name()
              + " "
              + path
              + "), or close it yourself (chmod o= "
              + path
              + ")");
    }
  }

  /** The service's user may read the cluster's text logs. */
  private void searchForService(String directory, List<String> entries) throws IOException {
    if (isOpenToService(directory)) {
      return;
    }
    for (String path : entries) {
      PathStatus status = DataEntries.isLog(path) ? null : candidate(path);
      if (status != null) {
        int lost = user != null && status.gid() == user.gid() ? 0077 : 0007;
        add(path, status, new FormerOwner(status.uid(), status.gid(), status.mode() & ~lost));
      }
    }
  }

  private boolean isOpenToService(String directory) throws IOException {
    for (String path = directory;
        !path.isEmpty();
        path = path.substring(0, path.lastIndexOf('/'))) {
      PathStatus status = node.stat(path);
      if (status != null && !FormerOwner.of(status).admits(user)) {
        return false;
      }
    }
    return true;
  }

  /** Returns an entry as it was before the take-over; null if its mode is not to be changed. */
  private @Nullable PathStatus candidate(String path) throws IOException {
    PathStatus now = node.stat(path);
    if (now == null
        || !(now.isFile() || now.isDirectory())
        || managed.contains(path)
        || path.endsWith(FormerNames.ASIDE)) {
      return null;
    }
    FormerOwner former = record.closed().owners().get(path);
    return former == null || former.uid() != now.uid()
        ? now
        : new PathStatus(
            now.kind(), former.mode(), now.uid(), former.gid(), now.size(), now.mtimeMillis());
  }

  private void add(String path, PathStatus status, FormerOwner closed) {
    if (!closed.equals(FormerOwner.of(status))) {
      found.put(path, closed);
    }
  }
}
