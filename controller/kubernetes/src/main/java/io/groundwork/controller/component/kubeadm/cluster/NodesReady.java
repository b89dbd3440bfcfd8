package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.READY;
import static io.groundwork.agent.query.objects.ObjectRow.READY_MESSAGE;

import io.groundwork.agent.query.objects.ObjectRow;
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
  static final String VERSION = ".status.nodeInfo.kubeletVersion";
  static final List<String> COLUMNS = List.of(NAME, READY, VERSION, READY_MESSAGE);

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

  private Verdict evaluate(List<ObjectRow> rows) {
    List<String> problems = new ArrayList<>();
    TreeSet<String> versions = new TreeSet<>();
    for (Host node : nodes) {
      ObjectRow row =
          rows.stream()
              .filter(each -> each.name().equals(KubeNode.nodeName(node)))
              .findFirst()
              .orElse(null);
      if (row == null) {
        problems.add("the cluster does not list " + node.name());
      } else if (!listedSuffices && !row.isReady()) {
        problems.add(node.name() + " is not ready: " + row.text(READY_MESSAGE));
      } else {
        versions.add(row.text(VERSION));
      }
    }
    String count = nodes.size() == 1 ? "1 node" : nodes.size() + " nodes";
    return problems.isEmpty()
        ? new Verdict.Pass(count + " with " + String.join(" and ", versions))
        : ClusterGate.notYet(problems);
  }
}
