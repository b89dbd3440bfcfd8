package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.former.Invocation;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.ProcessSignals.Signal;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.resource.system.Polling;
import io.groundwork.agent.resource.system.Systemctl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stops a former process, and starts it again as it was started.
 *
 * @param unit the unit that ran it; null if a script or a person did, or a unit that is gone
 * @param configuration the path of its configuration file
 * @param command its command line
 * @param output the file that it wrote its standard output to; null if none
 */
public record FormerStart(
    @Nullable String unit,
    String mainClass,
    String configuration,
    List<String> command,
    String directory,
    Map<String, String> environment,
    int uid,
    int gid,
    long openFiles,
    @Nullable String output) {
  /** Begins the name of the unit that runs a process without one, until the next boot. */
  private static final String TEMPORARY = "groundwork-former-";

  /** As long as Groundwork's own units give a broker to hand over its partitions. */
  private static final Duration STOP_LIMIT = Duration.ofMinutes(5);

  private static final Duration KILL_LIMIT = Duration.ofMinutes(1);

  static FormerStart of(FormerProcess process) {
    Invocation invocation = process.invocation();
    List<String> command = new ArrayList<>(invocation.argv());
    if (!command.get(0).startsWith("/")) {
      command.set(0, invocation.executable());
    }
    FormerStarter.SystemdUnit unit = process.unit();
    return new FormerStart(
        unit == null || unit.isTransient() || isTemporary(unit.name()) ? null : unit.name(),
        invocation.mainClass(),
        process.configuration().path(),
        command,
        invocation.directory(),
        invocation.environment(),
        invocation.uid(),
        invocation.gid(),
        invocation.openFiles(),
        invocation.output());
  }

  static FormerStart read(RecordValues values) throws IOException {
    return new FormerStart(
        values.optional("start.unit"),
        values.get("start.main-class"),
        values.get("start.configuration"),
        values.list("start.command"),
        values.get("start.directory"),
        values.map("start.environment"),
        (int) values.number("start.uid"),
        (int) values.number("start.gid"),
        values.number("start.open-files"),
        values.optional("start.output"));
  }

  void write(RecordValues values) {
    values.put("start.unit", unit);
    values.put("start.main-class", mainClass);
    values.put("start.configuration", configuration);
    values.putList("start.command", command);
    values.put("start.directory", directory);
    values.putMap("start.environment", environment);
    values.put("start.uid", uid);
    values.put("start.gid", gid);
    values.put("start.open-files", openFiles);
    values.put("start.output", output);
  }

  /** Checks whether a unit is one that {@link #start} has made. */
  static boolean isTemporary(String name) {
    return name.startsWith(TEMPORARY);
  }

  /** Signals this one process and waits for its end. Stop scripts would signal all of its kind. */
  public static void stop(Node node, FormerProcess process) throws IOException {
    if (!signal(node, process, Signal.TERM, STOP_LIMIT)
        && !signal(node, process, Signal.KILL, KILL_LIMIT)) {
      throw new IOException("process " + process.pid() + " does not end; check its disks");
    }
  }

  private static boolean signal(Node node, FormerProcess process, Signal signal, Duration limit)
      throws IOException {
    if (runs(node, process) && !node.signal(process.pid(), signal) && runs(node, process)) {
      throw new IOException("process " + process.pid() + " cannot be signalled");
    }
    return Polling.until(limit, () -> !runs(node, process));
  }

  /** A process whose first thread has ended keeps its files and ports until the last one has. */
  private static boolean runs(NodeView node, FormerProcess process) throws IOException {
    String path = "/proc/" + process.pid() + "/stat";
    String stat;
    try {
      stat = new String(node.read(path, 4096), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      if (node.stat(path) == null) {
        return false;
      }
      throw e;
    }
    // After the name: the state first, the number of threads 18th, the start time 20th.
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    return fields.length > 19
        && fields[19].equals(Long.toString(process.startTicks()))
        && !(fields[0].matches("[ZX]") && fields[17].matches("[01]"));
  }

  /**
   * Starts the process through its unit, or else with its command line.
   *
   * @param ours Groundwork's unit
   */
  public void start(Node node, String ours) throws IOException {
    String name = unit == null ? temporaryUnit(node, ours) : unit;
    if (node.unit(name).active().equals("failed")) {
      Systemctl.run(node, "reset-failed", name);
    }
    Systemctl.run(node, "start", name);
  }

  /** Returns the unit that runs the process after {@link #start}. */
  public String startedUnit(String ours) {
    return unit == null ? TEMPORARY + ours : unit;
  }

  /** The command is in a script, because systemd 219 reads no long lines. */
  private String temporaryUnit(Node node, String ours) throws IOException {
    String name = startedUnit(ours);
    String script = "/run/" + name + ".sh";
    List<String> words = new ArrayList<>(List.of("env", "-i"));
    environment.forEach((variable, value) -> words.add(variable + "=" + value));
    words.addAll(command);
    String text =
        (output == null
                ? ""
                : "[ ! -w %1$s ] || exec >>%1$s 2>&1\n".formatted(ShellWords.quote(output)))
            + ("cd " + ShellWords.quote(directory) + "\n")
            + words.stream().map(ShellWords::quote).collect(Collectors.joining(" ", "exec ", "\n"));
    node.write(script, text.getBytes(StandardCharsets.UTF_8), uid, gid, 0400);
    String content =
        """
        # Written by Groundwork; it lasts until the next boot.
        [Unit]
        Description=The process that Groundwork has handed %s back to
        After=network.target

        [Service]
        User=%d
        Group=%d
        LimitNOFILE=%s
        ExecStart=/bin/sh %s
        SuccessExitStatus=143
        TimeoutStopSec=300
        """
            .formatted(
                ours,
                uid,
                gid,
                openFiles > 0 && openFiles < Integer.MAX_VALUE ? openFiles : "infinity",
                script);
    node.write("/run/systemd/system/" + name, content.getBytes(StandardCharsets.UTF_8), 0, 0, 0644);
    Systemctl.reload(node);
    return name;
  }
}
