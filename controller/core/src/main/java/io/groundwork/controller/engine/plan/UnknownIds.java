package io.groundwork.controller.engine.plan;

import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;

/** A cluster has no phases while the id of a member is missing or contradictory. */
public final class UnknownIds {
  /** Why a command cannot plan for such a cluster. */
  public static final String CAUSE =
      "a member of the cluster has no id, or its disk has another id than the inventory";

  /** The next step. */
  public static final String NEXT = "Run 'groundwork check', which names the host.";

  private UnknownIds() {}

  /** Checks whether a component has hosts, but no phases. The hosts must have been read. */
  public static boolean affect(MemberComponent component, PlanContext hosts) {
    return !hosts.hostsWith(component.schema().name()).isEmpty()
        && component.installedPhases(hosts).isEmpty();
  }
}
