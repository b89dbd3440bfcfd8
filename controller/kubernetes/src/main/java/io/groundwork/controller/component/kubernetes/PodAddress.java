package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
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
  private static final List<String> COLUMNS =
      List.of(".metadata.name", ".status.podIP", ".status.hostIP");

  /** Returns the verdict of a check that needs the addresses of all pods, sorted by ordinal. */
  public static Verdict evaluate(
      NodeQueries nodeQueries,
      String controlPlane,
      StatefulService service,
      Function<List<PodAddress>, Verdict> check) {
    QueryResult<Answer.Text> list =
        nodeQueries.ask(
            controlPlane,
            new KubernetesQuery.Objects(
                "pods",
                service.namespace(),
                StatefulService.selector(service.name()),
                COLUMNS,
                WorkloadReady.KUBECTL_MILLIS));
    if (!list.isAnswered()) {
      return Verdict.closed(list);
    }
    List<PodAddress> pods =
        list.answer()
            .text()
            .lines()
            .map(line -> line.split("\t", -1))
            .filter(cells -> cells.length == COLUMNS.size() && !cells[2].isEmpty())
            .filter(cells -> cells[0].matches(".*-[0-9]{1,6}"))
            .map(PodAddress::of)
            .sorted(Comparator.comparingInt(PodAddress::ordinal))
            .toList();
    return pods.size() < service.replicas()
        ? new Verdict.NotYet(pods.size() + " of " + service.replicas() + " pods have an address")
        : check.apply(pods);
  }

  private static PodAddress of(String... cells) {
    int ordinal = Integer.parseInt(cells[0].substring(cells[0].lastIndexOf('-') + 1));
    return new PodAddress(cells[0], ordinal, cells[1], cells[2]);
  }
}
