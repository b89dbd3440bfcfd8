package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.EtcdDataSetAside;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.machine.KubernetesLeftovers;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a control plane needs beyond a worker to come back. The others keep etcd's quorum and the
 * endpoint meanwhile. They remove its former member from etcd, and kubeadm join adds a new one.
 *
 * @param others the other control planes that have joined; the first one is asked
 */
public record ControlPlaneReplacement(Host host, List<KubeNode> others) {
  /** Fewer members of etcd are no majority without the host. */
  public static final int LEAST_OTHERS = 2;

  private static final String FORMER_DATA = ClusterUpgrade.SNAPSHOTS.path() + "/before-rebuild";

  static ControlPlaneReplacement of(PlanContext planContext, Host host) {
    return new ControlPlaneReplacement(
        host,
        KubernetesCluster.of(planContext).stream()
            .flatMap(cluster -> cluster.members(planContext).stream())
            .filter(node -> node.settings().controlPlane() && !node.isInterrupted())
            .filter(node -> !node.name().equals(host.name()))
            .toList());
  }

  /** Checks whether a control plane has yet to join, and has data that a rebuild sets aside. */
  public static boolean hasFormerData(PlanContext planContext, KubeNode node) {
    return node.settings().controlPlane()
        && !node.isMember()
        && !node.isInterrupted()
        && hasData(node)
        && of(planContext, node.host()).others.size() >= LEAST_OTHERS;
  }

  private static boolean hasData(KubeNode node) {
    return KubernetesLeftovers.entries(node, KubernetesMember.ETCD_DATA)
        .contains(EtcdDataSetAside.MEMBER);
  }

  Optional<Issue> refusal() {
    if (others.size() < LEAST_OTHERS) {
      return Optional.of(
          new Issue(
              NodeRecovery.REFUSED,
              others.isEmpty()
                  ? "no other control plane has the data of the Kubernetes cluster"
                  : "it is one of two control planes, and etcd has no quorum without it",
              "Nothing was changed. While it runs, run 'groundwork backup -o FILE'. When it has its new system,"
                  + " run 'groundwork restore FILE --etcd'."
                  + " docs/guides/rebuild-kubernetes.md has the steps, also for two control planes."));
    }
    return endpointRefusal();
  }

  Optional<Issue> endpointRefusal() {
    return endpoints()
            .anyMatch(name -> name.equals(host.address()) || name.equalsIgnoreCase(host.name()))
        ? Optional.of(
            new Issue(
                NodeRecovery.REFUSED,
                "it is the cluster's endpoint, so no node reaches an API server without it",
                "Nothing was changed. First move the endpoint to a load balancer or a virtual address: see docs/guides/rebuild-kubernetes.md."))
        : Optional.empty();
  }

  /** Returns the hosts of the endpoints: members use the installed one, a join the inventory's. */
  private Stream<String> endpoints() {
    return Stream.concat(
            others.stream().flatMap(node -> ClusterEdits.endpoint(node).stream()),
            Optional.ofNullable(KubeNode.settings(host).cluster())
                .map(KubernetesClusterSettings::endpoint)
                .stream())
        .map(endpoint -> endpoint.replaceAll("^\\[|]?:\\d+$", ""))
        .distinct();
  }

  /** Returns gates that do not depend on whether the host still runs. */
  List<Gate> gates() {
    List<Gate> gates = apiGates();
    gates.add(others.size(), new EtcdQuorum(asked(), host));
    return gates;
  }

  /** Returns the gates that pass if the nodes reach ready control planes without the host. */
  List<Gate> apiGates() {
    List<Gate> gates = new ArrayList<>();
    others.forEach(node -> gates.add(new ControlPlaneReady(node.host())));

    endpoints().forEach(name -> gates.add(new EndpointElsewhere(asked().name(), name, host)));
    return gates;
  }

  /**
   * Checks whether kubeadm has worked on the machine, and left no usable member. An interrupted
   * join is begun again, because it may have left a learner that nothing would promote.
   */
  static boolean isBroken(KubeNode node) {
    HostData data = HostData.of(node.facts());
    boolean isRecorded = data.entry(KubernetesMember.ETCD_DATA).isPresent();
    boolean hasLostData =
        data.state(KubernetesMember.ETCD_DATA)
            .filter(now ->
                now.content() == Content.MISSING || (isRecorded && now.content() == Content.EMPTY))
            .isPresent();
    return node.isInterrupted() || (node.isMember() && hasLostData);
  }

  static Optional<Phase> cleanup(KubeNode node) {
    List<Resource> work = new ArrayList<>();
    if (isBroken(node)) {
      work.add(new KubernetesMember.Reverted(true, node.criSocket(), true));
    } else if (node.isMember() || !hasData(node)) {
      return Optional.empty();
    }
    work.add(ClusterUpgrade.SNAPSHOTS);
    work.add(new EtcdDataSetAside(FORMER_DATA));
    return Optional.of(new Phase(KubeNode.NAME, "Clean up", Map.of(node.name(), work)));
  }

  Step memberRemoved() {
    return new ClusterChange(
        host.name() + " has left etcd",
        Duration.ofMinutes(2),
        asked().name(),
        new KubernetesQuery.RemoveEtcdMember(
            KubeNode.nodeName(asked()),
            KubeNode.nodeName(host),
            host.address(),
            3 * ClusterGate.KUBECTL_MILLIS));
  }

  private Host asked() {
    return others.get(0).host();
  }

  /** Asks etcd itself, which also knows members that the inventory lacks. */
  private record EtcdQuorum(Host asked, Host node) implements ClusterGate {
    @Override
    public String name() {
      return "etcd can do without " + node.name();
    }

    @Override
    public String controlPlane() {
      return asked.name();
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.ofText(
          nodeQueries.ask(
              asked.name(),
              new KubernetesQuery.EtcdWithout(
                  KubeNode.nodeName(asked),
                  KubeNode.nodeName(node),
                  node.address(),
                  2 * KUBECTL_MILLIS)));
    }
  }

  /** Passes unless the endpoint is only another name of the node. */
  private record EndpointElsewhere(String controlPlane, String endpoint, Host node)
      implements ClusterGate {
    @Override
    public String name() {
      return "endpoint is not " + node.name();
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(controlPlane, new KubernetesQuery.Addresses(endpoint, KUBECTL_MILLIS)),
          found ->
              found.text().lines().allMatch(node.address()::equals)
                  ? new Verdict.Never(
                      endpoint
                          + " resolves only to "
                          + node.address()
                          + "; point it to a load balancer, or to another control plane")
                  : new Verdict.Pass(String.join(", ", found.text().lines().toList())));
    }
  }
}
