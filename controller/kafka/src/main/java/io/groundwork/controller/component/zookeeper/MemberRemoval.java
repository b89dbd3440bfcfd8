package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.zookeeper.DynamicConfig.ServerLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Removes a serving member from its ensemble.
 *
 * <p>The member keeps serving until the others run without it in their lists: of four members,
 * three must serve so that one can restart. It must not be the leader then, because a member that
 * restarts with the shorter list does not know it and would not follow it. So if it leads, it is
 * restarted first, and another member takes over.
 *
 * @param ensemble the members including the one to remove
 * @param rest the members without it
 */
public record MemberRemoval(
    PlanContext planContext, Ensemble ensemble, Ensemble rest, Member leavingMember) {

  /** Smallest remaining ensemble; fewer members tolerate no failure. */
  private static final int LEAST = 3;

  public static final String UNIT = ZooKeeper.UNIT;

  /** Checks whether the ids of all members are known, from the inventory or from their disks. */
  public static boolean isKnown(PlanContext planContext) {
    return Ensemble.of(planContext).isPresent();
  }

  /**
   * Creates the removal of a host's member. The host must be a member, and all ids must be known.
   */
  public static MemberRemoval of(PlanContext planContext, String host) {
    Ensemble ensemble =
        Ensemble.of(planContext)
            .orElseThrow(() -> new IllegalStateException("the members are not known"));
    Member leaver = ensemble.memberOn(host);
    List<Member> rest = ensemble.members().stream().filter(m -> !m.equals(leaver)).toList();
    return new MemberRemoval(planContext, ensemble, new Ensemble(rest), leaver);
  }

  /** Returns why the member must not be removed; null if it may. */
  public @Nullable String refusal() {
    return rest.members().size() < LEAST
        ? "only "
            + rest.members().size()
            + " members would remain, but the ensemble needs at least three to tolerate a failure"
        : null;
  }

  /**
   * Checks whether the other members' files, or the lists that they run with, still contain the
   * member.
   */
  public boolean isListed() {
    return ServerLists.of(planContext, rest).ids().stream()
        .anyMatch(ids -> ids.contains(leavingMember.id()));
  }

  /** Returns the phases that keep the member running while the lists contain it. */
  public List<Phase> start() {
    List<Phase> phases = new ArrayList<>();
    for (Phase phase : new ZooKeeperPhases(planContext, ensemble).all()) {
      if (phase.rollingRestartPolicy() != null) {
        var work =
            Map.of(
                leavingMember.name(),
                phase.resourcesByHost().getOrDefault(leavingMember.name(), List.of()));
        phases.add(new Phase(phase.component(), phase.title(), work).withGates(List.of(serves())));
      }
    }
    return phases;
  }

  /** Returns gates that pass when all members serve. */
  public List<Gate> allServingGates() {
    List<Gate> gates = new ArrayList<>();
    ensemble.members().forEach(member -> gates.add(new MemberServing(ensemble, member)));
    gates.add(new OneLeader(ensemble));
    return gates;
  }

  /** Returns a gate that passes when the other members serve and one of them is the leader. */
  public Gate othersLead() {
    return new OneLeader(rest);
  }

  private Gate serves() {
    return new MemberServing(ensemble, leavingMember);
  }

  /** Returns a gate that passes when the member is the leader. */
  public Gate leads() {
    return new Leads(leavingMember);
  }

  /** Returns a gate that passes when the ensemble's own list no longer contains the member. */
  public Gate removedGate() {
    return new MemberRemoved(rest, leavingMember);
  }

  /** Passes when the member is the leader. It is used as a query: failing is a valid result. */
  private record Leads(Member member) implements ZooKeeperGate {

    @Override
    public String name() {
      return "leads";
    }

    @Override
    public String host() {
      return member.name();
    }

    @Override
    public Duration timeout() {
      return Duration.ZERO;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      String mode = SrvrReply.of(member, nodeQueries).mode();
      return mode.equals("leader")
          ? new Verdict.Pass("leader")
          : new Verdict.Never(mode.isEmpty() ? "it does not serve" : mode);
    }
  }

  /**
   * Passes when the list that the ensemble itself uses does not contain a member. Servers before
   * 3.5 keep no such list; for them, the files have already been compared with the inventory.
   */
  record MemberRemoved(Ensemble rest, Member leaver) implements ZooKeeperGate {
    @Override
    public String name() {
      return "member forgotten";
    }

    /** Allows for an election, not for a repair. */
    @Override
    public Duration timeout() {
      return Duration.ofSeconds(20);
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(DynamicConfig.ask(rest, nodeQueries), this::evaluate);
    }

    private Verdict evaluate(String list) {
      if (list.isEmpty()) {
        return new Verdict.Pass(
            "this version keeps no member list; the files of the others do not contain the member");
      }
      Map<String, Integer> ids = ServerLines.ids(list);
      String members = "the ensemble runs with members " + new TreeSet<>(ids.values());
      return ids.containsValue(leaver.id()) || ids.containsKey(leaver.host().address())
          ? new Verdict.NotYet(members + ", including this one")
          : new Verdict.Pass(members);
    }
  }
}
