package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.GroupAccount;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.AccountTools;
import io.groundwork.agent.resource.takeover.DataOwner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A system user without login. If data exists already, the user gets the uid that owns it.
 *
 * @param group the primary group
 * @param home absolute; not created
 * @param data directories; the uid is the owner of the first one that exists and is not empty
 */
public record User(String name, String group, String home, List<String> data) implements Resource {

  @Override
  public String id() {
    return "user " + name;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(name, home, context.ownedBy(name)));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Account seen = node.user(name);
    Integer uid = DataOwner.of(node, data);
    if (seen == null) {
      refuseTaken(node, uid);
      return Drift.of("present", "", uid == null ? "user" : "user with uid " + uid);
    }
    if (uid != null && uid != seen.uid()) {
      throw new IOException(
          "user "
              + name
              + " has uid "
              + seen.uid()
              + ", but the data in "
              + String.join(", ", data)
              + " belongs to "
              + DataOwner.name(node, uid)
              + "; Groundwork never changes the owner of data: correct one of the two manually");
    }
    GroupAccount primary = node.group(seen.gid());
    return new Drift.Collector()
        .compare("group", primary == null ? "gid " + seen.gid() : primary.name(), group)
        .drift();
  }

  private void refuseTaken(NodeView node, @Nullable Integer uid) throws IOException {
    Account holder = uid == null ? null : node.user(uid.intValue());
    if (holder != null) {
      throw new IOException(
          "the data in "
              + String.join(", ", data)
              + " belongs to uid "
              + uid
              + ", which is user "
              + holder.name()
              + "; "
              + name
              + " cannot have the same uid: change the owner of the data to an unused uid, or"
              + " remove user "
              + holder.name());
    }
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    Account seen = node.user(name);
    if (seen != null) {
      AccountTools.run(node, regrouping(node, seen));
      return;
    }
    Integer uid = DataOwner.of(node, data);
    refuseTaken(node, uid);
    create(node, uid);
  }

  void create(Node node, @Nullable Integer uid) throws IOException {
    List<String> argv = new ArrayList<>(List.of("useradd", "-r", "-M", "-g", group, "-d", home));
    argv.addAll(List.of("-s", AccountTools.noLogin(node)));
    if (uid != null) {
      argv.addAll(List.of("-u", uid.toString()));
    }
    argv.add(name);
    AccountTools.run(node, argv);
  }

  /** Returns the command that changes the primary group. The user stays a member of the former. */
  private List<String> regrouping(NodeView node, Account seen) throws IOException {
    GroupAccount former = node.group(seen.gid());
    return former == null
        ? List.of("usermod", "-g", group, name)
        : List.of("usermod", "-g", group, "-a", "-G", former.name(), name);
  }

  /**
   * Removes the user of a service and its group. The user is recognized by the exact properties
   * that Groundwork sets: no comment, this home, no login. It is kept while it still owns any of
   * the given paths, since a new user could get the same uid and with it their data.
   *
   * @param name name of the user and its group
   * @param home absolute, as Groundwork has set it
   * @param owned paths that the user may still own
   */
  public record Reverted(String name, String home, List<String> owned) implements Resource {
    private static final String PASSWD = "/etc/passwd";
    private static final int MOST = 4 << 20;

    public Reverted {
      owned = List.copyOf(owned);
    }

    @Override
    public String id() {
      return "no user " + name;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      Account seen = node.user(name);
      if (seen == null || !isOurs(node) || owns(node, seen)) {
        return Drift.NONE;
      }
      return Drift.of("present", "uid " + seen.uid() + ", owns no files", "");
    }

    private boolean isOurs(NodeView node) throws IOException {
      String begins = name + ":";
      String ends = "::" + home + ":" + AccountTools.noLogin(node);
      return node.text(PASSWD, MOST)
          .lines()
          .filter(line -> line.startsWith(begins))
          .anyMatch(line -> line.endsWith(ends));
    }

    private boolean owns(NodeView node, Account seen) throws IOException {
      for (String path : owned) {
        PathStatus there = node.stat(path);
        if (there != null && there.uid() == seen.uid()) {
          return true;
        }
      }
      return false;
    }

    /** Depending on the system's settings, userdel also removes the group. */
    @Override
    public void apply(Node node, Drift drift) throws IOException {
      AccountTools.run(node, List.of("userdel", name));
      if (node.group(name) != null) {
        AccountTools.run(node, List.of("groupdel", name));
      }
    }
  }
}
