package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.agent.query.ExecResult;
import io.groundwork.inventory.OnChange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a command that only reads has found or written. */
public sealed interface ResultEvent extends Event {
  /** A command with which the user can try what was installed. */
  @Json("next")
  record CommandSuggested(@Unmasked String component, String purpose, String command)
      implements ResultEvent {}

  /**
   * What {@code status} shows at a terminal. Scripts get {@link Event.ClusterStatus}.
   *
   * @param passed the lines that need no attention, and say more than the table of the hosts
   */
  record StatusOverview(List<StatusProblem> problems, List<HostRow> rows, List<StatusLine> passed)
      implements ResultEvent {}

  /** Numbers of {@code status} that belong to none of its lines. Their labels are our own names. */
  record Measured(@Unmasked List<StatusSample> samples) implements ResultEvent {}

  /** An entry of a service's log, with its stack trace. */
  @Json("log")
  record LogMessage(
      @Unmasked String host, @Unmasked String service, Instant time, @NodeOutput String text)
      implements ResultEvent {}

  /** The result of {@code exec} that these hosts share. */
  @Json("exec")
  record Executed(@Unmasked List<String> hosts, @Json(inline = true) ExecResult result)
      implements ResultEvent {}

  /** The facts of a host were gathered. */
  @Json("facts")
  record FactsGathered(@Unmasked String host, FactsJson facts) implements ResultEvent {}

  /** The main changes of a plan, one for each component. */
  @Json("changes")
  record PlannedChanges(List<ComponentChange> components) implements ResultEvent {}

  /** A plan to save, with the random values of the hosts from which it has made new ids. */
  @Json("plan")
  record PlanSaved(String file, List<String> limit, List<String> only, Map<String, String> random)
      implements ResultEvent {}

  /**
   * A past run, read from its log or from the history on a node.
   *
   * @param host the node whose history has the run; null for a log
   * @param millis how long it took; null if unknown
   * @param exit its exit code; null if the run did not end, or if a node reports it
   * @param changed number of resources that were changed, or that a change was attempted for
   */
  @Json("run")
  record PastRun(
      @Unmasked @Nullable String host,
      String run,
      Instant began,
      String who,
      String command,
      String cluster,
      String version,
      @Nullable Long millis,
      @Nullable Integer exit,
      int changed,
      String result)
      implements ResultEvent {}

  /** A difference between two runs, in a time, change, gate or finding. A value may be empty. */
  @Json("difference")
  record RunsDiffer(
      @Unmasked @Nullable String host, String kind, String what, String first, String second)
      implements ResultEvent {}

  /** The HTML page of a run was written. */
  @Json("report")
  record PageWritten(String run, String file) implements ResultEvent {}

  /** A setting, as {@code explain} describes it. */
  @Json("setting")
  record SettingExplained(
      @Unmasked String name,
      @Unmasked String type,
      boolean required,
      boolean hostOnly,
      @Json("default") @Unmasked @Nullable String defaultValue,
      @Unmasked @Nullable String computedDefault,
      @Unmasked String meaning,
      OnChange.Effect effect,
      @Unmasked List<String> restarts,
      @Unmasked String change,
      @Unmasked @Nullable String see)
      implements ResultEvent {}

  /** A check, as {@code explain} describes it. */
  @Json("check")
  record CheckExplained(
      @Unmasked String id,
      @Unmasked String finds,
      @Unmasked String reportedBy,
      boolean acceptable,
      @Unmasked List<String> see)
      implements ResultEvent {}
}
