package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.engine.ClusterMembers;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.report.Event;
import io.groundwork.inventory.Host;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Determines which hosts may change while members of their clusters cannot be reached. */
public final class ChangeableHosts {
  private final RunContext context;
  private final RunInputs runInputs;
  private final ClusterMembers clusterMembers;
  private final Absence absence;
  private final boolean keepsFailedDisks;

  /** What a cluster may do without its unreachable members, if its components allow it. */
  public enum Absence {
    /** Nothing: all its hosts are left out. */
    NO_CHANGE,
    /** Any change that the remaining members can bear, such as a rolling restart. */
    PLANNED_CHANGE,
    /** Only a repair. If the plan is more than that, the review selects the hosts again. */
    REPAIR,
    /** A repair that rebuilds or removes one host. */
    REPLACEMENT;

    boolean isRepair() {
      return this == REPAIR || this == REPLACEMENT;
    }
  }

  public ChangeableHosts(RunContext context, Absence absence) {
    this(context, absence, false);
  }

  /**
   * @param keepsFailedDisks whether a host with {@link UnreadableParts} stays in as a whole
   */
  ChangeableHosts(RunContext context, Absence absence, boolean keepsFailedDisks) {
    this.context = context;
    this.absence = absence;
    this.keepsFailedDisks = keepsFailedDisks;
    this.runInputs = context.runInputs();
    this.clusterMembers =
        new ClusterMembers(runInputs.inventory(), runInputs.components().values());
  }

  /**
   * Returns a plan context without the hosts that must not change, and reports these.
   *
   * @param reached the facts of all reachable hosts, and the names of the others
   */
  public PlanContext select(PlanContext reached) {
    return select(reached, reached.archives());
  }

  PlanContext select(PlanContext reached, Map<String, ArchiveFile> archives) {
    if (keepsFailedDisks) {
      return withoutBlocked(reached, archives);
    }
    UnreadableParts parts = new UnreadableParts(context, reached);
    PlanContext usable =
        absence.isRepair() && parts.areSpare()
            ? reached
            : reached.withUnreachable(parts.dropHosts());
    return new UnreadableParts(context, withoutBlocked(usable, archives)).leftOut();
  }

  /** Selects again after hosts were lost, and reports those whose clusters go on without them. */
  PlanContext withoutLost(PlanContext hosts, Set<String> lost) {
    PlanContext rest = select(hosts.withUnreachable(lost));
    Set<String> absent = new TreeSet<>(lost);
    absent.retainAll(rest.unreachable());
    reportAbsent(absent);
    return rest;
  }

  private PlanContext withoutBlocked(PlanContext reached, Map<String, ArchiveFile> archives) {
    boolean allowsAbsence = absence != Absence.NO_CHANGE;
    Map<String, String> obstacles = allowsAbsence ? obstacles(reached) : Map.of();
    Set<String> absent = new TreeSet<>();
    Set<String> blocking = new TreeSet<>();
    for (String host : reached.unreachable()) {
      boolean isAbsent = allowsAbsence && obstacle(host, obstacles) == null;
      (isAbsent ? absent : blocking).add(host);
    }
    Map<String, String> blocked = clusterMembers.blockedHosts(blocking);
    Map<String, Facts> changeable = new LinkedHashMap<>();
    for (Host host : runInputs.inventory().hosts().values()) {
      Facts facts = reached.facts().get(host.name());
      String cause = blocked.get(host.name());
      if (facts != null && cause != null) {
        context.hostOutcomes().markBlocked(host.name());
        String why = obstacle(cause, obstacles);
        report(
            host.name(),
            "left unchanged: no connection to "
                + cause
                + ", a member of its cluster"
                + (why == null ? "" : "; " + why));
      } else if (facts != null) {
        changeable.put(host.name(), facts);
      }
    }
    return new PlanContext(runInputs.inventory(), changeable, archives, absent);
  }

  /** Reports hosts whose clusters change without them. */
  void reportAbsent(Set<String> absent) {
    absent.forEach(host ->
        report(
            host,
            "the other members of its clusters change without it; run this command again when it "
                + (context.sessionPool().copyFailure(host).isPresent()
                    ? "is rebuilt"
                    : "can be reached")));
  }

  private void report(String host, String text) {
    runInputs.events().add(new Event.Note(host, "", text));
  }

  /** Returns why clusters must not change without their unreachable members, by cluster. */
  private Map<String, String> obstacles(PlanContext reached) {
    Map<String, String> obstacles = new LinkedHashMap<>();
    for (Component component : runInputs.components().values()) {
      String cluster = ClusteredComponent.clusterOf(component, runInputs.inventory());
      boolean lacksMembers =
          cluster != null
              && clusterMembers.members(cluster).stream().anyMatch(reached.unreachable()::contains);
      if (lacksMembers && !runInputs.inventory().with(component.schema().name()).isEmpty()) {
        ClusteredComponent clustered = (ClusteredComponent) component;
        String why =
            switch (absence) {
              case REPLACEMENT -> clustered.replacementBlockedBy(reached);
              case REPAIR -> clustered.repairBlockedBy(reached);
              case NO_CHANGE, PLANNED_CHANGE -> clustered.changeBlockedBy(reached);
            };
        if (why != null) {
          obstacles.putIfAbsent(cluster, why);
        }
      }
    }
    return obstacles;
  }

  /** Returns the first obstacle of the host's clusters, or null. */
  private @Nullable String obstacle(String host, Map<String, String> obstacles) {
    return obstacles.keySet().stream()
        .filter(cluster -> clusterMembers.members(cluster).contains(host))
        .map(obstacles::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}
