package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.FirewallPorts;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import java.util.List;

/**
 * Finds members whose address, peer port or election port differs from the list that the running
 * members have. Such a member can join the others once it has restarted, but they cannot follow it
 * or find it. So it restarts first, and those that stay must be a majority.
 */
record MemberAddressChange(PlanContext planContext, Ensemble ensemble) {
  /** Checks whether a running member expects this one at another address or port. */
  boolean isMoved(Member member) {
    if (ensemble.unreachable().contains(member.id())) {
      return false;
    }
    Facts facts = planContext.facts(member.host());
    ServiceAddress peer = new ServiceAddress(member.host().address(), member.peerPort());
    ServiceAddress election = new ServiceAddress(member.host().address(), member.electionPort());
    return ensemble.reachable().stream()
        .map(each -> RunningMember.of(planContext.facts(each.host())))
        .filter(RunningMember::isListening)
        .map(running -> running.addressesOf(member.id()))
        .anyMatch(at ->
            at.size() == 2
                && !(at.get(0).leadsTo(peer, facts) && at.get(1).leadsTo(election, facts)));
  }

  void check(Findings findings) {
    for (Member member : ensemble.reachable()) {
      FirewallPorts.check(
          findings,
          member.host(),
          planContext.facts(member.host()),
          member.listeners().ports(member.host()));
    }
    List<String> moved =
        ensemble.members().stream().filter(this::isMoved).map(Member::name).sorted().toList();
    int most = Quorum.of(ensemble.members()).spare();
    if (moved.size() > most) {
      new HostCheck(findings, moved.get(0), ZooKeeperChecklist.ZOOKEEPER_ADDRESS)
          .error(
              "the address, peer_port or election_port changes for " + String.join(", ", moved),
              "a member that restarts would look for the others where they do not listen yet, and stay without a quorum",
              (most > 0
                      ? "Change them for one member at a time, under hosts, with an install for each. Or run"
                      : "Run")
                  + " groundwork stop, then groundwork install. If the machines no longer have the former addresses, stop the services there: systemctl stop kafka zookeeper.");
    }
  }
}
