package io.groundwork.controller.component.kafka.adoption;

import static io.groundwork.controller.component.kafka.adoption.SingleCluster.ONE_CLUSTER;
import static io.groundwork.controller.component.kafka.adoption.SingleCluster.TWO;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.zookeeper.FormerMemberSettings;
import io.groundwork.controller.component.zookeeper.SrvrReply;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that the processes are one whole cluster. Cluster ids do not prove that, because some
 * playbooks give every cluster the same one; so members and addresses are compared, too.
 */
public record Membership(FormerCluster cluster, Questions questions, AdoptionFindings findings) {

  /** Checks that all ZooKeeper members or controllers were found, and serve. */
  public void checkMetadataStore() {
    if (cluster.isKraft()) {
      List<FoundMember> voters =
          cluster.kafka().stream().filter(m -> m.process().isController()).toList();
      checkPeers("controller", voters, cluster.kafka().stream().map(this::voters).toList());
      if (voters.isEmpty() || cluster.brokers().isEmpty()) {
        findings.refuseHosts(
            null,
            "member missing",
            "no " + (voters.isEmpty() ? "controller" : "broker") + " runs on these machines",
            "Give all machines of the cluster, and start what is stopped.");
      }
    } else if (cluster.zookeepers().isEmpty()) {
      findings.refuseHosts(
          null,
          "member missing",
          "the brokers use ZooKeeper at "
              + cluster.brokers().get(0).properties().get("zookeeper.connect")
              + ", but it runs on none of these machines",
          "Give its machines, too, and start what is stopped.");
    } else {
      checkEnsemble();
    }
  }

  /** A file may list voters although the quorum is dynamic; then the metadata say who votes. */
  private SortedMap<Integer, String> voters(FoundMember member) {
    SortedMap<Integer, String> voters = new TreeMap<>();
    questions
        .storedVoters(member)
        .forEach((voter, endpoint) ->
            voters.putIfAbsent(
                Integer.valueOf(voter.replaceFirst("/.*", "")),
                ServiceAddress.parse(endpoint).map(ServiceAddress::host).orElse(endpoint)));
    boolean mayBeStale = member.version().atLeast("3.9") && !member.process().isController();
    return voters.isEmpty() && !mayBeStale ? FormerCluster.voters(member) : voters;
  }

  private void checkEnsemble() {
    List<FoundMember> members = cluster.zookeepers();
    List<SortedMap<Integer, String>> lists =
        members.stream()
            .map(member -> FormerMemberSettings.of(member.process()).servers())
            .toList();
    if (members.size() > 1 && lists.stream().anyMatch(Map::isEmpty)) {
      findings.refuseHosts(
          null, TWO, "a standalone ZooKeeper runs beside other members", ONE_CLUSTER);
      return;
    }
    checkPeers("ZooKeeper member", members, lists);
    findings.endIfRefused();
    for (FoundMember member : members) {
      ServiceAddress at = cluster.clientAddress(member);
      SrvrReply reply =
          SrvrReply.of(
              questions.ask(
                  member.host(),
                  new NodeQuery.Srvr(at.host(), at.port(), false, Questions.QUERY_MILLIS)));
      if (!reply.isServing()) {
        refuseDown(member.host(), "ZooKeeper " + member + " does not serve: " + reply.why());
      }
    }
  }

  /**
   * @param lists the addresses of all members by id, as each process knows them
   */
  private void checkPeers(
      String kind, List<FoundMember> found, List<SortedMap<Integer, String>> lists) {
    SortedMap<Integer, String> all = new TreeMap<>();
    for (SortedMap<Integer, String> list : lists) {
      if (!list.isEmpty() && !all.isEmpty() && !isSameList(all, list)) {
        findings.refuseHosts(
            null, TWO, "the lists of " + kind + "s differ: " + all + " and " + list, ONE_CLUSTER);
        return;
      }
      list.forEach(
          (id, at) -> all.merge(id, at, (one, other) -> FormerHost.isLoopback(one) ? other : one));
    }
    requireFound(kind, found, all);
  }

  private static boolean isSameList(Map<Integer, String> one, Map<Integer, String> other) {
    return one.keySet().equals(other.keySet())
        && one.keySet().stream()
            .allMatch(id -> maybeSame(one.getOrDefault(id, ""), other.getOrDefault(id, "")));
  }

  /** A member often names itself 0.0.0.0, and a name may stand for any address. */
  private static boolean maybeSame(String one, String other) {
    return FormerHost.isLoopback(one)
        || FormerHost.isLoopback(other)
        || !IpAddresses.isLiteral(one)
        || !IpAddresses.isLiteral(other)
        || IpAddresses.isSameAddress(one, other);
  }

  private void requireFound(String kind, List<FoundMember> found, Map<Integer, String> listed) {
    listed.forEach((id, address) -> {
      if (found.stream().anyMatch(member -> member.id() == id)) {
        return;
      }
      FormerHost host =
          cluster.hosts().stream().filter(h -> h.isAt(address)).findFirst().orElse(null);
      if (host == null) {
        findings.refuseHosts(
            null,
            "member missing",
            kind + " " + id + " at " + address + " is not among the hosts",
            "Add its machine to the command.");
      } else {
        refuseDown(host, kind + " " + id + " does not run");
      }
    });
  }

  /**
   * Compares the brokers with those that the cluster knows.
   *
   * @param registered the host of each running broker's listener for other brokers, by id
   */
  void checkRegistered(Map<Integer, String> registered) {
    requireFound("broker", cluster.brokers(), registered);
    for (FoundMember broker : cluster.brokers()) {
      String at = registered.get(broker.id());
      String own = broker.listeners().address("").host();
      if (at == null) {
        refuseDown(
            broker.host(),
            broker + " runs, but is not registered in the cluster of these machines");
      } else if (!maybeSame(at, own)
          && !broker.host().isAt(at)
          && !broker.process().isEditedSinceStart()) {
        findings.refuseHosts(
            broker.host(),
            TWO,
            "the cluster's " + broker + " is at " + at + ", not at " + own,
            ONE_CLUSTER);
      }
    }
  }

  /** Checks that every broker with a replica runs. */
  void checkAssigned(Collection<Integer> assigned) {
    for (int id : assigned) {
      if (cluster.brokers().stream().noneMatch(broker -> broker.id() == id)) {
        findings.refuse(
            null,
            "member down",
            "broker " + id + " has partitions, but does not run",
            "Start it, and give its machine. If it is gone for good, assign its partitions to the"
                + " others with kafka-reassign-partitions.sh.");
      }
    }
  }

  /** Checks last, because a machine on which a member is down has no process either. */
  public void checkIdleHosts() {
    for (FormerHost host : cluster.hosts()) {
      if (cluster.on(host).isEmpty()) {
        findings.refuseHosts(
            host,
            "no member",
            "no process of this cluster runs here",
            "Start its member, or leave the machine out.");
      }
    }
  }

  private void refuseDown(FormerHost host, String why) {
    findings.refuse(
        host,
        "member down",
        why,
        "Start it as you always do, wait until it serves, and run adopt again: only a running"
            + " process tells how it is set up.");
  }
}
