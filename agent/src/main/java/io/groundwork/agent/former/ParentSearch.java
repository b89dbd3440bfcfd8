package io.groundwork.agent.former;

import io.groundwork.agent.former.FormerStarter.Parent;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nearest parent of a process that starts it again when it ends. The parents tell this
 * more surely than files, which a manager may no longer have, or keep anywhere.
 */
final class ParentSearch {
  private static final String NO_CONTROL = "Groundwork can stop a program only through Supervisor";

  /** Managers by the name of their program, or by the title that they give their process. */
  private static final Map<String, String> MANAGERS =
      Map.of(
          "runsv", "runit",
          "supervise", "daemontools",
          "s6-supervise", "s6",
          "supervise-daemon", "OpenRC",
          "circusd", "Circus",
          "PM2", "PM2",
          "god", "God",
          "immortal", "Immortal",
          "nomad", "Nomad");

  /** Programs that run the commands of others once. Their own manager does not know those. */
  private static final Pattern SESSIONS =
      Pattern.compile("sshd(-session)?|login|crond?|CRON|atd|tmux|screen|SCREEN|systemd");

  private static final Pattern SHELLS = Pattern.compile("-?(ba|da|k|z|a)?sh");
  private static final Pattern ENDLESS_LOOP =
      Pattern.compile("(?s)\\bwhile\\s+(true|:|\\[+ +(1|true) +]+|sleep\\s).*?\\bdone\\b");

  private final MachineFiles files;
  private final CommandRunner commands;
  private final NodeView view;
  private final StartCommands startCommands;
  private final Map<Integer, ProcessFiles> processes;

  /**
   * @param all the processes of the machine
   */
  ParentSearch(
      MachineFiles files,
      CommandRunner commands,
      NodeView view,
      StartCommands startCommands,
      List<ProcessFiles> all) {
    this.files = files;
    this.commands = commands;
    this.view = view;
    this.startCommands = startCommands;
    this.processes = all.stream().collect(Collectors.toMap(ProcessFiles::pid, Function.identity()));
  }

  /** Returns the manager among the parents; null if there is none. */
  @Nullable FormerStarter of(ProcessFiles process) throws IOException {
    Parent loop = null;
    ProcessFiles child = process;
    for (ProcessFiles parent : parents(process)) {
      if (SupervisorSearch.script(parent) != null) {
        return supervisor(parent, child, process);
      }
      for (String name : names(parent)) {
        String manager = MANAGERS.get(name);
        if (manager != null) {
          return new Parent(manager, parent.pid(), NO_CONTROL);
        }
      }
      if (loop == null && loops(parent)) {
        loop = new Parent("a loop in a shell", parent.pid(), NO_CONTROL);
      }
      child = parent;
    }
    return loop;
  }

  private FormerStarter supervisor(
      ProcessFiles supervisord, ProcessFiles child, ProcessFiles process) throws IOException {
    String user = ProcessFiles.userName(view, supervisord.uid());
    SupervisorSearch search = new SupervisorSearch(supervisord, user, files, commands);
    if (supervisord.argv().stream().anyMatch(word -> word.contains("/cloudera-scm-agent/"))) {
      return new Parent("Cloudera Manager", supervisord.pid(), NO_CONTROL);
    }
    for (ProcessFiles other : processes.values()) {
      if (!other.equals(process)
          && FormerProcessFinder.kind(other) != null
          && (other.equals(child) || parents(other).contains(child))) {
        return search.refusal("the same program also runs the server with process " + other.pid());
      }
    }
    return search.of(child);
  }

  /** Returns the parents up to a login or to systemd, the nearest first. */
  private List<ProcessFiles> parents(ProcessFiles process) throws IOException {
    List<ProcessFiles> parents = new ArrayList<>();
    ProcessFiles parent = processes.get(process.parentPid());
    while (parent != null
        && !parents.contains(parent)
        && names(parent).stream().noneMatch(SESSIONS.asMatchPredicate())) {
      parents.add(parent);
      parent = processes.get(parent.parentPid());
    }
    return parents;
  }

  /** Returns the name of the program; for an interpreter, also that of its script. */
  private static List<String> names(ProcessFiles process) {
    List<String> names =
        process.argv().stream()
            .limit(2)
            .map(word -> MachineFiles.name(word.split("[:\\s]", 2)[0]))
            .toList();
    return names.size() < 2 || names.get(0).matches("(python|ruby|node)[0-9.]*")
        ? names
        : names.subList(0, 1);
  }

  /** Checks for a shell whose command or script starts the program in an endless loop. */
  private boolean loops(ProcessFiles shell) throws IOException {
    List<String> argv = shell.argv();
    if (argv.isEmpty() || !SHELLS.matcher(MachineFiles.name(argv.get(0))).matches()) {
      return false;
    }
    String operand = argv.stream().skip(1).filter(w -> !w.startsWith("-")).findFirst().orElse("");
    String text =
        operand.matches("[\\w./@+-]+")
            ? files.text(Path.of(shell.directory()).resolve(operand).toString())
            : operand;
    for (MatchResult loop : ENDLESS_LOOP.matcher(text == null ? "" : text).results().toList()) {
      if (startCommands.anyLineStarts(loop.group())) {
        return true;
      }
    }
    return false;
  }
}
