package io.groundwork.controller.command.reboot;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.query.RebootQuery.CommandState;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The gates that a machine passes before its services start again. */
interface MachineGate extends Gate {
  /** Enough for a large update from a slow mirror. The command itself is never killed. */
  Duration COMMAND_TIMEOUT = Duration.ofHours(2);

  @Override
  default String component() {
    return RebootHost.COMPONENT;
  }

  @Override
  default boolean writes() {
    return false;
  }

  /** Allows for disks that the boot does not wait for, and for the first time synchronization. */
  @Override
  default Duration timeout() {
    return Duration.ofSeconds(90);
  }

  /** Passes when the command of an earlier run has ended, in whatever way. */
  record EarlierCommandEnded(String host) implements MachineGate {
    @Override
    public String name() {
      return "earlier command ended";
    }

    @Override
    public Duration timeout() {
      return COMMAND_TIMEOUT;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      String running =
          "still running; see " + RebootQuery.COMMAND_DIRECTORY + "/command and /output";
      return Verdict.of(
          nodeQueries.ask(host, new CommandState(RebootHost.QUERY_MILLIS)),
          command ->
              command.isRunning()
                  ? new Verdict.NotYet(running)
                  : new Verdict.Pass("it no longer runs"));
    }
  }

  /** Passes when no package manager is at work. A shutdown would kill it half-way. */
  record PackageManagerIdle(String host) implements MachineGate {
    @Override
    public String name() {
      return "package manager idle";
    }

    @Override
    public Duration timeout() {
      return COMMAND_TIMEOUT;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(host, new RebootQuery.PackageWork(RebootHost.QUERY_MILLIS)),
          holder ->
              holder.text().isEmpty()
                  ? new Verdict.Pass("no process has locked the packages")
                  : new Verdict.NotYet(
                      holder.text()
                          + " has locked the packages, and a reboot could leave them half installed"));
    }
  }

  /** Passes when the user's command has ended with the exit code 0. */
  record CommandSucceeded(String host) implements MachineGate {
    @Override
    public String name() {
      return "command succeeded";
    }

    @Override
    public Duration timeout() {
      return COMMAND_TIMEOUT;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(host, new CommandState(RebootHost.QUERY_MILLIS)),
          CommandSucceeded::evaluate);
    }

    private static Verdict evaluate(HostAnswer.Command command) {
      String output = command.output();
      String last = output.isEmpty() ? "" : ": " + output.substring(output.lastIndexOf('\n') + 1);
      String end =
          output.isEmpty()
              ? ", without output"
              : "; " + RebootQuery.COMMAND_DIRECTORY + "/output ends with:\n" + output;
      Integer code = command.exitCode();
      if (code == null) {
        return command.isRunning()
            ? new Verdict.NotYet("still running" + last)
            : new Verdict.Never("the command was killed" + end);
      }
      return code == 0
          ? new Verdict.Pass("exit code 0" + last)
          : new Verdict.Never("the command failed with exit code " + code + end);
    }
  }

  /**
   * Passes when the data directories are writable, and on the same mounts as before the reboot.
   *
   * @param mounts the mount point of each directory
   */
  record DisksMounted(String host, Map<String, String> mounts) implements MachineGate {
    @Override
    public String name() {
      return "disks mounted";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      List<String> paths = mounts.keySet().stream().sorted().toList();
      return Verdict.of(
          nodeQueries.ask(host, new NodeQuery.DiskUsage(paths, RebootHost.QUERY_MILLIS)),
          this::evaluate);
    }

    private Verdict evaluate(Answer.Disks disks) {
      Map<String, String> missing = new TreeMap<>(mounts);
      List<String> problems = new ArrayList<>();
      for (Answer.Disk disk : disks.disks()) {
        if (disk.mountPoint().equals(mounts.get(disk.directory()))) {
          missing.remove(disk.directory());
          if (!disk.isWritable()) {
            problems.add(disk.directory() + " is read-only");
          }
        }
      }
      missing.forEach((path, mount) ->
          problems.add(path + " is no longer on the file system mounted on " + mount));
      return problems.isEmpty()
          ? new Verdict.Pass("as before, and writable: " + String.join(", ", mounts.keySet()))
          : new Verdict.NotYet(
              String.join("; ", problems)
                  + ". Check /etc/fstab and dmesg, and mount the disk. If you have moved the data on purpose,"
                  + " delete its line from "
                  + RebootQuery.RECORD);
    }
  }
}
