package io.groundwork.controller.engine.gate;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.Issue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Passes when the clock agrees with those of other hosts, within the limit of the preflight check.
 * A broker with a clock in the future would delete messages before their time.
 *
 * @param others hosts to compare with; this machine's clock counts, too, if they are few
 */
public record ClockCorrect(String host, List<String> others) implements Gate {
  private static final long MOST_MILLIS = 30_000;
  private static final int COMPARED = 3;
  private static final int CLOCK_MILLIS = 30_000;

  /**
   * Checks the machines of an unfinished round of reboots that a plan changes. The round may have
   * stopped because of a clock.
   *
   * @return a failure if a gate stays closed; the gate has been reported
   */
  public static List<Event.Failed> afterReboots(RunContext context, ClusterPlan plan) {
    Map<String, Facts> facts = plan.planContext().facts();
    List<Gate> gates = new ArrayList<>();
    facts.forEach((host, own) -> {
      if (new InstalledMachine(own).isInRoundOfReboots() && plan.hasDrift(host)) {
        gates.add(
            new ClockCorrect(
                host, facts.keySet().stream().filter(other -> !other.equals(host)).toList()));
      }
    });
    return new GateRunner(context, plan.phaseList())
        .withShortTimeouts().findClosedGates(gates).keySet().stream()
            .map(gate ->
                new Issue(
                        "nothing was started",
                        "its clock is wrong after a reboot, see the closed gate above",
                        "Set the clock, then run the command again.")
                    .failure(gate.host()))
            .toList();
  }

  @Override
  public String component() {
    return "reboot";
  }

  /** Allows for the first time synchronization. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(90);
  }

  @Override
  public String name() {
    return "clock correct";
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    OptionalLong own = offset(host, nodeQueries);
    if (own.isEmpty()) {
      return new Verdict.NotYet("it did not return its time");
    }
    List<Long> offsets = new ArrayList<>();
    for (int i = 0; i < others.size() && offsets.size() < COMPARED; i++) {
      offset(others.get(i), nodeQueries).ifPresent(offsets::add);
    }
    if (offsets.size() % 2 == 0) {
      offsets.add(0L);
    }
    offsets.sort(null);
    long off = own.getAsLong() - offsets.get(offsets.size() / 2);
    String text =
        Format.time(Math.abs(off)) + (off < 0 ? " behind" : " ahead of") + " the other clocks";
    return Math.abs(off) <= MOST_MILLIS
        ? new Verdict.Pass(text)
        : new Verdict.NotYet(text + ". Set the clock, and keep it synchronized");
  }

  /** Returns how far a host's clock is ahead of this machine's. */
  private static OptionalLong offset(String host, NodeQueries nodeQueries) {
    return nodeQueries
        .ask(host, new NodeQuery.Clock(CLOCK_MILLIS))
        .mapOrElse(
            time -> OptionalLong.of(time.value() - System.currentTimeMillis()),
            OptionalLong.empty());
  }
}
