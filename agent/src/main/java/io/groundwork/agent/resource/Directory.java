package io.groundwork.agent.resource;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.FoundRecord.State;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.FileModes;
import io.groundwork.agent.resource.files.Ownership;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.resource.takeover.DataOwner;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A directory with its owner and mode. Missing parents are created as root with mode 0755.
 *
 * @param path absolute
 * @param owner user name or uid
 * @param group group name or gid
 * @param mode octal, for example 0750; null keeps that of an existing directory, and gives a new
 *     one 0755
 * @param data whether it contains data. The owner of an existing data directory that is not empty
 *     is never changed; a different owner is an error. One that the node has recorded is never
 *     created again.
 */
public record Directory(
    String path, String owner, String group, @Nullable String mode, boolean data)
    implements Resource {
  private static final String MOUNTS = "/proc/self/mounts";
  private static final int MOST = 4 << 20;

  @Override
  public String id() {
    return "directory " + path;
  }

  /**
   * Deletes caches and Groundwork's own directories with their content, and data and logs if the
   * user has named them. The records of starts go only with the data: they alone tell which release
   * was started last, and an older one must not be started on existing data.
   */
  @Override
  public List<Resource> revert(RevertContext context) {
    boolean started = path.startsWith(RecordStore.STARTED + "/");
    boolean withData = data || started || path.startsWith("/var/log/");
    boolean own = path.startsWith("/var/cache/") || path.startsWith(RecordStore.FOLDER + "/");
    return List.of(new Reverted(path, withData ? context.deletesData() : own));
  }

  @Override
  public String records() {
    return path.startsWith(RecordStore.STARTED + "/") ? "started" : "";
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofPaths(List.of(path), List.of());
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return data && !context.deletesData();
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    PathStatus seen = node.stat(path);
    if (seen == null) {
      return Drift.of("present", "", "directory");
    }
    if (!seen.isDirectory()) {
      throw new IOException(ResourceErrors.describeConflict(node, path, seen, "a directory"));
    }
    refuseForeignData(node, seen);
    return new Drift.Collector()
        .compare("owner", Ownership.ownerOf(node, seen, owner), owner)
        .compare("group", Ownership.groupOf(node, seen, group), group)
        .compare("mode", FileModes.text(seen.mode()), FileModes.text(wantedMode(seen)))
        .drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (data) {
      DataRecord.read(node).requireInPlace(node, path);
    }
    Ownership wanted = Ownership.of(node, owner, group);
    PathStatus seen = node.stat(path);
    FoundRecord.beforeChange(
        node, path, seen, new FormerOwner(wanted.uid(), wanted.gid(), wantedMode(seen)));
    if (seen == null) {
      ParentDirectories.make(node, path);
      node.makeDirectory(path, wanted.uid(), wanted.gid(), wantedMode(seen));
      return;
    }
    refuseForeignData(node, seen);
    // Set the owner first, since changing it clears the setgid bit.
    if (seen.uid() != wanted.uid() || seen.gid() != wanted.gid()) {
      node.chown(path, wanted.uid(), wanted.gid());
    }
    node.chmod(path, wantedMode(seen));
  }

  private int wantedMode(@Nullable PathStatus seen) throws IOException {
    if (mode != null) {
      return FileModes.parse(mode);
    }
    return seen == null ? 0755 : seen.mode();
  }

  /**
   * Fails if data belongs to another user. Groundwork never changes its owner: the operator must
   * decide.
   */
  private void refuseForeignData(NodeView node, PathStatus seen) throws IOException {
    if (data && Ownership.isNumber(owner)) {
      refuseOtherUid(node, seen);
      return;
    }
    Account wanted = node.user(owner);
    boolean foreign = wanted == null ? seen.uid() == 0 : wanted.uid() != seen.uid();
    if (!data || !foreign || DataOwner.isEmpty(node, path)) {
      return;
    }
    String now = "the data in " + path + " belongs to " + DataOwner.name(node, seen.uid());
    throw new IOException(
        wanted == null
            ? now
                + ", but a service never runs as root; change the owner to another uid, and"
                + " Groundwork creates user "
                + owner
                + " with that uid"
            : now
                + ", but user "
                + owner
                + " has uid "
                + wanted.uid()
                + "; Groundwork never changes the owner of data: manually change the user's uid to "
                + seen.uid()
                + ", or the owner of the data to the user");
  }

  private void refuseOtherUid(NodeView node, PathStatus seen) throws IOException {
    if (!owner.equals(Integer.toString(seen.uid())) && !DataOwner.isEmpty(node, path)) {
      throw new IOException(
          "the data in "
              + path
              + " belongs to "
              + DataOwner.name(node, seen.uid())
              + ", but owner is set to "
              + owner
              + "; Groundwork never changes the owner of data: set owner to "
              + seen.uid()
              + ", or manually change the owner of the data to "
              + owner);
    }
  }

  static boolean isMount(NodeView node, String path) throws IOException {
    String table = node.textIfPresent(MOUNTS, MOST);
    String written = path.replace("\\", "\\134").replace(" ", "\\040");
    return table.lines().anyMatch(line -> line.contains(" " + written + " "));
  }

  /**
   * Removes a directory that Groundwork created. A directory with content is removed only if {@code
   * content} allows it. A mount point is kept, as is a directory that an install has found; only
   * the content is removed.
   *
   * @param path absolute
   * @param content whether to delete all content, too: for caches, and for data that the user named
   */
  public record Reverted(String path, boolean content) implements Resource {

    @Override
    public String id() {
      return "no directory " + path;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      PathStatus seen = node.stat(path);
      if (seen == null || !seen.isDirectory()) {
        return Drift.NONE;
      }
      if (stays(node)) {

        return content && !inside(node).isEmpty()
            ? Drift.described("content", "all files in it; the directory remains", "")
            : Drift.NONE;
      }
      if (node.list(path).isEmpty()) {
        return Drift.of("present", "empty", "");
      }
      return content
          ? Drift.of(new Difference("present", "with all files in it", "").comparedBy("files"))
          : Drift.NONE;
    }

    private boolean stays(NodeView node) throws IOException {
      State found = FoundRecord.read(node).state(path);
      return found == State.KEPT || found == State.CHANGED || isMount(node, path);
    }

    /** Omits lost+found, and mount points, where a removal would empty another file system. */
    private List<String> inside(NodeView node) throws IOException {
      List<String> names = new ArrayList<>();
      for (String name : node.list(path)) {
        if (!name.equals("lost+found") && !isMount(node, path + "/" + name)) {
          names.add(name);
        }
      }
      return names;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      RecordedData.forget(node, path);
      if (stays(node)) {
        for (String name : inside(node)) {
          TreeRemoval.removeTree(node, path + "/" + name);
        }
      } else if (node.list(path).isEmpty()) {
        TreeRemoval.removeEmpty(node, path);
      } else if (content) {
        TreeRemoval.removeTree(node, path);
      }
      if (FoundRecord.read(node).state(path) == State.OWN && node.stat(path) == null) {
        FoundRecord.put(node, Map.of(path, State.UNKNOWN));
      }
    }
  }
}
