package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Passes when the cluster lists all nodes, and can run pods on them.
 *
 * @param nodes those that take part in this run
 * @param listedSuffices whether they need not run pods yet, because there is no pod network
 */
record NodesReady(String controlPlane, List<Host> nodes, boolean listedSuffices)
    implements ClusterGate {
  private static final String READY = ".status.conditions[?(@.type==\"Ready\")].";
  static final List<String> COLUMNS =
      List.of(
          ".metadata.name", READY + "status", ".status.nodeInfo.kubeletVersion", READY + "message");

  @Override
  public String name() {
    return listedSuffices ? "nodes joined" : "nodes ready";
  }

  @Override
  public List<Suspect> neededServices() {
    return suspects();
  }

  @Override
  public List<Suspect> suspects() {
    return nodes.stream()
        .map(node ->
            new Suspect(node.name(), KUBELET, PreflightRules.KUBELET_PORT, "/var/lib/kubelet"))
        .toList();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return evaluate(nodeQueries, "nodes", "", COLUMNS, this::evaluate);
  }

  private Verdict evaluate(List<List<String>> rows) {
    List<String> problems = new ArrayList<>();
    TreeSet<String> versions = new TreeSet<>();
    for (Host node : nodes) {
      List<String> row =
          rows.stream()
              .filter(each -> each.get(0).equals(KubeNode.nodeName(node)))
              .findFirst()
              .orElse(List.of());
      if (row.isEmpty()) {
        problems.add("the cluster does not list " + node.name());
      } else if (!listedSuffices && !row.get(1).equals("True")) {
        problems.add(node.name() + " is not ready: " + row.get(3));
      } else {
        versions.add(row.get(2));
      }
    }
    String count = nodes.size() == 1 ? "1 node" : nodes.size() + " nodes";
    return problems.isEmpty()
        ? new Verdict.Pass(count + " with " + String.join(" and ", versions))
        : ClusterGate.notYet(problems);
  }
}
