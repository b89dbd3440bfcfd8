package io.groundwork.agent.resource;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.node.FirewallState;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.Node.Staging;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.FileSystemSpace;
import io.groundwork.agent.node.NodeView.GroupAccount;
import io.groundwork.agent.node.NodeView.InstalledPackage;
import io.groundwork.agent.node.NodeView.PackageState;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.node.NodeView.RemovalPreview;
import io.groundwork.agent.node.NodeView.TreeFile;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.FileModes;
import io.groundwork.agent.resource.kubernetes.FakeKubernetes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Simulates a node whose state is defined by a golden case. Any read or command that the case does
 * not define fails the test. Writes are recorded as steps, and later reads see them.
 */
public final class FakeNode extends GoldenCaseState implements Node {
  @Override
  public PathStatus stat(String path) {
    if (files.containsKey(path)) {
      return files.get(path).pathStatus();
    }
    if (!List.of(DataRecord.PATH, FoundRecord.PATH, "/etc/apt/sources.list.d").contains(path)
        && !path.startsWith(DataRecord.PATH + "-logs.")) {
      fact("absent " + path);
    }
    return null;
  }

  @Override
  public byte[] read(String path, int limit) throws NoSuchFileException {
    if (!files.containsKey(path) && facts.containsKey("absent " + path)) {
      throw new NoSuchFileException(path);
    }
    byte[] all = file(path).content().getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(all, Math.min(all.length, limit));
  }

  @Override
  public byte[] readAt(String path, long position, int limit) throws IOException {
    byte[] start = read(path, (int) position + limit);
    return Arrays.copyOfRange(start, Math.min((int) position, start.length), start.length);
  }

  @Override
  public byte[] readEnd(String path, int limit) {
    byte[] all = file(path).content().replace("\\0", "\0").getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOfRange(all, Math.max(0, all.length - limit), all.length);
  }

  @Override
  public List<String> list(String path) {
    file(path);
    return files.keySet().stream()
        .filter(p -> p.startsWith(path + "/") && p.indexOf('/', path.length() + 1) < 0)
        .map(p -> p.substring(path.length() + 1))
        .toList();
  }

  @Override
  public String readLink(String path) {
    return file(path).content();
  }

  @Override
  public boolean hasSameContent(String path, String other) {
    PathStatus one = stat(path);
    PathStatus two = stat(other);
    if (one == null || two == null) {
      return one == null && two == null;
    }
    return file(path).content().equals(file(other).content());
  }

  @Override
  public String fingerprint(String directory) {
    return fact("fingerprint " + directory);
  }

  @Override
  public String fingerprintWithLogs(String directory) {
    return fingerprint(directory);
  }

  @Override
  public List<TreeFile> files(String directory) {
    return files.keySet().stream()
        .filter(path -> path.startsWith(directory + "/") && !stat(path).isDirectory())
        .map(path -> new TreeFile(path.substring(directory.length() + 1), stat(path).size(), 0, 0))
        .toList();
  }

  @Override
  public FileSystemSpace space(String path) {
    String[] bytes = fact("space " + path).split(" ", -1);
    return new FileSystemSpace(Long.parseLong(bytes[0]), Long.parseLong(bytes[1]));
  }

  @Override
  public Account user(String name) {
    String[] ids = fact("user " + name).split(" ", -1);
    return ids.length < 2
        ? null
        : new Account(name, Integer.parseInt(ids[0]), Integer.parseInt(ids[1]));
  }

  @Override
  public Account user(int uid) {
    String name = fact("uid " + uid);
    return name.isEmpty() ? null : user(name);
  }

  @Override
  public GroupAccount group(String name) {
    String gid = fact("group " + name);
    return gid.isEmpty() ? null : new GroupAccount(name, Integer.parseInt(gid));
  }

  @Override
  public GroupAccount group(int gid) {
    String name = fact("gid " + gid);
    return name.isEmpty() ? null : group(name);
  }

  @Override
  public UnitState unit(String name) {
    String[] s = fact("unit " + name).split(" ", -1);
    return new UnitState(
        s[0], s[1], s[2], Integer.parseInt(s[3]), s[4].equals("-") ? "" : s[4], s[5].equals("yes"));
  }

  @Override
  public List<String> environment(int pid) {
    return List.of(fact("environment " + pid).split(" ", -1));
  }

  @Override
  public String sysctl(String key) {
    String value = fact("sysctl " + key);
    return value.isEmpty() ? null : value;
  }

  @Override
  public FirewallState firewall() {
    return firewall == null
        ? new FirewallState(FirewallState.FIREWALLD, "", new TreeMap<>(live), new TreeMap<>(kept))
        : firewall;
  }

  @Override
  public List<String> firewallPolicy(String name) {
    return fact("reply " + name).lines().toList();
  }

  @Override
  public BlockDevice blockDevice(String path) {
    if (!devices.containsKey(path)) {
      throw new AssertionError("not scripted: device " + path);
    }
    return devices.get(path);
  }

  @Override
  public List<DiskContent> diskContents() {
    return List.copyOf(contents.values());
  }

  @Override
  public DirectoryState directoryState(String path) {
    return new DirectoryState(
        new DirectoryState.FileSystemId(fact("filled-on " + path), "xfs", null),
        DirectoryState.Content.FILLED,
        0);
  }

