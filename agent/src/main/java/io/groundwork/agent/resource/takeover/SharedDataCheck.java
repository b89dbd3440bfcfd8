package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a data directory that others use, too. The take-over gives it to the service's user with
 * the mode 0750, which would cut them off from their files.
 *
 * @param user the service's; null if it does not exist yet
 * @param process whose data these are
 * @param all the former processes on the node
 */
public record SharedDataCheck(
    NodeView node,
    FormerData data,
    @Nullable Account user,
    FormerProcess process,
    List<FormerProcess> all) {
  /** The search goes level by level, so that a large backup cannot hide what is near the top. */
  private static final int MOST_ENTRIES = 20_000;

  public void require(DataPlace place) throws IOException {
    for (FormerProcess other : all) {
      for (FormerProcess.Data theirs : other.data()) {
        if (other.kind() != process.kind()
            && FormerData.isWithin(theirs.realPath(), place.former())) {
          throw refusal(place, theirs.realPath() + ", the data of process " + other.pid());
        }
      }
    }
    FormerOwner owner = data.owner(place);
    if (user != null && owner.uid() == user.uid() && owner.isClosed() && !place.moves()) {
      return;
    }
    Deque<String> paths = new ArrayDeque<>(data.entries(node, place).others());
    if (paths.contains(place.former() + "/.ssh") && (user == null || owner.uid() != user.uid())) {
      throw refusal(place, place.former() + "/.ssh, which a login needs");
    }
    for (int seen = 0; seen < MOST_ENTRIES && !paths.isEmpty(); seen++) {
      String path = paths.remove();
      PathStatus status = node.stat(path);
      if (status != null && !status.isLink() && isOfAnother(status.uid(), owner)) {
        throw refusal(place, path + " of " + DataOwner.name(node, status.uid()));
      }
      paths.addAll(DataEntries.children(node, path));
    }
  }

  private boolean isOfAnother(int uid, FormerOwner directory) {
    return uid != 0
        && uid != data.uid()
        && uid != directory.uid()
        && (user == null || uid != user.uid());
  }

  private static IOException refusal(DataPlace place, String entry) {
    return new IOException(
        "the data directory "
            + place.former()
            + " also holds "
            + entry
            + ", and only the service's user could enter it afterwards; move that elsewhere, or"
            + " restart the member with its data in a directory of its own and run adopt again");
  }
}
