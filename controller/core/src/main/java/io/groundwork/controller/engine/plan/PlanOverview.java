package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.agent.resource.RuntimeChange;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.ComponentChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.ResultEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Summarizes a plan: what happens to each component, from which version to which, and where. */
public final class PlanOverview {
  private final ClusterPlan plan;
  private final PlanEffects planEffects;
  private final ToLongFunction<String> secondsToRestart;

  /**
   * @param secondsToRestart estimates how long a member of a component takes to restart and to
   *     serve again; 0 if unknown
   */
  public PlanOverview(
      ClusterPlan plan, PlanEffects planEffects, ToLongFunction<String> secondsToRestart) {
    this.plan = plan;
    this.planEffects = planEffects;
    this.secondsToRestart = secondsToRestart;
  }

  /**
   * Reports the changes, then the rounds of clusters that restart in groups. Returns the changes.
   */
  public ResultEvent.PlannedChanges report(EventSink events) {
    ResultEvent.PlannedChanges changes = changes();
    events.add(changes);
    plan.phaseList().phases().stream().flatMap(this::rounds).distinct().forEach(events::add);
    return changes;
  }

  private Stream<Event.Note> rounds(Phase phase) {
    RollingRestartPolicy policy = phase.rollingRestartPolicy();
    List<RestartGroup> groups = planEffects.restartGroups(phase);
    if (policy == null || policy.groups() == null || groups.isEmpty()) {
      return Stream.of();
    }
    String order =
        "restarts in "
            + Format.count(groups.size(), "round")
            + ": "
            + RestartGroup.describe(groups);
    return Stream.concat(Stream.of(order), groups.stream().flatMap(g -> g.reasons().stream()))
        .map(text -> new Event.Note(null, phase.component(), text));
  }

  /** Returns the changes in the order of the run; without components that stay as they are. */
  private ResultEvent.PlannedChanges changes() {
    Map<String, List<Phase>> phases = new LinkedHashMap<>();
    for (Phase phase : plan.phaseList().phases()) {
      phases.computeIfAbsent(phase.component(), name -> new ArrayList<>()).add(phase);
    }
    List<ComponentChange> changes = new ArrayList<>();
    phases.forEach((component, all) -> {
      List<Item> items = items(component);
      if (items.stream().anyMatch(Item::hasDrift)) {
        changes.add(change(component, all, items));
      }
    });
    return new ResultEvent.PlannedChanges(changes);
  }

  private List<Item> items(String component) {
    return plan.itemsByHost().keySet().stream()
        .sorted()
        .flatMap(host -> plan.items(host).stream())
        .filter(item -> item.component().equals(component))
        .toList();
  }

  private ComponentChange change(String component, List<Phase> phases, List<Item> items) {
    Set<String> hosts = new LinkedHashSet<>();
    items.stream().filter(Item::hasDrift).forEach(item -> hosts.add(item.host()));
    Set<String> from = new TreeSet<>();
    Set<String> to = new TreeSet<>();
    items.forEach(item -> version(item, from, to));
    Set<String> starts = new LinkedHashSet<>();
    Set<String> restarts = new LinkedHashSet<>();
    boolean isCluster = false;
    long seconds = 0;
    for (Phase phase : phases) {
      List<RestartGroup> order = planEffects.restartGroups(phase);
      starts.addAll(planEffects.starts(phase));
      order.forEach(group -> restarts.addAll(group.hosts()));
      boolean inTurn = phase.rollingRestartPolicy() != null && !order.isEmpty();
      isCluster |= inTurn;
      seconds += inTurn ? order.size() * secondsToRestart.applyAsLong(component) : 0;
    }
    return new ComponentChange(
        component,
        String.join(", ", from),
        String.join(", ", to),
        List.copyOf(hosts),
        List.copyOf(starts),
        List.copyOf(restarts),
        isCluster,
        seconds);
  }

  /**
   * Adds the versions of an archive that changes. Archives are unpacked to a directory named after
   * their version, and a link beside it names the version in use.
   */
  private void version(Item item, Set<String> from, Set<String> to) {
    if (!(item.resource() instanceof Archive archive) || isTool(item, archive)) {
      return;
    }
    int slash = archive.path().lastIndexOf('/');
    String current = archive.path().substring(0, slash) + "/current";
    List<Difference> link =
        plan.items(item.host()).stream()
            .filter(other -> other.resource() instanceof Link l && l.path().equals(current))
            .flatMap(other -> other.observation().drift().differences().stream())
            .toList();
    if (item.hasDrift() || !link.isEmpty()) {
      to.add(archive.path().substring(slash + 1));
      link.stream().map(Difference::seen).filter(seen -> !seen.isEmpty()).forEach(from::add);
    }
  }

  /** Checks whether an archive has a program beside the component's own, such as helm or crictl. */
  private boolean isTool(Item item, Archive archive) {
    return !archive.path().contains("/" + item.component() + "/")
        && plan.items(item.host()).stream()
            .map(Item::resource)
            .flatMap(
                each -> each instanceof RuntimeChange all ? all.links().stream() : Stream.of(each))
            .anyMatch(
                each -> each instanceof ProgramLinks links && links.tree().equals(archive.path()));
  }
}
