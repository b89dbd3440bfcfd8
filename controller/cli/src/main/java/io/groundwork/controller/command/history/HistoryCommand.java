package io.groundwork.controller.command.history;

import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.CurrentRun;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.command.execution.ViewerOption;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.controller.report.history.RunComparison;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.controller.session.Session.StoredRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork history}. */
@Command(
    name = "history",
    description = {
      "Lists past runs: who ran what and when, and the result.",
      "",
      "The newest run is last. With -i, lists only runs with that inventory.",
      "",
      "With --nodes, reads the runs from the hosts that they changed. Use this if the machine"
          + " that ran Groundwork is lost, or if another one was used."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork history",
      "  groundwork history -i hosts.yaml --last 5",
      "  groundwork history -i hosts.yaml --nodes",
      "  groundwork history --compare 083812 091455"
    })
public final class HistoryCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Option(
      names = "--last",
      paramLabel = "N",
      defaultValue = "20",
      description = "Maximum number of runs to list (default: ${DEFAULT-VALUE}).")
  private int last = 20;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "List only runs on the cluster with this name.")
  private @Nullable String cluster;

  @Option(
      names = "--nodes",
      description = "Read the runs from the hosts of the inventory instead of this machine's logs.")
  private boolean nodes;

  @Option(
      names = "--compare",
      arity = "2",
      paramLabel = "RUN",
      description =
          "Compare two runs instead: what took longer, what only one of them changed, and gates"
              + " with different results.")
  private List<String> compared = new ArrayList<>();

  @Mixin private ViewerOption viewer = new ViewerOption();

  @Override
  public Integer call() {
    CommandExecution commandExecution = new CommandExecution(options, CommandKind.HISTORY);
    if (viewer.isGiven() && !nodes) {
      return commandExecution.refuse(
          "--viewer is a login on the hosts, which only --nodes asks", "Add --nodes.");
    }
    if (nodes && last >= 1) {
      return commandExecution.looking(viewer).run(new NodeHistoryOperation(last, cluster));
    }
    return commandExecution.runLocally(compared.isEmpty() ? this::list : this::compare);
  }

  private void compare(Report report) {
    if (compared.size() != 2) {
      throw new InvalidInputException(
          "--compare", "expected two runs", "Give two runs: --compare RUN RUN.");
    }
    try {
      RunComparison comparison = RunsToCompare.of(compared);
      report.add(past(comparison.first()));
      report.add(past(comparison.second()));
      RunsToCompare.events(comparison).forEach(report::add);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private void list(Report report) {
    if (last < 1) {
      throw new InvalidInputException(
          "--last " + last,
          "expected 1 or more",
          "Give the number of runs to list, for example --last 20.");
    }
    try {
      for (RunLog log : wanted()) {
        report.add(past(log));
      }
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static InvalidInputException unreadable(IOException e) {
    return new InvalidInputException(
        "run logs",
        "cannot be read: " + e,
        "Check the permissions of " + LocalDirectories.runs() + ".");
  }

  /** Returns the newest runs that match the options. Older logs are not opened. */
  private Deque<RunLog> wanted() throws IOException {
    List<Path> logs = new RunLogs(LocalDirectories.runs()).logs();
    String inventory = options.inventory == null ? null : CurrentRun.absolute(options.inventory);
    Deque<RunLog> wanted = new ArrayDeque<>();
    for (int i = logs.size() - 1; i >= 0 && wanted.size() < last; i--) {
      RunLog log = RunLog.glance(logs.get(i));
      boolean of = cluster == null || log.format().isNewer() || log.cluster().equals(cluster);
      if (of && (inventory == null || log.inventory().equals(inventory))) {
        wanted.addFirst(log);
      }
    }
    return wanted;
  }

  private static Event past(RunLog log) throws IOException {
    String result = log.atWork() ? "still running" : "did not finish";
    if (log.format().isNewer()) {
      result = "not read: " + log.format().refusal();
    } else if (log.ended()) {
      int exit = log.exit();
      result = log.exitWord() + (exit == 0 ? "" : " (exit " + exit + ")");
    }
    List<String> command = new ArrayList<>(List.of(log.command()));
    log.first("command").list("words").forEach(word -> command.add(ShellWords.word(word)));
    return new ResultEvent.PastRun(
        null,
        log.id(),
        log.began().truncatedTo(ChronoUnit.MILLIS),
        log.who(),
        String.join(" ", command),
        log.cluster(),
        log.first("start").text("version"),
        log.ended() ? log.millis() : null,
        log.ended() ? log.exit() : null,
        (int) log.countChanges(),
        result);
  }

  /**
   * Reads from the nodes which runs changed them. A new controller needs no other source for this.
   */
  private record NodeHistoryOperation(int last, @Nullable String cluster) implements Operation {

    @Override
    public void run(RunContext context) {
      Map<String, CompletableFuture<StoredRuns>> memories = new LinkedHashMap<>();
      for (String host : new ClusterReader(context).read(Access.READ).facts().keySet()) {
        memories.put(
            host,
            context
                .executor()
                .start(() ->
                    context
                        .executor()
                        .runWithHostLimit(
                            () -> context.sessionPool().session(host).readHistory())));
      }
      // The id of a run begins with its time.
      Set<String> newest =
          memories.values().stream()
              .flatMap(memory -> HostExecutor.join(memory).runs().stream())
              .filter(note -> cluster == null || note.cluster().equals(cluster))
              .map(RunNote::run)
              .distinct()
              .sorted(Comparator.reverseOrder())
              .limit(last)
              .collect(Collectors.toSet());
      memories.forEach((host, memory) -> report(context, host, HostExecutor.join(memory), newest));
    }

    private static void report(
        RunContext context, String host, StoredRuns storedRuns, Set<String> wanted) {
      storedRuns.runs().stream()
          .filter(note -> wanted.contains(note.run()))
          .forEach(note -> context.report(past(host, note)));
      for (String file : storedRuns.unreadable()) {
        String text = "a run record on this host cannot be read: " + file;
        context.note(host, "", text);
      }
      context.hostOutcomes().markComplete(host);
    }

    private static Event past(String host, RunNote note) {
      String result = note.result();
      if (note.ended() == 0) {
        result = "did not finish";
      } else if (result.isEmpty()) {
        result = "lost the connection to Groundwork";
      }
      return new ResultEvent.PastRun(
          host,
          note.run(),
          Instant.ofEpochMilli(note.began()),
          note.user(),
          note.command(),
          note.cluster(),
          note.version(),
          note.ended() < note.began() ? null : note.ended() - note.began(),
          null,
          note.changedCount(),
          result);
    }
  }
}
