package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services that open a workload's ports on all nodes. They exist only if the inventory states
 * {@code node_port}. Ports that the cluster has without that line are kept in every plan, so that a
 * repair neither closes them nor restarts a pod, and an install is refused.
 *
 * @param names matches the services; its group is a service's distance from the first port
 * @param stated the first port according to the inventory
 */
public record NodePortServices(
    PlanContext planContext,
    String component,
    String namespace,
    String names,
    @Nullable Integer stated)
    implements DeferredCheck {
  private static final FactRequest.NodePorts REQUEST = new FactRequest.NodePorts();

  /** Returns the first port to plan with; null for none. */
  public @Nullable Integer first() {
    return stated != null
        ? stated
        : firstPorts(listed().orElse(List.of())).values().stream().findFirst().orElse(null);
  }

  /**
   * Refuses ports that are not stated, and lists of clients that do not protect the stated ones.
   */
  public LiveCheck<?> exposure() {
    return LiveCheck.PROTECTION.check((on, findings) -> {
      if (stated == null) {
        unstated(listed().orElse(List.of())).forEach(findings::add);
      } else {
        planContext.hostsWith(KubeNode.NAME).forEach(host -> checkClients(host, findings));
      }
    });
  }

  private void checkClients(Host host, Findings findings) {
    if (!Baseline.settings(host).clients().isEmpty()) {
      var _ =
          AcceptedLimitations.reportLimitation(
              findings,
              host,
              NetworkChecklist.FIREWALL,
              "baseline.clients does not limit who connects to " + component + ".node_port",
              "Kubernetes translates the packets for a node port, and the host's firewall lets them pass",
              "Remove node_port, so that only pods can connect.");
    }
  }

  /**
   * Returns the phase that asks before the objects change, if the plan was made without knowing.
   */
  public List<Phase> review(Host controlPlane) {
    return stated == null
            && listed().isEmpty()
            && KubeNode.isMember(controlPlane, planContext.facts(controlPlane))
        ? List.of(
            new Phase(component, "Review", Map.of(controlPlane.name(), List.of()))
                .withGates(List.of(this)))
        : List.of();
  }

  @Override
  public String name() {
    return "no unstated node port";
  }

  @Override
  public List<Finding> findings(NodeQueries nodeQueries) throws IOException {
    String host = WorkloadPhases.controlPlane(planContext).orElseThrow().name();
    String port = ".spec.ports[0].nodePort";
    return unstated(
        ObjectRows.list(nodeQueries, host, "services", namespace, "", List.of(ObjectRow.NAME, port))
            .orThrow(why -> new IOException("the API server does not answer: " + why))
            .stream()
            .map(service -> namespace + "/" + service.name() + " " + service.text(port))
            .toList());
  }

  private List<Finding> unstated(List<String> services) {
    SortedMap<String, Integer> found = firstPorts(services);
    if (found.isEmpty()) {
      return List.of();
    }
    int first = found.firstEntry().getValue();
    String deletion =
        Kubectl.deletion("service -n " + namespace + " " + String.join(" ", found.keySet()));
    return List.of(
        Finding.error(
            null,
            WorkloadChecklist.NODE_PORT,
            component + " has the node port " + first + ", which the inventory does not state",
            "it is open on every node, and closing it would cut off the clients outside of the cluster",
            "To keep it, add under components.%s: node_port: %d. To close it, run this on a control plane, and then install: %s"
                .formatted(component, first, deletion)));
  }

  /** Returns the node ports of the cluster; empty if its API server has not answered. */
  private Optional<List<String>> listed() {
    return planContext.facts().values().stream()
        .flatMap(facts ->
            facts.answer(REQUEST) instanceof Fact.Names found
                ? Stream.of(found.names())
                : Stream.empty())
        .findFirst();
  }

  /** Returns the workload's services among these, each with the first port that it implies. */
  private SortedMap<String, Integer> firstPorts(List<String> services) {
    Pattern own = Pattern.compile(Pattern.quote(namespace) + "/(" + names + ") (\\d{1,5})");
    SortedMap<String, Integer> found = new TreeMap<>();
    for (String service : services) {
      Matcher match = own.matcher(service);
      if (match.matches()) {
        int distance = match.group(2).isEmpty() ? 0 : Integer.parseInt(match.group(2));
        found.put(match.group(1), Integer.parseInt(match.group(3)) - distance);
      }
    }
    return found;
  }
}
