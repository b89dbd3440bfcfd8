package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.CORDONED;
import static io.groundwork.agent.query.objects.ObjectRow.DRAIN;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.READY;
import static io.groundwork.agent.query.objects.ObjectRow.READY_MESSAGE;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Drains a node for maintenance, with respect for disruption budgets, and returns it afterwards.
 * The node itself records what the drain has changed, so a later run can end it.
 */
public record NodeDrain(KubernetesCluster cluster, Host node) implements HostDrain {
  /** Short, so that the user sees what the drain waits for. */
  private static final int ATTEMPT_MILLIS = 30_000;

  /** Allows for pods that end one after the other, and for images that other nodes must pull. */
  private static final Duration PODS_MOVE = Duration.ofMinutes(10);

  /**
   * Returns the drain; empty if the host is no node of the cluster that the inventory describes.
   */
  public static Optional<HostDrain> of(PlanContext planContext, Host host) {
    KubeNode node = KubeNode.of(planContext, host);
    return KubernetesCluster.of(planContext)
        .filter(cluster -> node.isMember())
        .filter(cluster -> !ClusterPreflight.isForeign(planContext, cluster, node))
        .map(cluster -> new NodeDrain(cluster, host));
  }

  @Override
  public int atOnce() {
    return KubeNode.settings(node).controlPlane() ? 1 : cluster.workersAtOnce();
  }

  @Override
  public boolean isBegun(NodeQueries nodeQueries) {
    var columns = List.of(NAME, CORDONED, DRAIN);
    var query = new KubernetesQuery.Objects("nodes", "", "", columns, ATTEMPT_MILLIS);
    var nodes = nodeQueries.ask(cluster.controlPlane().name(), query);
    return nodes.isAnswered()
        && query.rows(nodes.answer()).stream()
            .anyMatch(row -> row.name().equals(name()) && row.isCordoned() && row.has(DRAIN));
  }

  /** The nodes of the round need not be healthy: their maintenance may be the repair. */
  @Override
  public List<Gate> gatesBefore(Collection<String> round) {
    List<Host> others = new ArrayList<>(cluster.controlPlanes());
    others.remove(node);
    List<Gate> gates = new ArrayList<>();
    others.forEach(controlPlane -> gates.add(new ControlPlaneReady(controlPlane)));
    others.addAll(cluster.workers());
    others.removeIf(other -> round.contains(other.name()));
    if (!others.isEmpty()) {
      gates.add(new NodesReady(cluster.controlPlane().name(), others, false));
    }
    return gates;
  }

  @Override
  public Step begin() {
    return step("drained", PODS_MOVE, new KubernetesQuery.Drain(name(), ATTEMPT_MILLIS));
  }

  @Override
  public Step cancel() {
    return step(
        "stays in service",
        Duration.ofMinutes(1),
        new KubernetesQuery.EndDrain(name(), false, ATTEMPT_MILLIS));
  }

  @Override
  public List<Gate> gatesAfter() {
    return List.of(new NodeReturned(cluster.controlPlane().name(), node));
  }

  @Override
  public Step end() {
    return step(
        "back in service", PODS_MOVE, new KubernetesQuery.EndDrain(name(), true, ATTEMPT_MILLIS));
  }

  private String name() {
    return KubeNode.nodeName(node);
  }

  private Step step(String result, Duration timeout, KubernetesQuery<Answer.Text> query) {
    return new ClusterChange(
        node.name() + " " + result, timeout, cluster.controlPlane().name(), query);
  }

  /**
   * Passes when the kubelet has reported in the present boot that the node is ready. After a fast
   * reboot, the cluster still shows the last report from before it.
   */
  private record NodeReturned(String controlPlane, Host node) implements ClusterGate {
    private static final String BOOT = ".status.nodeInfo.bootID";
    private static final List<String> COLUMNS = List.of(NAME, BOOT, READY, READY_MESSAGE);

    @Override
    public String name() {
      return "node ready";
    }

    @Override
    public String host() {
      return node.name();
    }

    @Override
    public Suspect suspect() {
      return new Suspect(node.name(), KUBELET, PreflightRules.KUBELET_PORT, "/var/lib/kubelet");
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(node.name(), new RebootQuery.Boot(KUBECTL_MILLIS)),
          boot -> check(boot.id(), nodeQueries));
    }

    private Verdict check(String id, NodeQueries nodeQueries) {
      Verdict verdict = evaluate(nodeQueries, "nodes", "", COLUMNS, rows -> evaluate(rows, id));
      // A control plane that is still booting looks like one whose kubelet was stopped.
      return verdict instanceof Verdict.Never ? new Verdict.NotYet(verdict.why()) : verdict;
    }

    private Verdict evaluate(List<ObjectRow> rows, String boot) {
      for (ObjectRow row : rows) {
        if (row.name().equals(KubeNode.nodeName(node))) {
          if (!row.text(BOOT).equals(boot)) {
            return new Verdict.NotYet("its kubelet has not reported since the boot");
          }
          return row.isReady()
              ? new Verdict.Pass("reported in this boot")
              : new Verdict.NotYet("not ready: " + row.text(READY_MESSAGE));
        }
      }
      return new Verdict.NotYet("the cluster does not list it");
    }
  }
}
