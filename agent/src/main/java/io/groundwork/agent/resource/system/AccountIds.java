package io.groundwork.agent.resource.system;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.MachineLayout;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives local users or groups of a new system other ids. Their services stop meanwhile, and their
 * files follow, on the system's own file systems only. The files change first, so a run that was
 * killed finds the account with its former id, and repeats the move.
 */
public record AccountIds(Node node, Table table) {
  private static final int MOST = 4 << 20;
  private static final int FIRST_REGULAR_ID = 1000;
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Set<String> FURTHER_SYSTEM_MOUNTS =
      Set.of("/dev", "/run", "/tmp", "/var/log", "/var/tmp");

  /** The run itself depends on sshd and D-Bus. */
  private static final Pattern STOPPABLE =
      Pattern.compile("(?m):/system\\.slice/(?:[^/\n]+\\.slice/)*(?!ssh|dbus)([^/\n]+\\.service)");

  /** Users or groups, with the words of their tools. */
  public enum Table {
    USER("uid", "/etc/passwd", "usermod", "chown", "Uid"),
    GROUP("gid", "/etc/group", "groupmod", "chgrp", "Gid|Groups");

    private final String word;
    private final String file;
    private final String accountTool;
    private final String fileTool;
    private final String processFields;

    Table(String word, String file, String accountTool, String fileTool, String processFields) {
      this.word = word;
      this.file = file;
      this.accountTool = accountTool;
      this.fileTool = fileTool;
      this.processFields = processFields;
    }

    /** Returns the account with this id; null if there is none. */
    public @Nullable String name(NodeView node, int id) throws IOException {
      return this == USER
          ? Optional.ofNullable(node.user(id)).map(NodeView.Account::name).orElse(null)
          : Optional.ofNullable(node.group(id)).map(NodeView.GroupAccount::name).orElse(null);
    }

    /** Returns the id of an account; null if it does not exist. */
    public @Nullable Integer id(NodeView node, String name) throws IOException {
      return this == USER
          ? Optional.ofNullable(node.user(name)).map(NodeView.Account::uid).orElse(null)
          : Optional.ofNullable(node.group(name)).map(NodeView.GroupAccount::gid).orElse(null);
    }
  }

  /** Takes the id from any other account, and gives it to this one if that exists. */
  public void reserve(String name, int id) throws IOException {
    Integer present = table.id(node, name);
    if (Objects.equals(present, id)) {
      return;
    }
    String holder = table.name(node, id);
    if (holder != null) {
      int free = id;
      while (table.name(node, free) != null) {
        free += id < FIRST_REGULAR_ID ? -1 : 1;
      }
      move(holder, id, free);
    }
    if (present != null) {
      move(name, present, id);
    }
  }

  private void move(String name, int from, int to) throws IOException {
    if (from == 0
        || to <= 0
        || node.text(table.file, MOST).lines().noneMatch(line -> line.startsWith(name + ":"))) {
      throw refusal(name, from, "it is no local account that can be changed");
    }
    Set<String> units = units(name, from);
    try {
      for (String unit : units) {
        Systemctl.run(node, "stop", unit);
      }
      moveFiles(from, to);
      AccountTools.run(
          node, List.of(table.accountTool, "--" + table.word, String.valueOf(to), name));
    } finally {
      for (String unit : units) {
        Systemctl.run(node, "start", unit);
      }
    }
  }

  /** Returns the services whose processes have the id. They could read the data otherwise. */
  private Set<String> units(String name, int id) throws IOException {
    Pattern hasId = Pattern.compile("(?m)^(" + table.processFields + "):.*\\b" + id + "\\b");
    Set<String> units = new TreeSet<>();
    for (String pid : node.list("/proc")) {
      try {
        if (pid.matches("[0-9]+")
            && hasId.matcher(node.text("/proc/" + pid + "/status", MOST)).find()) {
          Matcher unit = STOPPABLE.matcher(node.text("/proc/" + pid + "/cgroup", MOST));
          if (!unit.find()) {
            throw refusal(name, id, "its process " + pid + " is in no service that can be stopped");
          }
          units.add(unit.group(1));
        }
      } catch (IOException e) {
        // A process that has ended meanwhile does not count.
        if (node.stat("/proc/" + pid) != null) {
          throw e;
        }
      }
    }
    return units;
  }

  /**
   * A change of the owner clears the setuid and setgid bits and the capabilities, which programs
   * such as ssh-keysign and SSSD's helpers need. Each of those gets them back at once.
   */
  private void moveFiles(int from, int to) throws IOException {
    List<String> listing =
        new ArrayList<>(List.of("-type", "f", "-perm", "/6111", "-printf", "\\0%m\\0%p\\0"));
    if (node.stat("/usr/sbin/getcap") != null || node.stat("/sbin/getcap") != null) {
      listing.addAll(List.of("-exec", "getcap", "{}", ";"));
    }
    String[] fields = find(from, listing.toArray(String[]::new)).split("\0", -1);
    for (int i = 1; i + 2 < fields.length; i += 3) {
      int mode = Integer.parseInt(fields[i], 8);
      String path = fields[i + 1];
      // getcap prints nothing, or the path and a text that setcap takes.
      String capabilities =
          fields[i + 2].startsWith(path) ? fields[i + 2].substring(path.length()).strip() : "";
      if ((mode & 06000) != 0 || !capabilities.isEmpty()) {
        NodeView.PathStatus file = Objects.requireNonNull(node.stat(path), path);
        node.chown(
            path, table == Table.USER ? to : file.uid(), table == Table.GROUP ? to : file.gid());
        node.chmod(path, mode);
      }
      if (!capabilities.isEmpty()) {
        CheckedCommand.run(node, List.of("setcap", capabilities, path));
      }
    }
    String unused = find(from, "-execdir", table.fileTool, "-h", String.valueOf(to), "{}", "+");
  }

  private String find(int id, String... action) throws IOException {
    Set<String> searched = new TreeSet<>(Set.of("/"));
    List<String> tests = new ArrayList<>(List.of("-xdev", "-ignore_readdir_race"));
    for (String line : node.text("/proc/self/mounts", MOST).lines().toList()) {
      String path = line.split(" ", -1)[1].replace("\\040", " ");
      if (MachineLayout.SYSTEM_MOUNTS.contains(path) || FURTHER_SYSTEM_MOUNTS.contains(path)) {
        searched.add(path);
      } else {
        tests.addAll(List.of("-path", path, "-prune", "-o"));
      }
    }
    tests.addAll(List.of("-" + table.word, String.valueOf(id)));
    CommandResult result =
        node.run(
            LIMIT,
            Stream.of(List.of("find"), searched, tests, List.of(action))
                .flatMap(Collection::stream)
                .toList());
    return result.orThrow("cannot change the files of " + table.word + " " + id);
  }

  private IOException refusal(String name, int id, String why) {
    return new IOException(
        "%s must give up %s %d, but %s; change its %2$s by hand, and in your installer for the next hosts"
            .formatted(name, table.word, id, why));
  }
}
