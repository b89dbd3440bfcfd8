package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Refusal;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes how a worker leaves the cluster. Control planes stay, because they hold its data. */
public final class WorkerExit {
  /** Roles whose pods have their data in directories of the host. */
  private static final List<String> WITH_DATA =
      List.of("kubernetes-kafka", "kubernetes-zookeeper", "pulsar");

  private WorkerExit() {}

  /**
   * Returns the steps.
   *
   * @param rest the cluster without the host
   * @param isGone whether its machine is gone
   */
  public static MemberExit of(KubernetesCluster rest, Host host, boolean isGone) {
    return new MemberExit(
        KubeNode.NAME,
        refusal(host, isGone),
        List.of(),
        List.of(new NodeRemoved(rest.controlPlane().name(), host, isGone)),
        ClusterGate.KUBELET,
        "its kubelet would register the node again");
  }

  private static @Nullable Refusal refusal(Host host, boolean isGone) {
    if (KubeNode.settings(host).controlPlane()) {
      return MemberExit.refuse(
          host,
          "it runs a control plane of the Kubernetes cluster, and only workers can be removed",
          "Run 'kubectl drain "
              + KubeNode.nodeName(host)
              + " --ignore-daemonsets' and 'kubectl delete node', then 'kubeadm reset' on the host,"
              + " and delete it from the inventory.");
    }
    List<String> roles = host.roles().stream().filter(WITH_DATA::contains).toList();
    return isGone || roles.isEmpty()
        ? null
        : MemberExit.refuse(
            host,
            "pods of " + String.join(" and ", roles) + " may have their data on it",
            "First give the role to another host: docs/guides/kubernetes-workloads.md shows the steps.");
  }

  /**
   * Moves the pods of a node to other nodes, and removes it from the cluster.
   *
   * @param isGone whether the machine is gone, so that its pods cannot be stopped there
   */
  record NodeRemoved(String controlPlane, Host node, boolean isGone) implements Step {

    /** Time in which the pods must have ended. */
    private static final int DRAIN_MILLIS = 300_000;

    @Override
    public String name() {
      return node.name() + " has left";
    }

    @Override
    public String component() {
      return KubeNode.NAME;
    }

    @Override
    public List<Gate.Suspect> suspects() {
      return List.of(ClusterGate.suspect(controlPlane));
    }

    /** Allows for a second attempt, if a pod could not be moved at first. */
    @Override
    public Duration timeout() {
      return Duration.ofMinutes(6);
    }

    @Override
    public Verdict run(NodeChanges nodeChanges) {
      String name = KubeNode.nodeName(node);
      return Verdict.ofText(
          nodeChanges.change(
              controlPlane, new KubernetesQuery.RemoveNode(name, isGone, DRAIN_MILLIS)));
    }
  }
}
