package io.groundwork.controller.component.kuberneteszookeeper;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.POD_IP;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.zookeeper.SrvrReply;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * Passes when the member on a node may be evicted: all others serve now. The disruption budget
 * relies on readiness, which is some seconds old.
 */
record OtherMembersServe(String controlPlane, StatefulService service, Host node)
    implements EnsembleGate {
  private static final int QUERY_MILLIS = 15_000;
  private static final List<String> COLUMNS = List.of(NAME, NODE, POD_IP);

  @Override
  public String name() {
    return "member may go now";
  }

  @Override
  public String host() {
    return node.name();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    String selector = StatefulService.selector(service.name());
    KubernetesQuery.Objects query =
        new KubernetesQuery.Objects("pods", service.namespace(), selector, COLUMNS, QUERY_MILLIS);
    return Verdict.of(
        nodeQueries.ask(controlPlane, query), table -> check(query.rows(table), nodeQueries));
  }

  private Verdict check(List<ObjectRow> pods, NodeQueries nodeQueries) {

    List<ObjectRow> others =
        pods.stream().filter(pod -> !pod.node().equals(KubernetesCluster.nodeName(node))).toList();
    if (others.size() == pods.size()) {
      return new Verdict.Pass("no member runs there");
    }
    int port = service.container().ports().get(0).number();
    for (ObjectRow pod : others) {
      if (!pod.has(POD_IP)) {
        return new Verdict.NotYet(pod.name() + " does not run");
      }
      SrvrReply reply =
          SrvrReply.of(
              nodeQueries.ask(
                  controlPlane, new NodeQuery.Srvr(pod.text(POD_IP), port, false, QUERY_MILLIS)));
      if (!reply.isServing()) {
        return new Verdict.NotYet(pod.name() + " does not serve: " + reply.why());
      }
    }
    return new Verdict.Pass(
        pods.size() < 3
            ? "the ensemble needs this member; ZooKeeper is offline until it is back"
            : "all other members serve");
  }
}
