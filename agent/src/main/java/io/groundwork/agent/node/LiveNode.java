package io.groundwork.agent.node;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node.ArchiveFetcher;
import io.groundwork.agent.node.Node.Staging;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Reads and changes the machine that the agent runs on. Nothing is cached, since changes must be
 * based on the present state.
 */
public class LiveNode extends LiveView implements Node {
  private static final String NEW = ".groundwork-new";
  private static final Duration LABEL_LIMIT = Duration.ofSeconds(30);

  private final ProcessSignals signals;
  private final ArchiveFetcher fetcher;
  private final Function<NodeQuery<?>, Answer> queryHandler;

  /**
   * Creates a node for the whole machine.
   *
   * @param queryHandler executes queries that change a live system
   */
  public LiveNode(ArchiveFetcher fetcher, Function<NodeQuery<?>, Answer> queryHandler) {
    this(Path.of("/"), new SystemCommands(), ProcessSignals.SYSTEM, fetcher, queryHandler);
  }

  /** Creates a node whose paths are all below a directory. */
  public LiveNode(
      Path root,
      CommandRunner commands,
      ProcessSignals signals,
      ArchiveFetcher fetcher,
      Function<NodeQuery<?>, Answer> queryHandler) {
    super(root, commands, false);
    this.signals = signals;
    this.fetcher = fetcher;
    this.queryHandler = queryHandler;
  }

  @Override
  public Answer send(NodeQuery.ReadOnly<?> query) {
    return queryHandler.apply(query);
  }

  @Override
  public String change(NodeQuery<Answer.Text> query) throws IOException {
    return QueryResult.of(query, queryHandler.apply(query)).orThrow().text();
  }

