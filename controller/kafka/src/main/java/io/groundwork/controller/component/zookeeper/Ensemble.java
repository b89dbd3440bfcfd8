package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * All members of the ensemble, sorted by id.
 *
 * @param members one for a standalone server, or more
 * @param unreachable ids of the members that cannot be reached, or that a repair leaves down
 */
record Ensemble(List<Member> members, Set<Integer> unreachable) {

  /** Creates an ensemble whose members can all be reached. */
  Ensemble(List<Member> members) {
    this(members, Set.of());
  }

  /**
   * Returns the ensemble of a plan context. Empty if a member does not take part in the run or its
   * id is unknown, because the other members would get a wrong list; also empty if no member can be
   * reached.
   */
  static Optional<Ensemble> of(PlanContext planContext) {
    return of(planContext, ZooKeeperListeners.of(planContext));
  }

  /** Returns the same ensemble with listeners for a step towards the wanted ones. */
  static Optional<Ensemble> of(PlanContext planContext, ZooKeeperListeners listeners) {
    List<Member> members = new ArrayList<>();
    Set<Integer> unreachable = new TreeSet<>();
    for (Host host : planContext.inventory().with(ZooKeeper.NAME)) {
      Integer id = planContext.takesPart(host) ? MyId.of(host, planContext.facts(host)).id() : null;
      if (id == null) {
        return Optional.empty();
      }
      if (planContext.isAway(host, ZooKeeper.NAME)) {
        unreachable.add(id);
      }
      boolean hasStarted = RunningMember.of(planContext.facts(host)).properties().exists();
      members.add(new Member(host, id, ZooKeeper.settings(host), listeners, hasStarted));
    }
    members.sort(Comparator.comparingInt(Member::id));
    return members.size() == unreachable.size()
        ? Optional.empty()
        : Optional.of(new Ensemble(List.copyOf(members), Set.copyOf(unreachable)));
  }

  /** Returns an ensemble with only these members. */
  Ensemble of(Set<Integer> ids) {
    return new Ensemble(members.stream().filter(m -> ids.contains(m.id())).toList(), unreachable);
  }

  /** Returns the members that can be reached. */
  List<Member> reachable() {
    return members.stream().filter(m -> !unreachable.contains(m.id())).toList();
  }

  boolean isStandalone() {
    return members.size() == 1;
  }

  /**
   * Checks whether the inventory accepts that these members may be down. This matters for ensembles
   * of one or two members, which have no majority without one.
   */
  boolean accepts(Collection<String> hosts) {
    return hosts.stream()
        .allMatch(
            host -> members.stream().anyMatch(m -> m.settings().unprotected().contains(host)));
  }

  /**
   * Returns the host that sends queries for the whole ensemble, preferably one that also runs
   * Kafka: one probe then serves both components. A new or reinstalled host comes last, because it
   * has no certificate yet.
   */
  String queryHost() {
    return reachable().stream()
        .min(
            Comparator.<Member, Boolean>comparing(m -> !m.hasStarted())
                .thenComparing(m -> !m.host().has("kafka"))
                .thenComparing(Member::name))
        .orElseThrow()
        .name();
  }

  Member memberOn(String host) {
    return members.stream()
        .filter(m -> m.name().equals(host))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(host + " is not a member"));
  }
}
