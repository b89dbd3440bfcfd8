package io.groundwork.controller.engine.plan;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.PlanFile;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A plan that was saved with {@code plan --out} and reviewed. It applies only while a new plan is
 * the same: the machines have the same differences from the inventory, and would be changed to the
 * same state.
 */
public final class SavedPlan {
  /** Each read returns another value. Components make ids of new clusters from it. */
  private static final PathState RANDOM = new PathState("/proc/sys/kernel/random/uuid");

  private static final int NAMED = 3;

  private final Path file;
  private final RunLog log;
  private final LogEntry inputs;

  private SavedPlan(Path file, RunLog log) {
    this.file = file;
    this.log = log;
    this.inputs = log.first("plan");
  }

  /**
   * Reads a saved plan.
   *
   * @param version the version of Groundwork that would apply it
   * @throws InvalidInputException if it is no plan, is damaged, or was made by a later version
   */
  public static SavedPlan read(Path file, String version) {
    if (!Files.isRegularFile(file)) {
      throw unusable(file, "there is no such file", "Check the path, or make a new plan.");
    }
    RunLog log;
    try {
      log = RunLog.read(file);
    } catch (IOException e) {
      throw unusable(file, "cannot be read: " + e.getMessage(), "Check its permissions.");
    }
    if (log.entries().isEmpty() || !log.entries().get(0).kind().equals("start")) {
      throw unusable(
          file,
          "it is not a plan that 'groundwork plan --out FILE' has saved",
          "If it is the inventory, use -i " + file + ".");
    }
    long changes = log.first("summary").number("would_change");
    if (log.damaged() > 0 || !log.ended() || changes != log.of("resource").size()) {
      throw unusable(
          file, "the file is damaged or incomplete", "Make a new plan, or copy it again.");
    }
    if (log.of("plan").isEmpty()) {
      throw unusable(
          file, "it is the log of a run", "Save a plan with 'groundwork plan --out FILE'.");
    }
    String other = log.first("start").text("version");
    if (isLater(other, version)) {
      throw unusable(
          file,
          "it was made by Groundwork " + other + ", and this is " + version,
          "Apply it with that version, or make and review a new plan with this one.");
    }
    return new SavedPlan(file, log);
  }

  /** A later version may plan steps that this one cannot compare; an earlier one does not. */
  private static boolean isLater(String other, String version) {
    Version saved = Version.tryParse(other);
    Version own = Version.tryParse(version);
    return saved != null && own != null && saved.compareTo(own) > 0;
  }

  private static InvalidInputException unusable(Path file, String why, String next) {
    return new InvalidInputException("plan " + file, why, next);
  }

  /** Returns the inventory that the plan was made from. */
  public String inventory() {
    return log.inventory();
  }

  /** Returns the hosts and roles that the plan was limited to; empty for all. */
  public List<String> limit() {
    return inputs.list("limit");
  }

  /** Returns the components that the plan was limited to; empty for all. */
  public List<String> only() {
    return inputs.list("only");
  }

  /** Returns the random values of the hosts, to be saved with a plan. */
  public static Map<String, String> randomValues(PlanContext planContext) {
    Map<String, String> values = new TreeMap<>();
    planContext
        .facts()
        .forEach((host, facts) -> {
          facts.answer(RANDOM).optionalText().ifPresent(text -> values.put(host, text.strip()));
        });
    return values;
  }

  /** Returns the context with the random values of the plan, so that new ids are as reviewed. */
  public PlanContext withSavedRandomValues(PlanContext planContext) {
    Map<?, ?> values = inputs.fields().get("random") instanceof Map<?, ?> map ? map : Map.of();
    Map<String, Facts> facts = new LinkedHashMap<>(planContext.facts());
    facts.replaceAll((host, each) ->
        each.answer(RANDOM) instanceof Fact.FileText random
                && values.get(host) instanceof String value
            ? each.with(RANDOM, new Fact.FileText(random.file(), value))
            : each);
    return planContext.withFacts(facts);
  }

  /**
   * Refuses to continue if a new plan is not the same for all hosts that take part in this run.
   * Unreachable hosts and the other members of their clusters do not.
   *
   * @throws RunAbortedException if it is not; what has changed was reported for each host
   */
  public void requireSame(RunContext context, ClusterPlan plan) {
    PlannedChanges reviewed = new PlannedChanges();
    Set<String> missing = new LinkedHashSet<>(context.runInputs().inventory().hosts().keySet());
    missing.removeAll(plan.planContext().facts().keySet());
    for (LogEntry entry : log.of("resource")) {
      if (!missing.contains(entry.host())) {
        reviewed.add(entry);
      }
    }
    Map<String, List<String>> reasons =
        reviewed.comparedWith(
            changes(plan, InventorySecrets.mask(context.runInputs().inventory())));
    reasons.forEach((host, each) -> context.report(failure(host, each)));
    if (!reasons.isEmpty()) {
      throw new RunAbortedException("the plan no longer applies");
    }
  }

  private static PlannedChanges changes(ClusterPlan plan, UnaryOperator<String> mask) {
    PlannedChanges changes = new PlannedChanges();
    for (List<Item> items : plan.itemsByHost().values()) {
      for (Item item : items) {
        if (item.hasDrift()) {

          changes.add(
              item.hostPhase().host(),
              item.hostPhase().phase().component(),
              item.resource().id(),
              PlanFile.recorded(item.observation().drift().differences(), mask));
        }
      }
    }
    return changes;
  }

  private Event.Failed failure(String host, List<String> reasons) {
    int more = reasons.size() - NAMED;
    return new Event.Failed(
        host,
        "changed since the plan was made",
        String.join("; ", reasons.subList(0, Math.min(NAMED, reasons.size())))
            + (more > 0 ? "; and " + more + " more" : ""),
        "Nothing was changed. Make and review a new plan: groundwork plan --out " + file,
        ExitCodes.FAILED);
  }
}
