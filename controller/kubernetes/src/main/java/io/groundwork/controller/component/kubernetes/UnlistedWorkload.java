package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.REPLICAS;

import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.cluster.NodeDrain;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.List;

/**
 * Protects the pods of a workload that the inventory lacks. Their node stays in service, because
 * only with its settings can Groundwork ask whether the other pods can do without them. The API
 * server decides, since a rebuilt control plane has no files of such a workload.
 *
 * @param service the name of its StatefulSet
 */
public record UnlistedWorkload(PlanContext planContext, String component, String service)
    implements DeferredCheck {

  private static final String START = ".spec.template.spec.containers[0].command[*]";

  /** Tells Groundwork's pods from others with the same name. */
  private static final String COMMAND = "sh " + StatefulService.CONFIG + "/start.sh";

  /** Returns the gate before a drain; none if the host is not drained. */
  public List<Gate> beforeDraining(Host host) {
    return host.has(KubeNode.NAME) && NodeDrain.of(planContext, host).isPresent()
        ? List.of(this)
        : List.of();
  }

  @Override
  public String name() {
    return "no unlisted pods of " + service;
  }

  @Override
  public List<Finding> findings(NodeQueries nodeQueries) throws IOException {
    return runs(nodeQueries)
        ? List.of(
            Finding.error(
                null,
                MemberChecklist.REMOVED_ROLE,
                unlisted("run"),
                "it is unknown whether they can do without those of this node",
                "Put the role back."))
        : List.of();
  }

  /** Refuses to close a node port. Without an answer, the applied manifest shows the pods. */
  public void refuseClosing(int port, NodeQueries nodeQueries, Findings findings) {
    String seen;
    try {
      seen = runs(nodeQueries) ? unlisted("run") : null;
    } catch (IOException e) {
      seen = WorkloadPhases.wasApplied(planContext, component) ? unlisted("were installed") : null;
    }
    if (seen != null) {
      findings.add(
          Finding.error(
              null,
              MemberChecklist.PORT_IN_USE,
              seen,
              "the firewall would close their node ports, from " + port + " on",
              "Put the role back. To take the pods away, then run groundwork reset --only "
                  + component));
    }
  }

  private String unlisted(String state) {
    return "the pods of " + service + " " + state + ", but no host has the role " + component;
  }

  private boolean runs(NodeQueries nodeQueries) throws IOException {
    Host asked =
        WorkloadPhases.controlPlane(planContext)
            .orElseThrow(() -> new IOException("no control plane can be asked"));
    return ObjectRows.list(
            nodeQueries, asked.name(), "statefulsets", "", "", List.of(NAME, REPLICAS, START))
        .orThrow(why -> new IOException("the API server does not answer: " + why))
        .stream()
        .filter(set -> set.name().equals(service) && set.text(START).equals(COMMAND))
        .anyMatch(set -> !set.text(REPLICAS).equals("0"));
  }
}
