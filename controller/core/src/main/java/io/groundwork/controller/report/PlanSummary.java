package io.groundwork.controller.report;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.report.Terminal.Style;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints a plan: a line for each component, the settings that change, findings and notes. With
 * details, it prints every resource with its differences, once for all hosts that share them.
 */
final class PlanSummary implements Summary {
  /** A resource with its differences, which several hosts may share. */
  private record PlannedResource(String id, String differences) {}

  private final boolean details;

  /**
   * @param details whether to print every resource, and not only the settings that change
   */
  PlanSummary(boolean details) {
    this.details = details;
  }

  @Override
  public String text(RunState runState, RunEvent.Summary summary, Style style) {
    StringBuilder out = new StringBuilder();
    runState.plannedChanges.forEach(
        change -> out.append(style.strong(Format.continued(change.text()))).append('\n'));
    List<Event.ResourceDone> drifted =
        runState.drifted.stream().sorted(Comparator.comparing(Event.ResourceDone::host)).toList();
    section(out, details ? resources(drifted, style) : PlannedSettings.text(drifted, style));
    section(out, details ? "" : resources(unexplained(drifted), style));
    List<Event.Note> notes = new ArrayList<>(runState.notes);
    if (details) {
      runState.planDetails.forEach(
          e -> notes.add(new Event.Note(e.host(), e.component(), e.text())));
    }
    section(out, notes(notes));
    section(out, findings(runState, style));
    section(out, closedGates(runState, style));
    return out.append(out.isEmpty() ? "" : "\n")
        .append(result(runState, summary, style))
        .toString();
  }

  /** Returns the resources that could not be checked, on hosts that have no other change. */
  private static List<Event.ResourceDone> unexplained(List<Event.ResourceDone> drifted) {
    Set<String> changing =
        drifted.stream()
            .filter(each -> each.error() == null)
            .map(Event.ResourceDone::host)
            .collect(Collectors.toSet());
    return drifted.stream().filter(each -> !changing.contains(each.host())).toList();
  }

  private static void section(StringBuilder out, String text) {
    if (!text.isEmpty()) {
      out.append(out.isEmpty() ? "" : "\n").append(text);
    }
  }

  private String result(RunState runState, RunEvent.Summary summary, Style style) {
    boolean isComplete =
        summary.exitCode() == ExitCodes.DONE || summary.exitCode() == ExitCodes.WOULD_CHANGE;
    if (!isComplete && summary.unchanged() + summary.wouldChange() == 0) {
      return SummaryLine.nothing(runState, summary, "No plan was made", style);
    }
    String text =
        summary.exitCode() == ExitCodes.DONE
            ? "Nothing to change: " + summary.unchanged() + " unchanged"
            : summary.wouldChange() + " to change, " + summary.unchanged() + " unchanged";
    String saved = "";
    for (ResultEvent.PlanSaved plan : runState.savedPlans) {
      saved +=
          isComplete
              ? "Saved. To apply exactly this: groundwork install " + plan.file() + "\n"
              : "Not saved in " + plan.file() + ", because the plan has errors.\n";
    }
    return saved + SummaryLine.line(runState, summary, text, style);
  }

  /** Returns the resources by component and phase, each with its differences and its hosts. */
  private static String resources(List<Event.ResourceDone> drifted, Style style) {
    Map<String, Map<PlannedResource, Set<String>>> phases = new LinkedHashMap<>();
    for (Event.ResourceDone event : drifted) {
      phases
          .computeIfAbsent(event.component() + " · " + event.phase(), p -> new LinkedHashMap<>())
          .computeIfAbsent(
              new PlannedResource(event.resource(), differences(event, style)),
              resource -> new LinkedHashSet<>())
          .add(event.host());
    }
    StringBuilder out = new StringBuilder();
    phases.forEach((phase, hostsByResource) -> {
      out.append(out.isEmpty() ? "" : "\n").append(style.strong(phase)).append('\n');
      hostsByResource.forEach((resource, hosts) ->
          out.append("  ")
              .append(style.changed(Format.continued(resource.id())))
              .append(" on ")
              .append(Format.shortList(List.copyOf(hosts)))
              .append('\n')
              .append(resource.differences()));
    });
    return out.toString();
  }

  private static String differences(Event.ResourceDone event, Style style) {
    StringBuilder out = new StringBuilder();
    for (Difference difference : event.drift()) {
      out.append(Format.indent(DiffFormat.of(difference, style), "      ")).append('\n');
    }
    if (event.error() != null) {
      out.append("      not known yet: ").append(Format.continued(event.error())).append('\n');
    }
    return out.toString();
  }

  /** Returns the findings: problems to solve, or to know about, before the plan is applied. */
  private static String findings(RunState runState, Style style) {
    ConsoleLines lines = new ConsoleLines(style, ConsoleLines.Detail.NORMAL);
    return lines.merged(runState.findings).stream().distinct().collect(Collectors.joining("\n"));
  }

  /** Returns the gates that refuse a dry run, with their reasons. */
  private static String closedGates(RunState runState, Style style) {
    if (style.isScreen()) {
      return ErrorBlocks.text(runState.gates, style)
          + RunSummary.FailureReasons.text(runState, style);
    }
    StringBuilder out = new StringBuilder();
    for (Event.GateChecked gate : runState.gates) {
      if (!gate.verdict().equals("pass")) {
        String host = Objects.requireNonNullElse(gate.host(), "cluster");
        out.append(
                Format.joined(
                    host,
                    gate.component(),
                    "gate " + gate.gate(),
                    style.bad("closed"),
                    gate.explanation()))
            .append('\n');
      }
    }
    return out.toString();
  }

  private static String notes(List<Event.Note> notes) {
    StringBuilder out = new StringBuilder();
    for (Event.Note note : notes) {
      String host = note.host() == null ? "" : note.host();
      out.append(Format.joined(host, note.component(), note.text())).append('\n');
    }
    return out.toString();
  }

  /**
   * Formats a difference: as a unified diff for file content and other long texts, otherwise as the
   * observed and the wanted value.
   */
  private static final class DiffFormat {
    private static final int CONTEXT = 3;

    private DiffFormat() {}

    static String of(Difference difference, Style style) {
      if (difference.what().equals("content")) {
        return content(difference, style);
      }
      if (difference.kind() == Difference.Kind.OBJECT
          || (difference.seen().contains("\n") && difference.wanted().contains("\n"))) {
        return Format.continued(difference.what()) + "\n" + content(difference, style);
      }
      // What reset removes has no wanted value.
      String both =
          Stream.of(difference.seen(), difference.wanted())
              .filter(value -> !value.isEmpty())
              .collect(Collectors.joining(" -> "));
      return Format.continued(difference.what() + (both.isEmpty() ? "" : ": " + both));
    }

    private static String content(Difference difference, Style style) {
      List<String> seen = lines(difference.seen());
      List<String> wanted = lines(difference.wanted());
      List<String> diff =
          UnifiedDiffUtils.generateUnifiedDiff(
              "on the node", "wanted", seen, DiffUtils.diff(seen, wanted), CONTEXT);
      if (diff.isEmpty()) {
        return "content: differs, but the difference cannot be shown";
      }
      return String.join("\n", diff.stream().map(line -> paint(line, style)).toList());
    }

    private static List<String> lines(String text) {
      return text.isEmpty() ? List.of() : text.lines().toList();
    }

    private static String paint(String line, Style style) {
      if (line.startsWith("+")) {
        return style.good(line);
      }
      return line.startsWith("-") ? style.bad(line) : line;
    }
  }
}
