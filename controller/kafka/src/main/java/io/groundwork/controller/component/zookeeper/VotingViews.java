package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.PlanContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The server lists by which majorities are counted while members stop one after another. A member
 * counts by the list that it runs, not by the one in the inventory. With a majority of each list,
 * the quorum remains whichever list the leader runs.
 *
 * <p>This never blocks {@link MembershipChange.MembershipSteps}: while all members of a list of
 * three or more serve, one may stop, and the lists differ by one member. When growing from three to
 * four, {2, 3} are a majority of the old list and {2, 3, 4} of the new one, because the new member
 * serves before the first restart. When shrinking from four to three, the leaving member serves
 * until the end and counts for the list that contains it: {2, 3, 4} of four. A list of two can lose
 * none, so growing from it must be accepted by name.
 *
 * @param ensemble the known members
 * @param lists addresses by id; never empty
 */
record VotingViews(Ensemble ensemble, Set<Map<Integer, String>> lists) {

  /** Returns the current lists, for members that stop without a change of the list. */
  static VotingViews now(PlanContext planContext, Ensemble ensemble) {
    Set<Map<Integer, String>> found = ServerLists.of(planContext, ensemble).lists();
    return new VotingViews(ensemble, found.isEmpty() ? Set.of(list(ensemble)) : found);
  }

  /**
   * Returns the lists in use while the ensemble changes to these members. The facts are from before
   * the run, so the states planned up to that point are added.
   */
  static VotingViews until(PlanContext planContext, Ensemble then) {
    Ensemble all = Ensemble.of(planContext).orElse(then);
    MembershipChange membershipChange = MembershipChange.of(planContext, all);
    Set<Map<Integer, String>> lists = new HashSet<>(membershipChange.lists().lists());
    for (Set<Integer> state : membershipChange.steps().states()) {
      lists.add(list(all.of(state)));
      if (state.equals(list(then).keySet())) {
        break;
      }
    }
    lists.add(list(then));
    return new VotingViews(then, Set.copyOf(lists));
  }

  private static Map<Integer, String> list(Ensemble ensemble) {
    Map<Integer, String> list = new TreeMap<>();
    ensemble.members().forEach(member -> list.put(member.id(), member.bracketed()));
    return list;
  }

  /** Returns the size of the shortest list that contains one of these hosts. */
  int fewest(Collection<String> hosts) {
    Set<Integer> ids =
        hosts.stream().map(h -> ensemble.memberOn(h).id()).collect(Collectors.toSet());
    return lists.stream()
        .filter(list -> list.keySet().stream().anyMatch(ids::contains))
        .mapToInt(Map::size)
        .min()
        .orElse(ensemble.members().size());
  }

  /** Returns the addresses of members that a list contains but the inventory does not, by id. */
  Map<Integer, String> unlistedMembers() {
    Map<Integer, String> strangers = new TreeMap<>();
    lists.forEach(strangers::putAll);
    ensemble.members().forEach(member -> strangers.remove(member.id()));
    return strangers;
  }

  /** Returns the ids of each list, the shortest list first. */
  List<Set<Integer>> ids() {
    List<Set<Integer>> ids = new ArrayList<>(new ServerLists(lists).ids());
    ids.sort(Comparator.<Set<Integer>>comparingInt(Set::size).thenComparing(VotingViews::name));
    return ids;
  }

  private static String name(Set<Integer> ids) {
    return ids.stream().sorted().toList().toString();
  }
}
