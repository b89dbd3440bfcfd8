package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.inventory.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings a worker back into the cluster after its machine was reinstalled. The cluster forgets the
 * old node first.
 *
 * @param rest the cluster without the host; null if Groundwork creates none, or no other control
 *     plane is left
 * @param isAhead whether the host would get a version that the control planes do not have yet
 */
public record NodeRecovery(Host host, @Nullable KubernetesCluster rest, boolean isAhead)
    implements MemberRecovery {

  @Override
  public String component() {
    return KubeNode.NAME;
  }

  @Override
  public List<Gate> othersHealthyGates() {
    return isAhead && !KubeNode.settings(host).controlPlane()
        ? List.of(new UpgradePending(host.name()))
        : removalGates();
  }

  @Override
  public List<Gate> removalGates() {
    if (KubeNode.settings(host).cluster() == null) {
      return List.of();
    }
    return rest == null || KubeNode.settings(host).controlPlane()
        ? List.of(new ControlPlaneLost(host.name()))
        : List.of(new ControlPlaneReady(rest.controlPlane()));
  }

  @Override
  public List<Gate> deregisteredGates() {
    return List.of();
  }

  @Override
  public List<Step> deregistrationSteps() {
    return rest == null
        ? List.of()
        : List.of(new WorkerExit.NodeRemoved(rest.controlPlane().name(), host, true));
  }

  /** Returns the same host, because nodes have no ids. */
  @Override
  public Host withRememberedId(Host known, Facts facts, NodeQueries nodeQueries) {
    return known;
  }

  /** Returns none, because the data of the cluster are on the control planes. */
  @Override
  public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
    return List.of();
  }

  /** Never passes: a kubelet must not be newer than an API server. */
  private record UpgradePending(String controlPlane) implements ClusterGate {
    @Override
    public String name() {
      return "control planes upgraded";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return new Verdict.Never(
          "the worker would be newer than a control plane; set its kubeadm.version to the former"
              + " version, rebuild it, and then continue the upgrade");
    }
  }

  /** Never passes: kubeadm cannot bring back a control plane without manual steps. */
  private record ControlPlaneLost(String controlPlane) implements ClusterGate {

    @Override
    public String name() {
      return "worker";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return new Verdict.Never(
          controlPlane
              + " ran a control plane of the Kubernetes cluster, and only workers can be rebuilt;"
              + " restore its etcd from a backup, or remove it from etcd and the cluster, and add it"
              + " again under another name");
    }
  }
}
