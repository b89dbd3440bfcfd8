package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.data.Quorum;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.zookeeper.MemberRemoval.MemberRemoved;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes a member whose machine is gone for good: the other members get the list without it, one
 * by one.
 *
 * <p>The member is down during the whole change, and one of the others restarts. The remaining ones
 * must be a majority of every server list in use: the longer list that some members still run, and
 * the shorter one. Of n members, n - 2 remain, and a majority of the longer list is n/2 + 1, so
 * this works from five members on. Of four members, two would remain during a restart, and nothing
 * could be read or written. With dynamic reconfiguration no member restarts, so four members can
 * lose one.
 *
 * @param rest the other members
 * @param lists the server lists that they use
 */
public record DeadMemberRemoval(Ensemble rest, Member gone, ServerLists lists) {

  /** Smallest remaining ensemble; fewer members tolerate no failure. */
  private static final int LEAST = 3;

  /**
   * Creates the removal of a host's member; empty if its id or that of another member is unknown.
   *
   * @param planContext the plan context without the host
   */
  public static Optional<DeadMemberRemoval> of(PlanContext planContext, Host host) {
    ZooKeeperSettings settings = ZooKeeper.settings(host);
    Integer id = settings.id();
    return id == null
        ? Optional.empty()
        : Ensemble.of(planContext)
            .map(rest ->
                new DeadMemberRemoval(
                    rest,
                    new Member(host, id, settings, ZooKeeperListeners.of(planContext), false),
                    ServerLists.of(planContext, rest)));
  }

  /**
   * Checks whether the other members' files, or the lists that they run with, still contain the
   * member.
   */
  public boolean isListed() {
    return lists.ids().stream().anyMatch(ids -> ids.contains(gone.id()));
  }

  /** Describes how the other members' lists contradict the inventory; null if they match. */
  public @Nullable String contradiction() {
    String other = lists.otherAddress(gone);
    if (other != null) {
      return "member "
          + gone.id()
          + " has the address "
          + other
          + " in zoo.cfg of the other members";
    }
    Set<Integer> strangers = new TreeSet<>();
    lists.ids().forEach(strangers::addAll);
    strangers.removeAll(left());
    strangers.remove(gone.id());
    return strangers.isEmpty()
        ? null
        : "zoo.cfg of the other members also contains members "
            + strangers
            + ", which are not in the inventory";
  }

  /**
   * Returns why the ensemble cannot lose the member; null if it can, or if it is already removed.
   */
  public @Nullable String refusal() {
    if (!isListed()) {
      return null;
    }
    return rest.members().size() < LEAST
        ? "only "
            + rest.members().size()
            + " members would remain, but the ensemble needs at least three to tolerate a failure"
        : lost(left());
  }

  private Set<Integer> left() {
    return rest.members().stream().map(Member::id).collect(Collectors.toSet());
  }

  /**
   * Describes a list of which no majority would serve while another member restarts; null if there
   * is none.
   */
  private @Nullable String lost(Set<Integer> left) {
    int restarting = MembershipMode.wanted(rest) == MembershipMode.DYNAMIC ? 0 : 1;
    List<Set<Integer>> all = new ArrayList<>(lists.ids());
    all.add(left);
    for (Set<Integer> list : all) {
      Set<Integer> serve = new HashSet<>(list);
      serve.retainAll(left);
      int meanwhile = serve.size() - restarting;
      int majority = Quorum.of(list).majority();
      if (meanwhile < majority) {
        return "it is down, and "
            + (restarting == 0 ? "" : "while another member restarts with the shorter list, ")
            + "only "
            + meanwhile
            + " of the members "
            + new TreeSet<>(list)
            + " serve, but a majority is "
            + majority;
      }
    }
    return null;
  }

  /** Returns a gate that passes when the ensemble's own list no longer contains the member. */
  public Gate removedGate() {
    return new MemberRemoved(rest, gone);
  }
}
