package io.groundwork.controller.engine.apply;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.PendingStages.Entry;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The numbered stages of one install. The list is a forecast: the components are asked again when
 * their turn has come, so a stage may drop out or join.
 */
public final class StageList {
  /** Stands for the phases of all components, which {@link StageRunner} applies itself. */
  static final Entry PHASES =
      new Entry(
          "",
          Stage.live(
              Timing.PHASES, "the hosts get the state of the inventory", Set.of(), () -> {}));

  private final RunContext context;
  private final Map<String, LiveStages> live;
  private final List<Entry> expected = new ArrayList<>();
  private int begun;

  /** Creates an empty list, for the stages of all components. */
  public StageList(RunContext context) {
    this(context, new LinkedHashMap<>());
    for (Component component : context.components()) {
      live.put(component.schema().name(), component.liveStages(new StageControl(context)));
    }
  }

  StageList(RunContext context, Map<String, LiveStages> live) {
    this.context = context;
    this.live = live;
  }

  public Collection<LiveStages> live() {
    return live.values();
  }

  /**
   * Plans an install, and lists its stages. Changes nothing.
   *
   * @param bytesPerSecond the rate at which a member may copy data
   */
  public ClusterPlan plan(PlanContext present, long bytesPerSecond) {
    PlanContext target = present;
    for (LiveStages each : live()) {
      target = each.target(target);
    }
    PendingStages pending = new PendingStages(context, target);
    ClusterPlan plan = pending.planWithPreview(new LiveCheckRunner(context).installPhases(target));
    (plan.hasDrift() ? pending.all() : pending.at(Timing.MAINTENANCE))
        .forEach(each -> pending.requireWithinScope(each.stage()));
    expect(plan, bytesPerSecond);
    return plan;
  }

  /** Lists the stages around a plan that exists already. */
  public StageList expect(ClusterPlan plan, long bytesPerSecond) {
    if (plan.hasDrift()) {
      expected.addAll(new PendingStages(context, plan.planContext()).all());
      expected.add(PHASES);
    }
    List<Resource> drifted = plan.drifted().map(ClusterPlan.Item::resource).toList();
    live.forEach((component, stages) ->
        stages
            .expect(plan.planContext(), drifted, bytesPerSecond)
            .forEach(stage -> expected.add(new Entry(component, stage))));
    expected.sort(Comparator.comparing(each -> each.stage().timing()));
    return this;
  }

  private Stream<Stage> stages() {
    return expected.stream().map(Entry::stage);
  }

  /** Returns what cannot be taken back after the expected stages, in sentences. */
  public List<String> consequences() {
    return stages().map(Stage::consequence).filter(Objects::nonNull).distinct().toList();
  }

  /** Checks whether the list has a stage of this timing. */
  public boolean expects(Timing timing) {
    return stages().anyMatch(stage -> stage.timing() == timing);
  }

  /** Reports the list, unless the phases are all that it has. */
  public void report() {
    if (!expected.equals(List.of(PHASES))) {
      for (int i = 0; i < expected.size(); i++) {
        Entry each = expected.get(i);
        String component = each.component().isEmpty() ? "" : each.label() + ": ";
        context.note(null, "", (i + 1) + ". " + component + each.stage().text());
      }
    }
  }

  /** Returns the live stages of a timing that are left. */
  List<Entry> due(Timing timing, PlanContext present) {
    List<Entry> due = new ArrayList<>();
    live.forEach((component, stages) ->
        stages.due(timing, present).forEach(stage -> due.add(new Entry(component, stage))));
    return due;
  }

  /** Reports that the first of these stages begins, and returns it. All have the same timing. */
  Entry begin(List<Entry> due) {
    Entry first = due.get(0);
    long later =
        stages().filter(each -> each.timing().compareTo(first.stage().timing()) > 0).count();
    long all = Math.max(expected.size(), begun + due.size() + later);
    begun++;
    if (all > 1 || !first.equals(PHASES)) {
      String text = "stage " + begun + " of " + all + ": " + first.stage().text();
      context.note(null, first.label(), text);
    }
    return first;
  }

  /** Returns the number of stages that have begun. */
  int begun() {
    return begun;
  }
}
