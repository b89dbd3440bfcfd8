package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A gate that asks the cluster with the kubectl of a control plane node. */
interface ClusterGate extends Gate {
  int KUBECTL_MILLIS = 20_000;
  String SYSTEM = "kube-system";
  String KUBELET = "kubelet.service";

  /** Returns the name of the host that is asked. */
  String controlPlane();

  @Override
  default String component() {
    return KubeNode.NAME;
  }

  /** Allows for images that are pulled over a slow connection. */
  @Override
  default Duration timeout() {
    return Duration.ofMinutes(5);
  }

  @Override
  default Suspect suspect() {
    return suspect(controlPlane());
  }

  /** Returns the service to diagnose on a control plane. */
  static Suspect suspect(String controlPlane) {
    return new Suspect(controlPlane, KUBELET, KubernetesCluster.API_PORT, "/var/lib/etcd");
  }

  /** Returns the verdict on the objects of a kind, with these fields of each. */
  default Verdict evaluate(
      NodeQueries nodeQueries,
      String kind,
      String selector,
      List<String> columns,
      Function<List<ObjectRow>, Verdict> evaluation) {
    KubernetesQuery.Objects query =
        new KubernetesQuery.Objects(kind, SYSTEM, selector, columns, KUBECTL_MILLIS);
    return Verdict.of(
        nodeQueries.ask(controlPlane(), query), table -> evaluation.apply(query.rows(table)));
  }

  /** Joins the reasons why a gate is closed. */
  static Verdict.NotYet notYet(List<String> reasons) {
    return new Verdict.NotYet(reasons.stream().distinct().collect(Collectors.joining("; ")));
  }
}
