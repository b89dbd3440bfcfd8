package io.groundwork.controller.report;

import io.groundwork.inventory.Problem.Severity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Collects the events of a run, for the live lines and for its end. */
final class RunState {

  /** What a host is doing, and how many of its resources differ. */
  static final class Row {
    final String host;
    String doing = "";
    Event.@Nullable Work work;
    long doingSince;
    int wouldChange;

    Row(String host) {
      this.host = host;
    }

    void endWork() {
      doing = "";
      work = null;
    }
  }

  /**
   * A gate that is still closed.
   *
   * @param host empty for a whole cluster
   */
  record OpenGate(String host, String component, String gate) {
    static OpenGate of(@Nullable String host, String component, String gate) {
      return new OpenGate(host == null ? "" : host, component, gate);
    }

    /** Checks whether this is what a host is doing. */
    boolean is(Row row) {
      return row.work != null
          && row.work.component().equals(component)
          && (row.work.name().equals(gate) || row.host.equals(host));
    }
  }

  /** Why a gate is closed, and since when it has been waited for. */
  record GateWait(long since, String why) {}

  final Map<String, Row> rows = new LinkedHashMap<>();
  final Map<OpenGate, GateWait> openGates = new LinkedHashMap<>();
  final List<Event.GateChecked> gates = new ArrayList<>();
  final List<Event.Endpoint> endpoints = new ArrayList<>();
  final List<ResultEvent.CommandSuggested> suggestions = new ArrayList<>();
  final List<Event.Finding> findings = new ArrayList<>();
  final List<Event.ResourceDone> drifted = new ArrayList<>();
  final List<Event.Note> notes = new ArrayList<>();
  final List<Event.PlanDetail> planDetails = new ArrayList<>();
  final List<ComponentChange> plannedChanges = new ArrayList<>();
  final List<ResultEvent.PlanSaved> savedPlans = new ArrayList<>();
  final List<ResultEvent.FactsGathered> facts = new ArrayList<>();
  final List<StatusLine> status = new ArrayList<>();
  final List<ResultEvent.PastRun> pasts = new ArrayList<>();
  final List<ResultEvent.RunsDiffer> differences = new ArrayList<>();
  final List<Event.SupportBundleWritten> archives = new ArrayList<>();
  final List<Event.Failed> failures = new ArrayList<>();
  ResultEvent.@Nullable StatusOverview overview;
  int inventoryErrors;
  long logEntries;

  /** The length of the longest name of a host. */
  int hostWidth;

  private final LongSupplier millis;

  RunState(LongSupplier millis) {
    this.millis = millis;
  }

  void add(Event event) {
    switch (event) {
      case RunEvent.HostRoles e -> {
        row(e.host());
        hostWidth = Math.max(hostWidth, e.host().length());
      }
      case ResultEvent.LogMessage _ -> logEntries++;
      case Event.HostActivity e -> begin(row(e.host()), e.work(), e.activity());
      case Event.Progress e -> begin(row(e.host()), e.work(), e.what());
      case Event.TimeSpent e when e.host() != null ->
          end(row(e.host()), new Event.Work(e.component(), e.activity()));
      case Event.TimeSpent e when e.kind() == Event.TimeSpent.Kind.TRANSFER ->
          rows.remove(DownloadProgress.HERE);
      case Event.GateWaiting e -> {
        OpenGate gate = OpenGate.of(e.host(), e.component(), e.gate());
        rows.values().stream().filter(gate::is).forEach(Row::endWork);
        GateWait before = openGates.get(gate);
        openGates.put(gate, new GateWait(before == null ? now() : before.since(), e.why()));
      }
      case Event.ResourceDone e -> resource(e);
      case Event.GateChecked e -> {
        gates.add(e);
        OpenGate gate = OpenGate.of(e.host(), e.component(), e.gate());
        openGates.remove(gate);
        rows.values().stream().filter(gate::is).forEach(Row::endWork);
      }
      case Event.Endpoint e -> endpoints.add(e);
      case ResultEvent.CommandSuggested e -> suggestions.add(e);
      case Event.Finding e -> findings.add(e);
      case Event.Note e -> notes.add(e);
      case Event.PlanDetail e -> planDetails.add(e);
      case ResultEvent.PlannedChanges e -> plannedChanges.addAll(e.components());
      case ResultEvent.PlanSaved e -> savedPlans.add(e);
      case ResultEvent.FactsGathered e -> facts.add(e);
      case Event.ClusterStatus e -> status.addAll(e.lines());
      case ResultEvent.StatusOverview e -> overview = e;
      case ResultEvent.PastRun e -> pasts.add(e);
      case ResultEvent.RunsDiffer e -> differences.add(e);
      case Event.SupportBundleWritten e -> archives.add(e);
      case Event.Failed e -> failures.add(e);
      case Event.ProblemFound e ->
          inventoryErrors += e.problem().severity() == Severity.ERROR ? 1 : 0;
      default -> {}
    }
  }

  long now() {
    return millis.getAsLong();
  }

  private Row row(String host) {
    return rows.computeIfAbsent(host, Row::new);
  }

  /** Keeps the time if only the progress of an activity has changed. */
  private void begin(Row row, Event.Work work, String text) {
    if (!work.equals(row.work)) {
      row.doingSince = now();
    }
    row.work = work;
    row.doing = text;
  }

  /** Forgets what a host was doing, unless it does something else already. */
  private static void end(Row row, Event.Work work) {
    if (work.equals(row.work)) {
      row.endWork();
    }
  }

  private void resource(Event.ResourceDone e) {
    row(e.host()).wouldChange += e.outcome() == Event.Outcome.WOULD_CHANGE ? 1 : 0;
    if (e.outcome() != Event.Outcome.SAME) {
      drifted.add(e);
    }
  }
}
