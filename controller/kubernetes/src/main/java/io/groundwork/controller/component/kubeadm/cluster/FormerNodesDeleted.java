package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Deletes the nodes that a snapshot has brought back: the inventory lacks them, and the cluster has
 * given up waiting for them. A node that others have joined renews its lease, and stays.
 */
final class FormerNodesDeleted implements Step {
  private final String controlPlane;
  private final List<String> listed;

  /** When each lease had last been renewed at the first attempt. */
  private final Map<String, String> firstRenewals = new HashMap<>();

  /**
   * @param listed the names of the inventory's nodes
   */
  FormerNodesDeleted(String controlPlane, List<String> listed) {
    this.controlPlane = controlPlane;
    this.listed = listed;
  }

  @Override
  public String name() {
    return "no former nodes";
  }

  @Override
  public String component() {
    return KubeNode.NAME;
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(5);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return Verdict.of(
        values(nodeChanges, "nodes", "", ObjectRow.READY),
        ready ->
            Verdict.of(
                values(nodeChanges, "leases", "kube-node-lease", ".spec.renewTime"),
                renewals -> run(nodeChanges, ready, renewals)));
  }

  private Verdict run(
      NodeChanges nodeChanges, Map<String, String> ready, Map<String, String> renewals) {
    List<String> undecided = new ArrayList<>();
    for (String node : ready.keySet()) {
      String renewal = renewals.getOrDefault(node, "");
      if (listed.contains(node)
          || !firstRenewals.computeIfAbsent(node, name -> renewal).equals(renewal)) {
        continue;
      }
      if (!"Unknown".equals(ready.get(node))) {
        undecided.add(node);
        continue;
      }
      QueryResult<Answer.Text> deleted =
          nodeChanges.change(
              controlPlane, new KubernetesQuery.RemoveNode(node, true, ClusterGate.KUBECTL_MILLIS));
      if (!deleted.isAnswered()) {
        return Verdict.closed(deleted);
      }
    }
    return undecided.isEmpty()
        ? new Verdict.Pass("every node is listed, or reports")
        : new Verdict.NotYet(
            "it is not known yet whether these still run: " + Format.shortList(undecided));
  }

  /** Returns one value of each object, by its name. */
  private QueryResult<Map<String, String>> values(
      NodeQueries nodeQueries, String kind, String namespace, String column) {
    var query =
        new KubernetesQuery.Objects(
            kind, namespace, "", List.of(ObjectRow.NAME, column), ClusterGate.KUBECTL_MILLIS);
    return nodeQueries
        .ask(controlPlane, query)
        .map(table ->
            query.rows(table).stream()
                .collect(Collectors.toMap(ObjectRow::name, row -> row.text(column))));
  }
}
