package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Defines how a member stores the server list. A change between the first and the last mode, in
 * either direction, goes through the second.
 *
 * <p>Reason: as soon as a member with dynamic reconfiguration has been the leader, the list has a
 * version. A member without it that looks for a leader fails repeatedly when it receives a newer
 * version of a list that is not identical to its own, and the client port is part of the list.
 * After a direct change of only some members, the others could not rejoin after a restart, and an
 * election among all might find no quorum. (Tested with 3.6.4, 3.8.6 and 3.9.5.)
 */
enum MembershipMode {
  /** In zoo.cfg, so that every change requires a restart. */
  PLAIN,
  /** In zoo.cfg, with client ports. */
  PORTS,
  /**
   * In a separate file that is used at the start; ZooKeeper itself maintains the list while it
   * runs.
   */
  DYNAMIC;

  static MembershipMode wanted(Ensemble ensemble) {
    boolean dynamic = ensemble.members().stream().anyMatch(m -> m.settings().dynamicReconfig());
    return dynamic && !ensemble.isStandalone() ? DYNAMIC : PLAIN;
  }

  /**
   * Returns the mode that a run writes. A recovery leaves a switch where it stands: a rebuilt
   * member gets the mode that all have, or else the one that works beside both others.
   */
  static MembershipMode target(PlanContext planContext, Ensemble ensemble) {
    List<MembershipMode> kept =
        planContext.inventory().keepsStages() ? started(planContext, ensemble) : List.of();
    if (kept.isEmpty()) {
      return wanted(ensemble);
    }
    return kept.size() == 1 ? kept.get(0) : PORTS;
  }

  /** Returns the distinct modes of the members' last starts. */
  static List<MembershipMode> started(PlanContext planContext, Ensemble ensemble) {
    return ensemble.reachable().stream()
        .filter(Member::hasStarted)
        .map(member -> of(planContext.facts(member.host())))
        .distinct()
        .toList();
  }

  /** Returns the modes of all running members. */
  static List<MembershipMode> running(PlanContext planContext, Ensemble ensemble) {
    List<MembershipMode> forms = new ArrayList<>();
    for (Member member : ensemble.members()) {
      Facts facts = planContext.facts(member.host());
      if (ServerLists.isRunning(facts)) {
        forms.add(of(facts));
      }
    }
    return forms;
  }

  /** Returns the mode with which the unit was last started. */
  static MembershipMode of(Facts facts) {
    ServiceStartRecord record = new InstalledMachine(facts).lastStart(ZooKeeper.UNIT).orElse(null);
    if (record != null && record.unitFile().contains(" " + DynamicReconfig.RUN_CFG + "\n")) {
      return DYNAMIC;
    }
    return ServerLists.started(facts).orElse("").contains(";") ? PORTS : PLAIN;
  }

  /**
   * Checks whether a running member would need a direct change between the first and the last mode.
   */
  boolean isFarFrom(List<MembershipMode> running) {
    return this != PORTS && running.stream().anyMatch(mode -> mode != this && mode != PORTS);
  }
}
