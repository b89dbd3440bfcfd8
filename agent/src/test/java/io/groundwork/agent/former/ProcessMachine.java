package io.groundwork.agent.former;

import io.groundwork.agent.SystemdRelease;
import io.groundwork.agent.TestFiles;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.FormerProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/** A machine below a temporary directory, with processes in its /proc. */
final class ProcessMachine {
  /** When every process starts; files are a minute older. */
  static final long START_MILLIS = 1_700_000_100_000L;

  /** What supervisorctl prints. */
  String supervisorAnswer = "";

  private final Path root;
  private final SystemdRelease systemd;
  private final Map<String, String> units = new HashMap<>();

  ProcessMachine(Path root) throws IOException {
    this(root, SystemdRelease.RED_HAT_219);
  }

  ProcessMachine(Path root, SystemdRelease systemd) throws IOException {
    this.systemd = systemd;
    this.root = root;
    file("/proc/stat", "cpu 1 2 3\nbtime 1700000000\n");
    file("/etc/passwd", "root:x:0:0::/root:/bin/sh\nkafka:x:990:990::/home/kafka:/bin/sh\n");
  }

  Path file(String path, String content) throws IOException {
    Path file = TestFiles.put(root, path, content);
    return Files.setLastModifiedTime(file, FileTime.fromMillis(START_MILLIS - 60_000));
  }

  void script(String path, String content) throws IOException {
    Files.setPosixFilePermissions(
        file(path, content), PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  void link(String path, String target) throws IOException {
    Path link = root.resolve(path.substring(1));
    Files.createDirectories(link.getParent());
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, Path.of(target));
  }

  /** Sets what systemctl shows for a unit. */
  void unit(String name, String shown) {
    units.put(name, "LoadState=loaded\n" + shown);
  }

  /** Adds a process of the user kafka in a control group, with /opt/kafka as its directory. */
  void process(int pid, String group, String commandLine) throws IOException {
    String proc = "/proc/" + pid;
    file(proc + "/cmdline", commandLine.replace(' ', '\0') + '\0');
    file(proc + "/environ", "LANG=C\0");
    file(proc + "/cgroup", "0::/system.slice/" + group + "\n");
    file(proc + "/status", "Name:\tjava\nUid:\t990\t990\t990\t990\nGid:\t990\t990\t990\t990\n");
    file(proc + "/limits", "Max open files            4096                 524288     files\n");
    file(proc + "/stat", pid + " (a (b) c) S" + " 0".repeat(18) + " 10000 5 6\n");
    link(proc + "/exe", "/usr/lib/jvm/17/bin/" + commandLine.split(" ", 2)[0]);
    link(proc + "/cwd", "/opt/kafka");
    link(proc + "/root", root.toString());
  }

  void parent(int pid, int parent) throws IOException {
    file("/proc/" + pid + "/stat", pid + " (a) S " + parent + " 0".repeat(17) + " 10000 5 6\n");
  }

  FormerProcesses find() throws IOException {
    return new FormerProcessFinder(
            root,
            (limit, argv) ->
                argv.contains("supervisorctl")
                    ? new CommandResult(0, supervisorAnswer)
                    : systemd.show(argv, unit -> units.getOrDefault(unit, "LoadState=not-found\n")))
        .find();
  }
}
