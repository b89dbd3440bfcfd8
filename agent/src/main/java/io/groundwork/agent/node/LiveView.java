package io.groundwork.agent.node;

import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.GroupAccount;
import io.groundwork.agent.node.NodeView.PackageState;
import io.groundwork.agent.node.NodeView.RemovalPreview;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the machine that the agent runs on. Create a new instance for each pass, since it caches
 * accounts, units and the packet filter.
 */
public class LiveView extends LiveFiles {
  final CommandRunner commands;
  private final boolean isCaching;
  private final SystemdUnits systemdUnits;
  private volatile @Nullable Accounts accounts;
  private volatile @Nullable FirewallState firewall;
  private Function<NodeQuery<?>, Answer> queryHandler =
      query -> new Answer.Failure("no live system can be asked here", true);

  /** Creates a view of the whole machine. */
  public LiveView() {
    this(Path.of("/"), new SystemCommands(), true);
  }

  /**
   * Creates a view whose paths are all below a directory, for tests.
   *
   * @param commands runs programs on the machine
   */
  public LiveView(Path root, CommandRunner commands) {
    this(root, commands, true);
  }

  /**
   * @param isCaching whether to cache accounts, units and the packet filter
   */
  LiveView(Path root, CommandRunner commands, boolean isCaching) {
    super(root);
    this.commands = commands;
    this.isCaching = isCaching;
    this.systemdUnits = new SystemdUnits(commands, isCaching);
  }

  /** Sets the handler of queries to live systems. */
  public LiveView withQueries(Function<NodeQuery<?>, Answer> handler) {
    queryHandler = handler;
    return this;
  }

  @Override
  public Answer send(NodeQuery.ReadOnly<?> query) {
    return queryHandler.apply(query);
  }

  /**
   * Starts one query to systemd for all these units in the background, while other resources are
   * observed.
   */
  public LiveView preloadUnits(Collection<String> names) {
    systemdUnits.preload(names);
    return this;
  }

  @Override
  public @Nullable Account user(String name) throws IOException {
    return accounts().user(name);
  }

  @Override
  public @Nullable Account user(int uid) throws IOException {
    return accounts().user(uid);
  }

  @Override
  public @Nullable GroupAccount group(String name) throws IOException {
    return accounts().group(name);
  }

  @Override
  public @Nullable GroupAccount group(int gid) throws IOException {
    return accounts().group(gid);
  }

  private Accounts accounts() throws IOException {
    Accounts known = accounts;
    if (known == null || !isCaching) {
      known = new Accounts(root, commands);
      accounts = known;
    }
    return known;
  }

  @Override
  public UnitState unit(String name) throws IOException {
    return systemdUnits.state(name);
  }

  @Override
  public List<String> environment(int pid) throws IOException {
    return new ProcessEnvironment(at("/proc/" + pid)).read();
  }

  @Override
  public @Nullable String sysctl(String key) throws IOException {
    try {
      return SysctlKey.normal(text(SysctlKey.path(key), 4096));
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  @Override
  public boolean canSetSysctl(String key) throws IOException {
    // access(2) is reliable here: it returns EROFS for a read-only mount, and EACCES for read-only
    // keys.
    return Files.isWritable(at(SysctlKey.path(key)));
  }

  @Override
  public PackageState packages(Collection<String> names) throws IOException {
    return new PackageDatabase(root, commands).state(names);
  }

  @Override
  public RemovalPreview previewRemoval(Collection<String> names) throws IOException {
    return PackageRemoval.preview(PackageManagers.detect(root), commands, names);
  }

  @Override
  public FirewallState firewall() throws IOException {
    FirewallState known = firewall;
    if (known == null || !isCaching) {
      known = new FirewallDetector(root, commands).state();
      firewall = known;
    }
    return known;
  }

  @Override
  public @Nullable List<String> firewallPolicy(String name) throws IOException {
    return new FirewallDetector(root, commands).policy(name);
  }

  @Override
  public @Nullable BlockDevice blockDevice(String path) throws IOException {
    return new BlockDevices(root, commands).at(path);
  }

  @Override
  public List<DiskContent> diskContents() throws IOException {
    return new DiskSurvey(root, commands).all();
  }

  @Override
  public DirectoryState directoryState(String path) throws IOException {
    return new DirectoryStates(root).at(at(path));
  }
}
