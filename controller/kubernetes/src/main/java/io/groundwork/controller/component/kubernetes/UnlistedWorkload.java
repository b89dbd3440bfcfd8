package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.List;

/**
 * Keeps a node in service while pods of a workload run that the inventory lacks. Only with its
 * settings can Groundwork ask whether the other pods can do without those of the node.
 *
 * @param service the name of its StatefulSet
 */
public record UnlistedWorkload(PlanContext planContext, String component, String service)
    implements DeferredCheck {
  /** Returns the gate before a drain; none if the host is no node, or the workload never was. */
  public List<Gate> beforeDraining(Host host) {
    return host.has(KubeNode.NAME) && WorkloadPhases.wasApplied(planContext, component)
        ? List.of(this)
        : List.of();
  }

  @Override
  public String name() {
    return "no unlisted pods";
  }

  @Override
  public List<Finding> findings(NodeQueries nodeQueries) throws IOException {
    boolean runs =
        new ClusterObjects(planContext, nodeQueries)
                .answeredRows("statefulsets", List.of(".metadata.name", ".spec.replicas"))
                .orElseThrow(() -> new IOException("the API server does not answer"))
                .stream()
                .anyMatch(row -> row.get(0).equals(service) && !row.get(1).equals("0"));
    return runs
        ? List.of(
            Finding.error(
                null,
                "removed-role",
                "the pods of " + service + " run, but no host has the role " + component,
                "it is unknown whether they can do without those of this node",
                "Put the role back."))
        : List.of();
  }
}