  @Override
  public boolean isWritable(String path) {
    return true;
  }

  @Override
  public boolean canSetSysctl(String key) {
    return fact("can " + key).equals("rw");
  }

  @Override
  public void write(String path, byte[] content, int uid, int gid, int mode) {
    steps.add("write " + path + " " + FileModes.text(mode) + " " + uid + ":" + gid);
    String text = new String(content, StandardCharsets.UTF_8);
    put(path, PathStatus.Kind.FILE, modeAndOwner(mode, uid, gid), text);
  }

  @Override
  public void makeDirectory(String path, int uid, int gid, int mode) {
    steps.add("mkdir " + path + " " + FileModes.text(mode) + " " + uid + ":" + gid);
    put(path, PathStatus.Kind.DIRECTORY, modeAndOwner(mode, uid, gid), "");
  }

  private static List<String> modeAndOwner(int mode, int uid, int gid) {
    return List.of(FileModes.text(mode), Integer.toString(uid), Integer.toString(gid));
  }

  @Override
  public void chown(String path, int uid, int gid) {
    steps.add("chown " + path + " " + uid + ":" + gid);
    StoredFile old = file(path);
    put(
        path,
        old.pathStatus().kind(),
        modeAndOwner(old.pathStatus().mode(), uid, gid),
        old.content());
  }

  @Override
  public void chmod(String path, int mode) {
    steps.add("chmod " + path + " " + FileModes.text(mode));
    StoredFile old = file(path);
    put(
        path,
        old.pathStatus().kind(),
        modeAndOwner(mode, old.pathStatus().uid(), old.pathStatus().gid()),
        old.content());
  }

  @Override
  public void link(String path, String target) {
    steps.add("link " + path + " -> " + target);
    put(path, PathStatus.Kind.LINK, List.of("0777", "0", "0"), target);
  }

  @Override
  public void delete(String path) {
    steps.add("delete " + path);
    files.remove(path);
    facts.put("absent " + path, "");
  }

  @Override
  public boolean rename(String path, String to) {
    steps.add("rename " + path + " " + to);
    files.put(to, file(path));
    files.remove(path);
    facts.put("absent " + path, "");
    return true;
  }

  @Override
  public void setSysctl(String key, String value) throws IOException {
    steps.add("sysctl " + key + " = " + value);
    if (!canSetSysctl(key)) {
      throw new IOException("Read-only file system");
    }
    facts.put("sysctl " + key, value);
  }

  @Override
  public boolean signal(int pid, Signal signal) {
    return steps.add("signal " + signal + " " + pid);
  }

  @Override
  public CommandResult run(Duration limit, List<String> argv) {
    String line = String.join(" ", argv);
    steps.add("run " + line);
    ExpectedCommand next = expectedCommands.poll();
    if (next == null || !next.argv().equals(line)) {
      throw new AssertionError("not scripted: run " + line);
    }
    next.effects().forEach(this::define);
    return next.commandResult();
  }

  /**
   * Cases script a query as a run of {@code ask KIND}. The output of a failed run is the reason of
   * the failure.
   */
  @Override
  public String change(NodeQuery<Answer.Text> query) throws IOException {
    CommandResult commandResult =
        run(Duration.ZERO, List.of("ask", query.getClass().getSimpleName()));
    if (commandResult.exitCode() != 0) {
      throw new IOException(commandResult.output());
    }
    return commandResult.output();
  }

  @Override
  public Answer send(NodeQuery.ReadOnly<?> query) {
    if (query instanceof KubernetesQuery.Objects objects) {
      Answer lines =
          answer(facts.containsKey("reply " + objects.kind()) ? objects.kind() : "Objects");
      return lines instanceof Answer.Text text ? FakeKubernetes.listOf(text.text()) : lines;
    }
    return answer(query.getClass().getSimpleName());
  }

  @Override
  public String realPath(String path) {
    return path;
  }

  @Override
  public InputStream open(String path) throws IOException {
    return new ByteArrayInputStream(read(path, Integer.MAX_VALUE));
  }

  @Override
  public InputStream fetch(String digest) {
    throw new AssertionError("not scripted: fetch " + digest);
  }

  @Override
  public Staging stage(String target) {
    throw new AssertionError("not scripted: stage " + target);
  }

  @Override
  public PackageState packages(Collection<String> names) {
    List<InstalledPackage> installed = new ArrayList<>();
    List<String> held = new ArrayList<>();
    for (String name : names) {
      // The format is the version, or - if not installed, followed by 'held' if the package is
      // held.
      String[] state = fact("package " + name).split(" ", -1);
      if (!state[0].equals("-")) {
        installed.add(new InstalledPackage(name, state[0]));
      }
      if (state.length > 1) {
        held.add(name);
      }
    }
    return new PackageState(fact("packages"), installed, held);
  }

  /**
   * Cases define the result as a comma-separated list: the packages that would be removed, or - if
   * the package manager refuses.
   */
  @Override
  public RemovalPreview previewRemoval(Collection<String> names) {
    String removed = fact("removes " + String.join(",", names));
    return removed.equals("-")
        ? new RemovalPreview(Set.of(), "it refuses")
        : new RemovalPreview(new LinkedHashSet<>(List.of(removed.split(",", -1))), "");
  }
}
