package io.groundwork.controller.engine.gate;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.List;

/** Lets {@link GateRunner} repeat, time and report a step as it does a gate. */
public record PolledStep(Step step, NodeChanges nodeChanges) implements Gate {

  @Override
  public String name() {
    return step.name();
  }

  @Override
  public String component() {
    return step.component();
  }

  /** Makes the step wait until the reading gates have passed, unless they need it. */
  @Override
  public boolean writes() {
    return !step.opensGates();
  }

  @Override
  public Duration timeout() {
    return step.timeout();
  }

  @Override
  public boolean extendsOnProgress() {
    return step.extendsOnProgress();
  }

  @Override
  public List<Suspect> suspects() {
    return step.suspects();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return step.run(nodeChanges);
  }

  @Override
  public List<StallCause> stallCauses(NodeQueries nodeQueries) {
    return step.stallCauses(nodeQueries);
  }

  @Override
  public boolean isAdvancing() {
    return step.isAdvancing();
  }
}
