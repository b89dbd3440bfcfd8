package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.KubernetesNodeLabels;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings a node back into the cluster after its machine was reinstalled. The cluster forgets the
 * old node first. A control plane also needs its {@link ControlPlaneReplacement}.
 *
 * @param rest the context without the host
 */
public record NodeRecovery(Host host, PlanContext rest) implements MemberRecovery {
  static final String REFUSED = "cannot rejoin its Kubernetes cluster";

  @Override
  public String component() {
    return KubeNode.NAME;
  }

  @Override
  public Optional<Issue> refusal() {
    if (!hasCluster()) {
      return Optional.empty();
    }
    return replacement()
        .flatMap(ControlPlaneReplacement::refusal)
        .or(this::pendingUpgrade)
        .or(this::pendingSettings);
  }

  /** A control plane joins with the cluster's arguments, but with the inventory's files. */
  private Optional<Issue> pendingSettings() {
    String next =
        "Nothing was changed. Bring it back with the settings in force, then edit them. After a restore of etcd, run install first.";
    return cluster().members(rest).stream()
        .limit(isControlPlane() ? 1 : 0)
        .flatMap(node -> new NodeSettings(rest.inventory(), cluster(), node).notInForce().stream())
        .filter(due -> StaticPodManifest.SERVERS.contains(due.program()))
        .findFirst()
        .map(due -> new Issue(REFUSED, "the inventory changes the " + due.id(), next));
  }

  /** A kubelet must not be newer than an API server. */
  private Optional<Issue> pendingUpgrade() {
    return new ClusterUpgrade(rest, cluster())
        .pendingServerVersion()
        .filter(KubeNode.settings(host).version()::equals)
        .map(version ->
            new Issue(
                REFUSED,
                "with " + version + ", the node would be newer than a control plane",
                "Nothing was changed. Set its kubeadm.version to the former version, bring it back, and then continue the upgrade."));
  }

  @Override
  public List<Gate> othersHealthyGates() {
    String gate = isControlPlane() ? "node can rejoin" : "control planes upgraded";
    return refusal()
        .map(each -> List.<Gate>of(new Refused(host.name(), gate, each.why() + ". " + each.next())))
        .or(() -> replacement().map(ControlPlaneReplacement::gates))
        .orElseGet(this::removalGates);
  }

  @Override
  public List<Gate> removalGates() {
    return hasCluster() ? List.of(new ControlPlaneReady(cluster().controlPlane())) : List.of();
  }

  @Override
  public boolean isAway(Facts own) {
    return hasCluster()
        && (!KubeNode.of(host, own).isMember()
            || (isControlPlane() && ControlPlaneReplacement.isBroken(KubeNode.of(host, own))));
  }

  @Override
  public Optional<Phase> cleanup(Facts own) {
    return isControlPlane()
        ? ControlPlaneReplacement.cleanup(KubeNode.of(host, own))
        : Optional.empty();
  }

  @Override
  public List<Gate> deregisteredGates() {
    return List.of();
  }

  /** Returns none once the machine has joined again: its kubelet registers only when it starts. */
  @Override
  public List<Step> deregistrationSteps(Facts own) {
    List<Step> steps = new ArrayList<>();
    if (isAway(own)) {
      replacement().ifPresent(each -> steps.add(each.memberRemoved()));
      steps.add(new NodeExit.NodeRemoved(cluster().controlPlane().name(), host, true));
    }
    return steps;
  }

  @Override
  public boolean isLostWithRegistration(Resource resource) {
    return resource instanceof KubernetesNodeLabels labels
        && labels.node().equals(KubeNode.nodeName(host));
  }

  /** Returns the same host, because nodes have no ids. */
  @Override
  public Host withRememberedId(Host known, Facts facts, NodeQueries nodeQueries) {
    return known;
  }

  /** Returns none, because the other control planes have the data of the cluster. */
  @Override
  public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
    return List.of();
  }

  /** Returns false if Groundwork only prepares the machine. */
  private boolean hasCluster() {
    return KubeNode.settings(host).cluster() != null;
  }

  private boolean isControlPlane() {
    return hasCluster() && KubeNode.settings(host).controlPlane();
  }

  private KubernetesCluster cluster() {
    return KubernetesCluster.of(rest).orElseThrow();
  }

  private Optional<ControlPlaneReplacement> replacement() {
    return isControlPlane()
        ? Optional.of(ControlPlaneReplacement.of(rest, host))
        : Optional.empty();
  }

  /** Never passes. */
  private record Refused(String controlPlane, String name, String why) implements ClusterGate {
    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return new Verdict.Never(why);
    }
  }
}
