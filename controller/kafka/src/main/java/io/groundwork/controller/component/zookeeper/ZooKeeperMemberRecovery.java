package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.controller.component.zookeeper.DynamicConfig.ServerLines;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a member can rejoin with an empty disk. It has lost the transactions that it had
 * acknowledged, which is safe only while a majority of all members serves without it: they have
 * these transactions, and it copies them from their leader.
 *
 * @param members the size of the ensemble, including this member
 * @param others the members that can be queried
 */
record ZooKeeperMemberRecovery(Host host, int members, List<Member> others)
    implements MemberRecovery {

  static ZooKeeperMemberRecovery of(Inventory inventory, PlanContext rest, Host host) {
    List<Member> others = Ensemble.of(rest).map(Ensemble::members).orElse(List.of());
    return new ZooKeeperMemberRecovery(host, inventory.with(ZooKeeper.NAME).size(), others);
  }

  @Override
  public String component() {
    return ZooKeeper.NAME;
  }

  @Override
  public List<Gate> othersHealthyGates() {
    return List.of(new QuorumWithoutMember(host.name(), members, others, others.size()));
  }

  @Override
  public List<Gate> repairGates() {
    return List.of(
        new QuorumWithoutMember(host.name(), members, others, new Quorum(members).majority()));
  }

  @Override
  public List<Gate> deregisteredGates() {
    return List.of();
  }

  @Override
  public List<Gate> removalGates() {
    return othersHealthyGates();
  }

  @Override
  public Host withRememberedId(Host host, Facts facts, NodeQueries nodeQueries) {
    MyId id = MyId.of(host, facts);
    if (id.configured() != null || id.file() != null || others.isEmpty()) {
      return host;
    }
    return known(nodeQueries)
        .map(known -> MemberIds.withId(host, ZooKeeper.NAME, known))
        .orElse(host);
  }

  /** Empty, because the others have everything that it had acknowledged. */
  @Override
  public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
    return List.of();
  }

  /** Returns the member's id from the ensemble's own list, which clients can read from 3.5 on. */
  private Optional<Integer> known(NodeQueries nodeQueries) {
    String list = DynamicConfig.ask(new Ensemble(others), nodeQueries).orElse("");
    Map<String, Integer> ids = ServerLines.ids(list);
    return Optional.ofNullable(ids.get(host.address()));
  }

  /**
   * Passes when enough of the other members serve, and are a majority of the whole ensemble.
   *
   * @param without the host of the member that is ignored
   * @param members the size of the ensemble, including that member
   * @param needed how many of the others must serve
   */
  private record QuorumWithoutMember(String without, int members, List<Member> others, int needed)
      implements ZooKeeperGate {

    @Override
    public String name() {
      return "quorum without " + without;
    }

    /** Allows for an election, not for a repair. */
    @Override
    public Duration timeout() {
      return Duration.ofSeconds(20);
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      if (others.size() < members - 1) {
        return new Verdict.Never("the ids of the other members are unknown");
      }
      int majority = new Quorum(members).majority();
      if (others.size() < majority) {
        return new Verdict.Never(
            members == 1
                ? without + " is the only member: all data of ZooKeeper is on its disk"
                : "an ensemble of "
                    + members
                    + " needs "
                    + majority
                    + " members to serve: acknowledged data may be only on the disk of "
                    + without);
      }
      List<Member> serving =
          others.stream()
              .filter(each -> !SrvrReply.of(each, nodeQueries).mode().isEmpty())
              .toList();
      List<Member> counted = serving.size() >= needed ? serving : others;
      Verdict verdict = new OneLeader(new Ensemble(counted)).check(nodeQueries);
      return verdict instanceof Verdict.Pass pass
          ? new Verdict.Pass(pass.proof() + ": " + counted.size() + " of " + members + " serve")
          : verdict;
    }
  }
}
