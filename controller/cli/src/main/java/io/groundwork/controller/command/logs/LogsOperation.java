package io.groundwork.controller.command.logs;

import io.groundwork.agent.query.LogPage;
import io.groundwork.controller.command.logs.LogStream.Origin;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.DescribedArchives;
import io.groundwork.controller.engine.gate.SupportDiagnoses;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Merges the logs of the selected services by time. The hosts filter them, and send them page by
 * page.
 *
 * @param isOutputLost whether stdout takes nothing more, as after {@code | head}
 */
record LogsOperation(LogPage.Filter filter, Mode mode, BooleanSupplier isOutputLost)
    implements Operation {
  /** The size of all logs' pages together. */
  private static final int ALL_PAGES_CHARACTERS = 4 << 20;

  private static final int SMALLEST_PAGE_CHARACTERS = 16 << 10;
  private static final int LARGEST_PAGE_CHARACTERS = 512 << 10;

  /**
   * Pages live long enough to reach Java's old generation, which is otherwise not collected before
   * it has taken a 64th of the machine's memory.
   */
  private static final int CHARACTERS_BETWEEN_COLLECTIONS = 16 << 20;

  private static final Duration FOLLOW_PAUSE = Duration.ofSeconds(1);

  enum Mode {
    ONCE,
    FOLLOW,
    /** Also diagnoses each service, for the support archive. */
    ARCHIVE
  }

  @Override
  public void run(RunContext context) {
    PlanContext hosts = DescribedArchives.of(context.runInputs(), connect(context));
    if (hosts.facts().isEmpty()) {
      return;
    }
    List<Origin> origins = origins(context, hosts);
    if (origins.isEmpty()
        && mode != Mode.ARCHIVE
        && hosts.facts().keySet().containsAll(selected(context).hosts().keySet())) {
      throw noService();
    }
    int share = ALL_PAGES_CHARACTERS / Math.max(1, origins.size());
    int page = Math.min(LARGEST_PAGE_CHARACTERS, Math.max(SMALLEST_PAGE_CHARACTERS, share));
    List<LogStream> streams = new ArrayList<>();
    origins.forEach(origin -> streams.add(new LogStream(context, origin, filter, page)));
    merge(context, streams);
    while (mode == Mode.FOLLOW && !streams.isEmpty() && !isOutputLost.getAsBoolean()) {
      // Prints what the console has buffered.
      context.report(new Event.HostActivity(origins.getFirst().host(), ""));
      pause(context);
      merge(context, streams);
    }
    if (mode == Mode.ARCHIVE) {
      SupportDiagnoses.report(context, hosts);
    }
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  /** Leaves the other hosts alone, unless the archive needs them to know a member's files. */
  private PlanContext connect(RunContext context) {
    if (mode == Mode.ARCHIVE) {
      return new ClusterReader(context).read(Access.WATCH);
    }
    Inventory selected = selected(context);
    if (selected.hosts().isEmpty()) {
      throw noService();
    }
    PlanContext part = new ClusterReader(context, selected).readPart(Access.WATCH);
    Inventory all = context.runInputs().inventory();
    Set<String> unread = new TreeSet<>(all.hosts().keySet());
    unread.removeAll(part.facts().keySet());
    return new PlanContext(all, part.facts(), Map.of(), unread);
  }

  private static Inventory selected(RunContext context) {
    return context
        .runInputs()
        .inventory()
        .filter(host ->
            context.changeableHosts().contains(host.name())
                && context.selectedComponents().stream().anyMatch(host::has));
  }

  private static InvalidInputException noService() {
    return new InvalidInputException(
        "logs", "the selected hosts and components have no service", "Check --limit and --only.");
  }

  private static List<Origin> origins(RunContext context, PlanContext hosts) {
    Set<Origin> origins = new LinkedHashSet<>();
    for (Component component : context.components()) {
      for (Host host : context.selectedHosts(hosts, component)) {
        for (String unit : component.loggedUnits(hosts, host)) {
          String service = unit.replaceFirst("\\.service$", "");
          String file =
              LogSettings.on(host).containsKey(service) ? LogFile.pathOf(host, service) : "";
          origins.add(new Origin(host.name(), service, new LogPage.Journal(unit, file)));
          if (!file.isEmpty()) {
            origins.add(new Origin(host.name(), service, new LogPage.File(file)));
          }
        }
      }
    }
    return List.copyOf(origins);
  }

  /** Reports all that the logs have now, each time the oldest of their next entries. */
  private void merge(RunContext context, List<LogStream> streams) {
    streams.forEach(LogStream::fetch);
    Queue<LogStream> waiting = new PriorityQueue<>(Comparator.comparingLong(LogStream::nextMillis));
    streams.stream().filter(LogStream::awaitEntry).forEach(waiting::add);
    long characters = 0;
    while (!waiting.isEmpty() && !isOutputLost.getAsBoolean()) {
      context.throwIfCancelled();
      LogStream oldest = waiting.remove();
      ResultEvent.LogMessage entry = oldest.next();
      context.report(entry);
      characters += entry.text().length();
      if (characters > CHARACTERS_BETWEEN_COLLECTIONS) {
        characters = 0;
        System.gc();
      }
      if (oldest.awaitEntry()) {
        waiting.add(oldest);
      }
    }
    streams.removeIf(LogStream::hasFailed);
  }

  private static void pause(RunContext context) {
    context.runInputs().ticker().pause(FOLLOW_PAUSE);
    context.throwIfCancelled();
  }
}
