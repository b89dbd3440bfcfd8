package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.files.FileModes;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The owner, group and mode that a path had before a take-over. */
public record FormerOwner(int uid, int gid, int mode) {
  public static FormerOwner of(PathStatus status) {
    return new FormerOwner(status.uid(), status.gid(), status.mode());
  }

  static FormerOwner read(RecordValues values, String name) throws IOException {
    String text = values.get(name);
    if (!text.matches("[0-9]{1,9} [0-9]{1,9} [0-7]{1,4}")) {
      throw values.damaged(name + " is not an owner");
    }
    return parse(text);
  }

  public static FormerOwner parse(String text) {
    String[] words = text.split(" ", -1);
    return new FormerOwner(
        Integer.parseInt(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2], 8));
  }

  /** Reads the owners of several paths. */
  static Map<String, FormerOwner> readAll(RecordValues values, String name) throws IOException {
    Map<String, FormerOwner> owners = new TreeMap<>();
    for (String path : values.map(name).keySet()) {
      owners.put(path, read(values, name + "." + path));
    }
    return owners;
  }

  /** Gives the path these attributes again, if it still exists. */
  public void restore(Node node, String path) throws IOException {
    PathStatus now = node.stat(path);
    if (now != null && !now.isLink() && !of(now).equals(this)) {
      node.chown(path, uid, gid);
      // Node.chmod refuses the setgid bit below directories that others can write.
      CheckedCommand.run(node, List.of("chmod", "0" + FileModes.text(mode), "--", path));
    }
  }

  /** Checks whether other users could not enter the directory. */
  boolean isClosed() {
    return (mode & 0001) == 0;
  }

  /** Checks whether a user can pass through the directory; null is one that does not exist yet. */
  public boolean admits(@Nullable Account user) {
    return !isClosed()
        || (user != null && (uid == user.uid() || (gid == user.gid() && (mode & 0010) != 0)));
  }

  @Override
  public String toString() {
    return uid + " " + gid + " " + Integer.toOctalString(mode);
  }
}
