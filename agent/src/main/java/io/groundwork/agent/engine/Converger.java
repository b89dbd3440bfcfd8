package io.groundwork.agent.engine;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Applies a resource: observe, apply if there is drift, observe again. If drift remains, the
 * resource is reported as stuck. So a second run changes nothing.
 */
public final class Converger {
  /** Follows the id of a resource in its error. */
  public static final String NOT_APPLIED = " could not be applied · ";

  private static final int SHOWN = 80;
  private final Node node;
  private final DriftDetector driftDetector;

  public Converger(Node node) {
    this.node = node;
    this.driftDetector = new DriftDetector(node);
  }

  /** Applies one resource. */
  public Outcome apply(Resource resource) {
    long start = System.nanoTime();
    Outcome before = driftDetector.observe(resource);
    if (before.error() != null || before.drift().isEmpty()) {
      return before;
    }
    String error = applyAndVerify(resource, before.drift());
    return new Outcome(before.drift(), Clock.millisSince(start), error);
  }

  private @Nullable String applyAndVerify(Resource resource, Drift drift) {
    try {
      resource.apply(node, drift);
    } catch (IOException | RuntimeException | LinkageError e) {
      return resource.id()
          + NOT_APPLIED
          + ErrorMessages.describe(e)
          + " · "
          + ErrorMessages.nextStep(e);
    }
    Outcome after = driftDetector.observeApplied(resource);
    if (after.error() != null) {
      return after.error();
    }
    return after.drift().isEmpty() ? null : describeRemainingDrift(resource, after.drift());
  }

  private static String describeRemainingDrift(Resource resource, Drift drift) {
    StringBuilder text = new StringBuilder(resource.id());
    text.append(" still differs after it was applied · ");
    String comma = "";
    for (Difference each : drift.differences()) {
      text.append(comma).append(each.what());
      if (!each.seen().isEmpty() || !each.wanted().isEmpty()) {
        text.append(" is '").append(brief(each.seen()));
        text.append("', expected '").append(brief(each.wanted())).append('\'');
      }
      comma = ", ";
    }
    return text.append(" · Find out what changes it back, then run the command again.").toString();
  }

  private static String brief(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
