package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks and sets up the address that the control planes share, with a {@link Keepalived} each. */
public record VirtualAddress(PlanContext planContext, KubernetesCluster cluster) {
  private static final int CONNECT_MILLIS = 2000;
  private static final int SSH_PORT = 22;

  private Stream<KubeNode> reached() {
    return cluster.controlPlanes().stream()
        .filter(host -> planContext.facts().containsKey(host.name()))
        .map(host -> KubeNode.of(planContext, host));
  }

  private List<Keepalived> all() {
    return reached()
        .flatMap(node -> Keepalived.of(planContext.inventory(), node).stream())
        .toList();
  }

  /** Returns the phases before kubeadm. In a cluster, keepalived restarts host by host. */
  List<Phase> phases() {
    List<Keepalived> all = all();
    boolean serves = cluster.canBeAsked(planContext);
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    all.forEach(each -> work.put(each.node().name(), each.installation()));
    List<Phase> phases =
        new ArrayList<>(List.of(new Phase(KubeNode.NAME, "Virtual address", work)));
    for (String host : work.keySet()) {
      phases.add(
          new Phase(KubeNode.NAME, "Start keepalived", Map.of(host, List.of(Keepalived.service())))
              .withGates(serves ? List.of(new Held(host, all, true)) : List.of()));
    }
    return all.isEmpty() ? List.of() : phases;
  }

  Stream<Gate> gates() {
    return all().stream().limit(1).map(first -> new Held(first.node().name(), all(), false));
  }

  void check(Findings findings) {
    reached()
        .forEach(node ->
            checkOwner(
                node, new HostCheck(findings, node.name(), KubeadmChecklist.VIRTUAL_ADDRESS)));
    for (Keepalived each : all()) {
      if (each.device().isEmpty()) {
        new HostCheck(findings, each.node().name(), KubeadmChecklist.VIRTUAL_ADDRESS)
            .error(
                each.address() + " is not in the subnet of " + each.node().host().address(),
                "a virtual address moves only within one subnet",
                "Set endpoint to a free address of the control planes' subnet, or use a load balancer.");
      }
    }
  }

  /** Debian enables the unit without a file, and EL brings a file without enabling it. */
  private void checkOwner(KubeNode node, HostCheck check) {
    Optional<String> instances = node.facts().text(Keepalived.INSTANCES);
    if (instances.isEmpty() || !node.has(Keepalived.ENABLED)) {
      return;
    }
    boolean isOurs = instances.get().contains(Keepalived.OWN_INSTANCE);
    String disable = " run on each control plane: systemctl disable --now keepalived";
    if (isOurs && !cluster.settings().virtualAddress()) {
      check.error(
          "keepalived has the cluster's virtual address, the inventory has none",
          "the nodes reach the API servers through it",
          "Set kubeadm.cluster.virtual_address: true. If something else takes the address over,"
              + disable);
    } else if (!isOurs && cluster.settings().virtualAddress()) {
      check.error(
          "keepalived is in use with another configuration",
          "virtual_address would replace " + Keepalived.CONFIG,
          "Remove virtual_address to keep it. Otherwise," + disable);
    }
  }

  /** Refuses a new virtual address at which a machine answers. */
  public void checkFree(NodeQueries nodeQueries, Findings findings) {
    List<Keepalived> all = all();
    if (all.isEmpty()
        || all.get(0).device().isEmpty()
        || all.stream().anyMatch(Keepalived::isInstalled)) {
      return;
    }
    String asker = all.get(0).node().name();
    String address = all.get(0).address();
    if (isTaken(address, asker, nodeQueries)) {
      new HostCheck(findings, asker, KubeadmChecklist.VIRTUAL_ADDRESS)
          .error(
              "a machine answers at " + address,
              "the virtual address must be free",
              "Set endpoint to a free address, or take this one from that machine. If it is your load balancer, remove virtual_address.");
    }
  }

  /** A machine whose firewall drops the connections has still answered their ARP request. */
  private static boolean isTaken(String address, String asker, NodeQueries nodeQueries) {
    List<String> neighbour = List.of("ip", "neighbour", "show", "to", address, "nud", "reachable");
    return Stream.of(KubernetesCluster.API_PORT, SSH_PORT)
            .map(port ->
                nodeQueries.ask(asker, new NodeQuery.Connect(address, port, CONNECT_MILLIS)))
            .anyMatch(reply -> reply.isAnswered() || reply.error() == SystemError.REFUSED)
        || nodeQueries
            .ask(asker, new NodeQuery.Output(neighbour, ClusterGate.KUBECTL_MILLIS))
            .mapOrElse(shown -> shown.text().contains(address), false);
  }

  /**
   * Passes when exactly one control plane has the virtual address.
   *
   * @param controlPlane whose keepalived is diagnosed
   * @param isPrecondition whether it guards the next restart of keepalived, which may be what ends
   *     a second holder
   */
  private record Held(String controlPlane, List<Keepalived> all, boolean isPrecondition)
      implements ClusterGate {
    @Override
    public String name() {
      return isPrecondition ? "virtual address after " + controlPlane : "virtual address";
    }

    @Override
    public Suspect suspect() {
      return new Suspect(
          controlPlane, Keepalived.UNIT, KubernetesCluster.API_PORT, "/etc/keepalived");
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      String address = all.get(0).address();
      var query = new NodeQuery.Output(all.get(0).holderCommand(), KUBECTL_MILLIS);
      List<String> holders = new ArrayList<>();
      for (Keepalived each : all) {
        QueryResult<Answer.Text> shown = nodeQueries.ask(each.node().name(), query);
        if (!shown.isAnswered()) {
          return Verdict.closed(shown);
        }
        if (shown.answer().text().contains(address)) {
          holders.add(each.node().name());
        }
      }
      if (holders.isEmpty() && all.size() == all.get(0).controlPlanes().size()) {
        return new Verdict.NotYet(
            "no control plane has "
                + address
                + "; it takes a running keepalived beside a ready API server");
      }
      String place = holders.isEmpty() ? "no host that was reached" : String.join(" and ", holders);
      String seen = address + " is on " + place;
      return holders.size() <= 1 || isPrecondition
          ? new Verdict.Pass(seen)
          : new Verdict.NotYet(
              seen
                  + "; let VRRP (IP protocol 112) pass between the control planes, for example with baseline.firewall: open");
    }
  }
}
