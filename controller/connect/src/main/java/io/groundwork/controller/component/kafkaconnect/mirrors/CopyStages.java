package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ClusterConnectors;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Repairs the copies of installed mirrors. No resource can do that: only a worker's host must reach
 * the source, and only a broker's host may alter topics.
 *
 * <p>The repair comes first, so that the checks of the run find a mirror that works again. What
 * fails then is tried again at the end, when install has repaired the cluster.
 */
public final class CopyStages implements LiveStages {
  private final RunControl run;
  private final Map<Mirror, CopyPlan> plans = new LinkedHashMap<>();
  private final Set<Timing> done = EnumSet.noneOf(Timing.class);
  private boolean isOutdated;

  /** Whether this run may restart workers that still lack the {@link MirrorAdminJar}. */
  private boolean addsAdmin;

  public CopyStages(RunControl run) {
    this.run = run;
  }

  @Override
  public List<Stage> expect(
      PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
    readAll(planContext);
    isOutdated = !drifted.isEmpty();
    addsAdmin =
        drifted.stream()
                .anyMatch(
                    each -> each instanceof Service service && service.unit().equals(Worker.UNIT))
            && Workers.of(planContext).filter(each -> !each.haveMirrorAdmin()).isPresent()
            && !ListedMirror.all(planContext.inventory()).isEmpty();
    return repairs(Timing.PREPARATION);
  }

  /** The connectors may name the admin client only after the last worker has restarted with it. */
  private Stage useAdmin(PlanContext present) {
    return Stage.live(
        Timing.FOLLOW_UP,
        "the mirrors give new copies higher limits from now on",
        Set.of(),
        () -> {
          addsAdmin = false;
          run.plan(
                  present,
                  run.phases(present, run.changeableHosts(), Set.of(Worker.NAME)).stream()
                      .filter(phase -> phase.has(KafkaConnector.class))
                      .toList())
              .finish();
        });
  }

  @Override
  public void reportUnfinished() {
    plans.forEach((mirror, plan) -> report(mirror, plan, Event.Outcome.WOULD_CHANGE));
  }

  @Override
  public List<Finding> review() {
    return isOutdated ? List.of() : objections(Level.WARNING);
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    if (timing == Timing.PREPARATION) {
      return repairs(timing);
    } else if (timing != Timing.FOLLOW_UP || done.contains(timing)) {
      return List.of();
    }
    if (addsAdmin) {
      PlanContext restarted = run.refreshFacts(present);
      if (Workers.of(restarted).filter(Workers::haveMirrorAdmin).isPresent()) {
        return List.of(useAdmin(restarted));
      }
    }
    if (isOutdated) {
      readAll(present);
      isOutdated = false;
    }
    List<Stage> left = repairs(timing);
    if (left.isEmpty()) {
      finish(timing);
    }
    return left;
  }

  private void readAll(PlanContext planContext) {
    plans.clear();
    Workers workers =
        run.selectedComponents().contains(Worker.NAME)
            ? Workers.of(planContext).orElse(null)
            : null;
    if (workers == null
        || workers.running().isEmpty()
        || !ClusterTopics.canBeRead(workers.brokers())
        || !run.changeableHosts().contains(workers.queried().name())) {
      return;
    }
    for (Mirror mirror : Mirror.all(planContext.inventory(), workers)) {
      try {
        plans.put(mirror, read(mirror));
      } catch (IOException e) {
        // A standby must stay changeable while its source is away.
        run.note(
            null,
            Worker.NAME,
            "mirror "
                + mirror.name()
                + ": the settings of its copies were not compared: "
                + e.getMessage());
      }
    }
  }

  private CopyPlan read(Mirror mirror) throws IOException {
    ConnectorState connector = CopyStep.connector(mirror, run.nodeQueries());
    CopyPlan plan = new CopyPlan(mirror, run.nodeQueries());
    return connector == null || connector.isRetired()
        ? plan
        : plan.compareRecorded(
            CopyStep.copied(mirror, connector)::hasTopic,
            connector.hasFailure() ? CopyPlan.Headroom.ALL : CopyPlan.Headroom.CHANGED);
  }

  private List<Stage> repairs(Timing timing) {
    List<Mirror> mirrors =
        plans.entrySet().stream()
            .filter(each -> !each.getValue().changes().isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    Runnable steps =
        () -> {
          mirrors.forEach(mirror ->
              run.run(new CopyStep(mirror, nodeChanges -> repair(mirror, timing, nodeChanges))));
          isOutdated = true;
          finish(timing);
        };
    return mirrors.isEmpty() || done.contains(timing)
        ? List.of()
        : List.of(
            Stage.live(
                timing,
                "the mirrors' copies get the cleanup and limits of their sources",
                Set.of(),
                steps));
  }

  private void finish(Timing timing) {
    done.add(timing);
    if (timing == Timing.FOLLOW_UP) {
      objections(Level.ERROR).forEach(run::report);
    }
  }

  private List<Finding> objections(Level level) {
    return plans.values().stream().flatMap(plan -> plan.objections(level).stream()).toList();
  }

  private Verdict repair(Mirror mirror, Timing timing, NodeChanges nodeChanges) throws IOException {
    try {
      CopyPlan plan = read(mirror);
      Verdict applied = plan.apply(nodeChanges);
      report(mirror, plan, Event.Outcome.CHANGED);
      resume(mirror, nodeChanges);
      return applied;
    } catch (IOException e) {
      if (timing == Timing.FOLLOW_UP) {
        throw e;
      }
      return new Verdict.Pass("checked again at the end of the run: " + e.getMessage());
    }
  }

  /**
   * Restarts what a refused message has stopped. A connector of version 1.2.0 would create further
   * copies wrongly, so it gets its filters.
   */
  private static void resume(Mirror mirror, NodeChanges nodeChanges) throws IOException {
    ClusterConnectors cluster = ClusterConnectors.read(mirror.workers(), nodeChanges);
    String name = mirror.selection().messagesConnector();
    ConnectorState present = cluster.byName().get(name);
    if (present == null) {
      return;
    }
    ConnectorState.Target running = ConnectorState.Target.RUNNING;
    ConnectQuery<Answer.Text> change;
    if (!present.settings().containsKey(MirrorConnector.CONFIG_FILTER)) {
      Map<String, String> settings =
          MirrorConnectors.filters(mirror.listed().inventory(), mirror.workers());
      settings.putAll(present.settings());
      change = new ConnectQuery.Put(cluster.port(), name, settings, running, Mirror.QUERY_MILLIS);
    } else if (present.hasFailure()) {
      change = new ConnectQuery.Restart(cluster.port(), name, Mirror.QUERY_MILLIS);
    } else {
      return;
    }
    var _ = nodeChanges.change(cluster.host(), change).orThrow();
    if (present.connector().state() == running.state()) {
      var unusedState =
          nodeChanges
              .ask(
                  cluster.host(),
                  ConnectQuery.Await.after(cluster.port(), name, running, false, true))
              .orThrow();
    }
  }

  private void report(Mirror mirror, CopyPlan plan, Event.Outcome outcome) {
    if (!plan.drift().isEmpty()) {
      run.report(
          new Event.ResourceDone(
              mirror.host(),
              Worker.NAME,
              "Mirrors",
              "copies of mirror " + mirror.name(),
              outcome,
              plan.drift(),
              0,
              null));
    }
  }
}
