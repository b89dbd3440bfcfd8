package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.POD_IP;

import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The addresses of a pod that belongs to a {@link StatefulService}.
 *
 * @param ordinal the number at the end of its name
 * @param address its own address, which every node can reach
 * @param node the address of its node
 */
public record PodAddress(String name, int ordinal, String address, String node) {
  private static final String HOST_IP = ".status.hostIP";

  /** Returns the verdict of a check that needs the addresses of all pods, sorted by ordinal. */
  public static Verdict evaluate(
      NodeQueries nodeQueries,
      String controlPlane,
      StatefulService service,
      Function<List<PodAddress>, Verdict> check) {
    QueryResult<List<ObjectRow>> list =
        ObjectRows.list(
            nodeQueries,
            controlPlane,
            "pods",
            service.namespace(),
            StatefulService.selector(service.name()),
            List.of(NAME, POD_IP, HOST_IP));
    if (!list.isAnswered()) {
      return Verdict.closed(list);
    }
    List<PodAddress> pods =
        list.answer().stream()
            .filter(pod -> pod.has(HOST_IP) && pod.name().matches(".*-[0-9]{1,6}"))
            .map(PodAddress::of)
            .sorted(Comparator.comparingInt(PodAddress::ordinal))
            .toList();
    return pods.size() < service.replicas()
        ? new Verdict.NotYet(pods.size() + " of " + service.replicas() + " pods have an address")
        : check.apply(pods);
  }

  private static PodAddress of(ObjectRow pod) {
    int ordinal = Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
    return new PodAddress(pod.name(), ordinal, pod.text(POD_IP), pod.text(HOST_IP));
  }
}
