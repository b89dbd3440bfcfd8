package io.groundwork.controller.engine;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.GroupRestartPolicy;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Restarts hosts in the order of their names, and by rack once a test has given them racks. */
public final class FakeRacks implements RollingRestartPolicy, GroupRestartPolicy {
  public final Map<String, String> racks = new HashMap<>();
  public final List<Set<String>> sharingReplicas = new ArrayList<>();
  public boolean handsOver;
  private final RunScenario scenario;

  public FakeRacks(RunScenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
    return hosts.stream().sorted().toList();
  }

  @Override
  public @Nullable GroupRestartPolicy groups() {
    return racks.isEmpty() ? null : this;
  }

  @Override
  public String groupOf(String host) {
    return Objects.requireNonNull(racks.get(host));
  }

  @Override
  public @Nullable String obstacle(Set<String> hosts, NodeQueries nodeQueries) {
    return sharingReplicas.stream().anyMatch(hosts::containsAll) ? "they share replicas" : null;
  }

  @Override
  public List<Gate> stopGates(String host) {
    return stopGates(Set.of(host));
  }

  @Override
  public List<Gate> stopGates(Set<String> hosts) {
    return List.of(scenario.open("broker", new TreeSet<>(hosts) + " may go", null));
  }

  @Override
  public List<Step> stepsBetweenRestarts(String host) {
    return handsOver
        ? List.of(new HandOver(host + " hands over", "broker", Duration.ZERO, scenario.journal))
        : List.of();
  }

  private record HandOver(String name, String component, Duration timeout, ActionJournal journal)
      implements Step {
    @Override
    public Verdict run(NodeChanges nodeChanges) {
      journal.add(name);
      return new Verdict.Pass("done");
    }
  }
}
