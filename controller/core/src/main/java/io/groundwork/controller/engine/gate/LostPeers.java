package io.groundwork.controller.engine.gate;

import io.groundwork.agent.query.HostAnswer.UnitActivity;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.SessionPool;
import io.groundwork.controller.report.Reason;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds, during one wait, a host or a needed service that will not come back by itself. */
final class LostPeers {
  private static final int QUERY_MILLIS = 10_000;

  /** Leaves time for a stop and a start by hand. */
  private static final int DOWN_SECONDS = 30;

  private final RunContext context;
  private final Gate gate;
  private final CrashLoop.Causes causes;
  private final Map<Gate.Suspect, CrashLoop> loops = new ConcurrentHashMap<>();

  LostPeers(RunContext context, Gate gate, CrashLoop.Causes causes) {
    this.context = context;
    this.gate = gate;
    this.causes = causes;
  }

  /** Returns a lost host of the gate's suspects. Asks it again, because it may have been busy. */
  Optional<StallCause> host() {
    SessionPool pool = context.sessionPool();
    return pool.unreportedLosses().stream()
        .filter(loss -> gate.suspects().stream().anyMatch(each -> each.host().equals(loss.host())))
        .filter(loss -> pool.ask(loss.host(), new NodeQuery.Clock(QUERY_MILLIS)).isFailed())
        .findFirst()
        .map(loss ->
            new Reason(loss.host(), "", "", loss.what() + ": " + loss.why(), loss.nextStep(), ""))
        .map(reason -> new StallCause(StallCause.Effect.BLOCKS, reason, null));
  }

  /** Describes a needed service that stays down or keeps crashing. */
  Optional<String> service() {
    return context.executor().map(gate.neededServices(), this::observe).stream()
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> observe(Gate.Suspect service) {
    return context
        .sessionPool()
        .ask(service.host(), new NodeQuery.UnitWork(service.unit(), QUERY_MILLIS))
        .optional()
        .flatMap(unit -> judge(service, unit))
        .map(text -> "on " + service.host() + ", " + text);
  }

  private Optional<String> judge(Gate.Suspect service, UnitActivity unit) {
    // A hand-back removes the unit. One that waits for its first start after a boot has no time.
    Long downSeconds = unit.isInstalled() && unit.isDown() ? unit.downSeconds() : null;
    if (downSeconds != null && downSeconds >= DOWN_SECONDS) {
      return Optional.of(service.unit() + " is down, and systemd does not restart it");
    }
    return loops
        .computeIfAbsent(service, each -> new CrashLoop(each, causes))
        .observe(unit, context.runInputs().ticker().nanos());
  }
}
