package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Version;
import java.time.Duration;
import java.util.List;

/** The gates that compare versions during an upgrade. */
final class UpgradeGates {
  private UpgradeGates() {}

  /**
   * Passes when an unpacked program has the inventory's version, which its file name may not show.
   */
  record ProgramMatches(String host, String program, String tree, Version wanted) implements Gate {
    @Override
    public String name() {
      return "version of " + program;
    }

    @Override
    public String component() {
      return KubeNode.NAME;
    }

    @Override
    public Duration timeout() {
      return Duration.ofMinutes(1);
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(
              host, new KubernetesQuery.ProgramVersion(tree, program, ClusterGate.KUBECTL_MILLIS)),
          version ->
              version.text().equals(wanted.text())
                  ? new Verdict.Pass(version.text())
                  : new Verdict.Never(
                      "its archive has %s, the inventory has %s; put the files of %s into kubeadm.archives"
                          .formatted(version.text(), wanted, wanted)));
    }
  }

  /** Passes when the kubelet of the inventory's version reports that its node is ready. */
  record KubeletCurrent(String controlPlane, Host node) implements ClusterGate {
    @Override
    public String name() {
      return "new kubelet on " + node.name();
    }

    @Override
    public Suspect suspect() {
      return new Suspect(node.name(), KUBELET, PreflightRules.KUBELET_PORT, "/var/lib/kubelet");
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return evaluate(nodeQueries, "nodes", "", NodesReady.COLUMNS, this::evaluate);
    }

    private Verdict evaluate(List<ObjectRow> rows) {
      for (ObjectRow row : rows) {
        if (row.name().equals(KubeNode.nodeName(node))) {
          if (!row.text(NodesReady.VERSION)
              .replaceFirst("[-+].*", "")
              .equals("v" + KubeNode.settings(node).version())) {
            return new Verdict.NotYet("the node still reports " + row.text(NodesReady.VERSION));
          }
          return row.isReady()
              ? new Verdict.Pass("ready with " + row.text(NodesReady.VERSION))
              : new Verdict.NotYet("not ready: " + row.text(ObjectRow.READY_MESSAGE));
        }
      }
      return new Verdict.NotYet("the cluster does not list it");
    }
  }
}