  @Override
  public void write(String path, byte[] content, int uid, int gid, int mode) throws IOException {
    PathEntry pathEntry = PathEntry.of(path);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent());
        StagingDirectory staging = StagingDirectory.in(parent, "." + pathEntry.name() + NEW)) {
      staging.directory().create(staging.name(), content);
      keepLabel(parent, pathEntry.name(), staging.name());
      staging.directory().chown(staging.name(), uid, gid);
      staging.directory().chmod(staging.name(), mode);
      try {
        staging.directory().move(staging.name(), parent, pathEntry.name());
      } catch (FileSystemException e) {
        if (SystemError.of(e) != SystemError.BUSY) {
          throw e;
        }
        // A file that is itself a mount point, like /etc/hosts in a container, cannot be replaced,
        // only overwritten.
        parent.overwrite(pathEntry.name(), content);
        parent.chown(pathEntry.name(), uid, gid);
        parent.chmod(pathEntry.name(), mode);
      }
      parent.sync();
    }
  }

  @Override
  public InputStream open(String path) throws IOException {
    return Files.newInputStream(at(path), LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Gives a new file the SELinux label of the one that it replaces, in place of its directory's.
   */
  private void keepLabel(SafeDirectory parent, String name, String staged) throws IOException {
    if (!Files.exists(at("/sys/fs/selinux/enforce")) || !parent.isSafeByPath()) {
      return;
    }
    PosixFileAttributes replaced = parent.attributes(name);
    if (replaced == null || !replaced.isRegularFile()) {
      return;
    }
    String file = parent.path().resolve(staged).toString();
    CommandResult shown =
        run(LABEL_LIMIT, List.of("stat", "-c", "%C", parent.path().resolve(name).toString(), file));
    List<String> types =
        shown
            .output()
            .lines()
            .map(label -> label.replaceFirst("[^:]*:[^:]*:([^:]*).*", "$1"))
            .distinct()
            .toList();
    // stat fails for a file without a label.
    if (shown.ok() && types.size() == 2 && !types.get(0).equals("unlabeled_t")) {
      run(LABEL_LIMIT, List.of("chcon", "-t", types.get(0), file))
          .orThrow(name + " cannot keep its SELinux label");
    }
  }

  @Override
  public void makeDirectory(String path, int uid, int gid, int mode) throws IOException {
    PathEntry pathEntry = PathEntry.of(path);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent());
        StagingDirectory staging = StagingDirectory.in(parent, "." + pathEntry.name() + NEW)) {
      // Created by path, since Java cannot create a directory relative to an open one. If another
      // user replaces a parent directory in this moment, an empty directory owned by root is
      // created elsewhere, and the next steps fail without touching it.
      Files.createDirectory(
          staging.directory().path().resolve(staging.name()),
          PosixFilePermissions.asFileAttribute(OwnerIds.permissions(0700)));
      staging.directory().chown(staging.name(), uid, gid);
      staging.directory().chmod(staging.name(), mode);
      staging.directory().move(staging.name(), parent, pathEntry.name());
      parent.sync();
    }
  }

  @Override
  public void chown(String path, int uid, int gid) throws IOException {
    PathEntry pathEntry = PathEntry.of(path);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent())) {
      refuseLink(parent, pathEntry);
      parent.chown(pathEntry.name(), uid, gid);
    }
  }

  @Override
  public void chmod(String path, int mode) throws IOException {
    PathEntry pathEntry = PathEntry.of(path);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent())) {
      refuseLink(parent, pathEntry);
      parent.chmod(pathEntry.name(), mode);
    }
  }

  private static void refuseLink(SafeDirectory parent, PathEntry pathEntry) throws IOException {
    PosixFileAttributes attributes = parent.attributes(pathEntry.name());
    if (attributes != null && attributes.isSymbolicLink()) {
      throw new IOException(
          pathEntry + " is a link; the owner and mode of its target are not changed");
    }
  }

  @Override
  public void link(String path, String target) throws IOException {
    PathEntry pathEntry = PathEntry.of(path);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent());
        StagingDirectory staging = StagingDirectory.in(parent, "." + pathEntry.name() + NEW)) {
      Files.createSymbolicLink(staging.directory().path().resolve(staging.name()), Path.of(target));
      staging.directory().move(staging.name(), parent, pathEntry.name());
      parent.sync();
    }
  }

  @Override
  public void delete(String path) throws IOException {
    PathEntry pathEntry = PathEntry.of(path);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent())) {
      parent.deleteFile(pathEntry.name());
      parent.sync();
    }
  }

  @Override
  public boolean rename(String path, String to) throws IOException {
    PathEntry source = PathEntry.of(path);
    PathEntry target = PathEntry.of(to);
    try (SafeDirectory from = SafeWalk.open(root, source.parent());
        SafeDirectory into = SafeWalk.open(root, target.parent())) {
      from.move(source.name(), into, target.name());
      into.sync();
      from.sync();
      return true;
    } catch (AtomicMoveNotSupportedException e) {
      return false;
    }
  }

  @Override
  public void setSysctl(String key, String value) throws IOException {
    Files.write(
        at(SysctlKey.path(key)),
        (value + "\n").getBytes(StandardCharsets.UTF_8),
        StandardOpenOption.WRITE);
  }

  @Override
  public boolean signal(int pid, Signal signal) {
    return signals.signal(pid, signal);
  }

  @Override
  public CommandResult run(Duration limit, List<String> argv) throws IOException {
    return commands.run(limit, argv);
  }

  @Override
  public InputStream fetch(String digest) throws IOException {
    return fetcher.fetch(digest);
  }

  @Override
  public Staging stage(String target) throws IOException {
    PathEntry pathEntry = PathEntry.of(target);
    try (SafeDirectory parent = SafeWalk.open(root, pathEntry.parent())) {
      if (!parent.isTrusted()) {
        throw new IOException(
            pathEntry.parent()
                + " is writable by users other than root, so unpacking there is not safe;"
                + " change its"
                + " owner to root and its mode to 0755");
      }
      return new LiveStaging(parent.path(), pathEntry.name(), commands);
    }
  }

  /** A path, split into its parent directory and its name. */
  private record PathEntry(String parent, String name) {

    static PathEntry of(String path) throws IOException {
      int slash = path.lastIndexOf('/');
      String name = path.substring(slash + 1);
      if (!path.startsWith("/") || name.isEmpty() || name.equals(".") || name.equals("..")) {
        throw new IOException("not a valid path for writing: " + path);
      }
      String parent = slash == 0 ? "/" : path.substring(0, slash);
      if ((parent + "/").contains("/../")) {
        throw new IOException("the path must not contain '..': " + path);
      }
      return new PathEntry(parent, name);
    }

    @Override
    public String toString() {
      return parent.equals("/") ? "/" + name : parent + "/" + name;
    }
  }
}
