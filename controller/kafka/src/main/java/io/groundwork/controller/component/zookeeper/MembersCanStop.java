package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes when these members can stop while the others keep the quorum. Checked right before they
 * are stopped.
 *
 * <p>There must be a leader, and the other serving members must be a majority of every server list
 * in use. A list of one or two members never has a majority without one; it is ignored if the
 * inventory accepts that these members may be down. A member that does not serve may stop at any
 * time, because nothing depends on it.
 *
 * @param stopping host names of the members to stop
 */
record MembersCanStop(VotingViews votingViews, Set<String> stopping) implements ZooKeeperGate {

  @Override
  public String name() {
    return stopping.size() == 1 ? "member may go now" : "members may go now";
  }

  /** Returns the host if the gate is about a single member. */
  @Override
  public @Nullable String host() {
    return stopping.size() == 1 ? stopping.iterator().next() : null;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    Map<Integer, String> others = new TreeMap<>();
    Map<Integer, String> losing = new TreeMap<>();
    int leaders = 0;
    for (Member member : votingViews.ensemble().members()) {
      SrvrReply reply = SrvrReply.of(member, nodeQueries);
      leaders += reply.mode().equals("leader") || reply.mode().equals("standalone") ? 1 : 0;
      if (reply.isServing()) {
        (stopping.contains(member.name()) ? losing : others).put(member.id(), member.name());
      }
    }
    if (losing.isEmpty()) {
      return new Verdict.Pass("not serving");
    }
    if (leaders != 1) {
      return new Verdict.NotYet("there are " + leaders + " leaders");
    }
    addStrangers(others, nodeQueries);
    return evaluate(others, losing);
  }

  /**
   * Adds serving members that are being removed: they are no longer in the inventory, but still
   * count. Another member's host queries them.
   */
  private void addStrangers(Map<Integer, String> others, NodeQueries nodeQueries) {
    List<Member> askers =
        votingViews.ensemble().members().stream().filter(m -> others.containsKey(m.id())).toList();
    if (askers.isEmpty()) {
      return;
    }
    Member asker = askers.get(0);
    votingViews
        .unlistedMembers()
        .forEach((id, address) -> {
          NodeQuery.Srvr query = asker.srvrAt(address);
          if (SrvrReply.of(nodeQueries.ask(asker.name(), query)).isServing()) {
            others.put(id, query.host());
          }
        });
  }

  private Verdict evaluate(Map<Integer, String> others, Map<Integer, String> losing) {
    List<String> proofs = new ArrayList<>();
    Verdict closed = null;
    for (Set<Integer> list : votingViews.ids()) {
      Set<Integer> left = common(list, others.keySet());
      int majority = Quorum.of(list).majority();
      if (left.size() >= majority) {
        String names = left.stream().map(others::get).collect(Collectors.joining(", "));
        proofs.add(
            "quorum of the others: " + names + " (" + left.size() + " of " + list.size() + ")");
      } else if (Quorum.of(list).spare() == 0 && votingViews.ensemble().accepts(losing.values())) {
        proofs.add("no majority of the others, as accepted in zookeeper.unprotected");
      } else if (list.size() - common(list, losing.keySet()).size() < majority) {
        return never(list, losing);
      } else if (closed == null) {
        closed = notYet(list, left, losing);
      }
    }
    return closed == null ? new Verdict.Pass(String.join("; ", proofs)) : closed;
  }

  private static Verdict never(Set<Integer> list, Map<Integer, String> losing) {
    int most = list.size() - common(list, losing.keySet()).size();
    return new Verdict.Never(
        "only "
            + most
            + " of "
            + list.size()
            + " members would remain, which is not a majority; member list: "
            + new TreeSet<>(list)
            + " (in use or planned)");
  }

  private Verdict notYet(Set<Integer> list, Set<Integer> left, Map<Integer, String> losing) {
    Set<Integer> silent = new TreeSet<>(list);
    silent.removeAll(left);
    silent.removeAll(losing.keySet());
    String names = silent.stream().map(this::text).collect(Collectors.joining(", "));
    return new Verdict.NotYet(
        "only "
            + left.size()
            + " of "
            + list.size()
            + " members would serve: "
            + names
            + (silent.size() == 1 ? " does not" : " do not"));
  }

  /** Returns the host name, or id and address of a member that is not in the inventory. */
  private String text(Integer id) {
    return votingViews.ensemble().members().stream()
        .filter(m -> m.id() == id)
        .map(Member::name)
        .findFirst()
        .orElseGet(() -> "member " + id + " at " + votingViews.unlistedMembers().get(id));
  }

  private static Set<Integer> common(Set<Integer> list, Set<Integer> ids) {
    Set<Integer> common = new TreeSet<>(list);
    common.retainAll(ids);
    return common;
  }
}
