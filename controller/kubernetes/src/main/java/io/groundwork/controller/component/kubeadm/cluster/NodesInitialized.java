package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.READY;
import static io.groundwork.agent.query.objects.ObjectRow.READY_MESSAGE;
import static io.groundwork.agent.query.objects.ObjectRow.TAINTS;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Passes when a pod network and a cloud controller have each reached one node. The entries of
 * {@code manifests} come later, so the wait ends early if one of them may be what is missing.
 *
 * @param later the names of these entries
 */
record NodesInitialized(String controlPlane, List<String> later) implements ClusterGate {
  private static final String UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized";
  private static final String HOST_NETWORK = ".spec.hostNetwork";
  private static final String WAITING = ".status..state.waiting.reason";
  static final List<String> NODES = List.of(READY_MESSAGE, TAINTS);
  static final List<String> PODS = List.of(NAME, NODE, PHASE, READY, HOST_NETWORK, WAITING);

  /** The time that an operator gets, after its own start, to create the pods that do the work. */
  private static final Duration PATIENCE = Duration.ofSeconds(55);

  /** Returns the gate; empty if the nodes need nothing but what Groundwork itself installs. */
  static Optional<Gate> of(KubernetesCluster cluster, List<Host> nodes) {
    boolean isCloud =
        nodes.stream()
            .anyMatch(
                node -> KubeNode.settings(node).kubeletArguments().containsKey("cloud-provider"));
    return cluster.settings().usesRoutes() && !isCloud
        ? Optional.empty()
        : Optional.of(
            new NodesInitialized(
                cluster.controlPlane().name(),
                List.copyOf(cluster.settings().manifests().keySet())));
  }

  @Override
  public String name() {
    return "nodes initialized";
  }

  @Override
  public Verdict check(NodeQueries queries) {
    return evaluate(
        queries,
        "nodes",
        "",
        NODES,
        nodes -> {
          boolean lacksCloud =
              nodes.stream().allMatch(node -> NodeTaints.repelling(node).contains(UNINITIALIZED));
          if (!lacksCloud
              && !nodes.stream()
                  .allMatch(node -> node.text(READY_MESSAGE).contains("NetworkPluginNotReady"))) {
            return new Verdict.Pass("they wait for no pod network or cloud controller");
          }
          var pods = new KubernetesQuery.Objects("pods", "", "", PODS, KUBECTL_MILLIS);
          return Verdict.of(
              queries.ask(controlPlane, pods), table -> explain(lacksCloud, pods.rows(table)));
        });
  }

  /** A pod network cannot be ready without the cloud controller, and only has pods of the host. */
  private Verdict explain(boolean lacksCloud, List<ObjectRow> pods) {
    String lack =
        lacksCloud
            ? "no cloud controller has removed the taint " + UNINITIALIZED + " from a node"
            : "no node has a pod network";
    List<String> starting =
        pods.stream()
            .filter(pod ->
                !pod.node().isEmpty()
                    && !pod.isReady()
                    && !pod.text(PHASE).matches("Succeeded|Failed"))
            .filter(pod -> lacksCloud || pod.text(HOST_NETWORK).equals("true"))
            .map(pod ->
                pod.name() + (pod.has(WAITING) ? " (" + pod.words(WAITING).getFirst() + ")" : ""))
            .toList();
    String why =
        starting.isEmpty()
            ? lack
            : lack + "; pods that are not ready: " + Format.shortList(starting);
    if (later.isEmpty()) {
      return new Verdict.NotYet(why);
    }
    why +=
        "; manifests (%s) are applied only after the nodes are ready: if the nodes need one of them, move it into kubeadm.cluster.network, or apply it once yourself; see docs/guides/kubernetes.md#pod-network"
            .formatted(String.join(", ", later));
    return new Verdict.NotYet(why, lack, starting.isEmpty() ? Map.of(lack, PATIENCE) : Map.of());
  }
}
