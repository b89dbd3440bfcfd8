package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.KubernetesNodeLabels;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Determines the taints of nodes, and whether they admit a pod without tolerations. */
public final class NodeTaints {
  static final List<String> COLUMNS = List.of(ObjectRow.NAME, ObjectRow.TAINTS);

  /** Begins the taints of a node that is cordoned or unhealthy. */
  private static final String OF_CONDITION = "node.kubernetes.io/";

  private NodeTaints() {}

  /**
   * Returns the inventory's taints, and those to lift. kubeadm 1.24 sets both names of its taint.
   */
  static List<String> wanted(KubeNode node) {
    List<String> taints = new ArrayList<>(node.settings().taints());
    if (node.settings().controlPlane() && node.settings().workloads()) {
      int minor = node.minorVersion().minor();
      Stream.of("control-plane", "master")
          .filter(role -> role.equals("master") ? minor <= 24 : minor >= 24)
          .map(role -> "node-role.kubernetes.io/" + role + ":NoSchedule")
          .filter(taint -> !node.settings().taints().contains(taint))
          .forEach(taint -> taints.add(taint + KubernetesNodeLabels.LIFTED));
    }
    return taints;
  }

  /**
   * Returns the keys of the taints that keep ordinary pods away, from a row of {@link #COLUMNS}.
   */
  static List<String> repelling(ObjectRow node) {
    return node.taints().stream()
        .filter(taint -> !taint.effect().equals("PreferNoSchedule"))
        .map(ObjectRow.Taint::key)
        .toList();
  }

  /** Warns if no node takes ordinary pods. The gates report an API server that does not answer. */
  public static void check(
      PlanContext planContext,
      KubernetesCluster cluster,
      NodeQueries nodeQueries,
      Findings findings) {
    if (!cluster.canBeAsked(planContext)) {
      return;
    }
    var query = new KubernetesQuery.Objects("nodes", "", "", COLUMNS, ClusterGate.KUBECTL_MILLIS);
    List<ObjectRow> nodes =
        nodeQueries.ask(cluster.controlPlane().name(), query).mapOrElse(query::rows, List.of());
    if (!nodes.isEmpty()
        && nodes.stream()
            .noneMatch(
                node -> repelling(node).stream().allMatch(key -> key.startsWith(OF_CONDITION)))) {
      List<String> keys =
          nodes.stream().flatMap(node -> repelling(node).stream()).distinct().toList();
      findings.add(
          Finding.warning(
              null,
              KubeadmChecklist.ORDINARY_PODS,
              "a pod without tolerations stays pending",
              "every node has a taint: " + String.join(", ", keys),
              KubeNode.settings(cluster.controlPlane()).workloads()
                  ? "Delete the taints of one node, or add a worker. Then run install."
                  : "Add 'workloads: true' under components.kubeadm, or add a worker. Then run install."));
    }
  }
}
