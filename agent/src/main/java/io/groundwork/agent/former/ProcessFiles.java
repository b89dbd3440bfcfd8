package io.groundwork.agent.former;

import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads what /proc says about one process. */
final class ProcessFiles {
  /** Linux reports times in hundredths of a second on every architecture. */
  private static final int MILLIS_PER_TICK = 10;

  /** The position of the start time in the file stat, counted from the state. */
  private static final int START_FIELD = 19;

  private static final int PARENT_FIELD = 1;

  private static final String DELETED = " (deleted)";

  private final MachineFiles files;
  private final int pid;
  private final List<String> argv;

  private ProcessFiles(MachineFiles files, int pid) {
    this.files = files;
    this.pid = pid;
    this.argv = commandLine();
  }

  /** Returns all processes by ascending pid. */
  static List<ProcessFiles> all(MachineFiles files) {
    return files.children("/proc").stream()
        .map(MachineFiles::name)
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Integer::valueOf)
        .sorted()
        .map(pid -> new ProcessFiles(files, pid))
        .toList();
  }

  int pid() {
    return pid;
  }

  /** Returns its command line; empty for a thread of the kernel, and once it has ended. */
  List<String> argv() {
    return argv;
  }

  boolean hasEnded() {
    return commandLine().isEmpty();
  }

  private List<String> commandLine() {
    try {
      return words("cmdline");
    } catch (IOException e) {
      return List.of(); // It has ended since the processes were listed.
    }
  }

  private List<String> words(String file) throws IOException {
    String text = new String(Files.readAllBytes(at(file)), StandardCharsets.UTF_8);
    return text.isEmpty() ? List.of() : List.of(text.split("\0"));
  }

  /** Checks the program, since grep and pgrep have main classes among their arguments, too. */
  boolean isJava() {
    String program = link("exe");
    return program != null && MachineFiles.name(program).equals("java");
  }

  boolean isInContainer() throws IOException {
    return !Files.isSameFile(at("root"), files.at("/"));
  }

  /** Returns the unit or scope of its control group; empty if it has none. */
  String unit() {
    return files.proc().unit(pid);
  }

  /** Returns where the agent finds what the process sees at a path. */
  Path seen(String path) {
    return at("root" + path);
  }

  Map<String, String> environment() throws IOException {
    Map<String, String> environment = new LinkedHashMap<>();
    for (String entry : words("environ")) {
      int equals = entry.indexOf('=');
      if (equals > 0) {
        environment.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    return environment;
  }

  Invocation invocation(NodeView view) throws IOException {
    int uid = uid();
    String limit = field("limits", "Max open files");
    String output = link("fd/1");
    return new Invocation(
        requiredLink("exe"),
        argv,
        JavaCommandLine.mainIndex(argv),
        directory(),
        environment(),
        userName(view, uid),
        uid,
        Integer.parseInt(field("status", "Gid:")),
        limit.equals("unlimited") ? Integer.MAX_VALUE : Long.parseLong(limit),
        output != null && output.startsWith("/") && !output.startsWith("/dev/") ? output : null);
  }

  int uid() throws IOException {
    return Integer.parseInt(field("status", "Uid:"));
  }

  /** Returns its working directory. */
  String directory() throws IOException {
    return requiredLink("cwd");
  }

  /** Returns the pid of its parent; 0 if it has none, or has ended. */
  int parentPid() throws IOException {
    try {
      return Integer.parseInt(statField(PARENT_FIELD));
    } catch (IOException e) {
      if (hasEnded()) {
        return 0;
      }
      throw e;
    }
  }

  static String userName(NodeView view, int uid) throws IOException {
    NodeView.Account account = view.user(uid);
    return account == null ? Integer.toString(uid) : account.name();
  }

  long startTicks() throws IOException {
    return Long.parseLong(statField(START_FIELD));
  }

  private String statField(int position) throws IOException {
    String stat = Files.readString(at("stat"), StandardCharsets.ISO_8859_1);
    return ProcFiles.words(stat.substring(stat.lastIndexOf(')') + 1)).get(position);
  }

  /**
   * Returns the latest time at which it can have started. The kernel rounds the time of the boot
   * down to a second, and a file that was written just before the start must not look newer.
   */
  long startedMillis() throws IOException {
    long bootSeconds = Long.parseLong(fieldOf("/proc/stat", "btime"));
    return (bootSeconds + 1) * 1000 + (startTicks() + 1) * MILLIS_PER_TICK;
  }

  /** Returns the real paths of its open files. */
  List<String> openFiles() {
    List<String> open = new ArrayList<>();
    for (String descriptor : files.children("/proc/" + pid + "/fd")) {
      String target = link("fd/" + MachineFiles.name(descriptor));
      if (target != null && target.startsWith("/")) {
        open.add(target);
      }
    }
    return open;
  }

  private String field(String file, String label) throws IOException {
    return fieldOf("/proc/" + pid + "/" + file, label);
  }

  /** Returns the first word after the label that begins a line. */
  private String fieldOf(String path, String label) throws IOException {
    for (String line : files.proc().lines(path)) {
      if (line.startsWith(label)) {
        return ProcFiles.words(line.substring(label.length())).get(0);
      }
    }
    throw new IOException(path + " has no line " + label);
  }

  private String requiredLink(String name) throws IOException {
    String target = link(name);
    if (target == null) {
      throw new NoSuchFileException("/proc/" + pid + "/" + name);
    }
    return target;
  }

  /** Returns the target of a link; null if the file was closed or the process has ended. */
  private @Nullable String link(String name) {
    try {
      String target = Files.readSymbolicLink(at(name)).toString();
      return target.endsWith(DELETED)
          ? target.substring(0, target.length() - DELETED.length())
          : target;
    } catch (IOException e) {
      return null;
    }
  }

  private Path at(String name) {
    return files.at("/proc/" + pid + "/" + name);
  }
}
