package io.groundwork.controller.component.pulsar;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.POD_IP;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods of the chart, as the gates reach them.
 *
 * @param controlPlane the host that is asked
 */
record PulsarPods(String controlPlane, String namespace) {
  private static final String TOOLSET = "toolset";
  private static final int KUBECTL_MILLIS = 15_000;

  /** Longer than the 30 s after which the clients give up with a reason. */
  private static final int TOOL_SECONDS = 90;

  /** A pod with its HTTP server. */
  record Pod(String name, String node, String address, int port) {}

  /** Returns the gate for the pods of a service, such as {@code bookie}. */
  WorkloadReady ready(String service) {
    return new WorkloadReady(
        PulsarComponent.NAME, controlPlane, "statefulset", namespace, name(service));
  }

  /** Returns the name of the object of a service or a job. */
  static String name(String service) {
    return PulsarValues.RELEASE + "-" + service;
  }

  private static String selector(String service) {
    return "release=" + PulsarValues.RELEASE + ",component=" + service;
  }

  /** Returns the verdict on the pods of a service, once all of them have an address. */
  Verdict judge(NodeQueries nodeQueries, String service, Function<List<Pod>, Verdict> judge) {
    String port = service.equals("proxy") ? "sts-http" : "http";
    String number = ".spec.containers[*].ports[?(@.name==\"" + port + "\")].containerPort";
    var query =
        new KubernetesQuery.Objects(
            "pods",
            namespace,
            selector(service),
            List.of(NAME, NODE, POD_IP, number),
            KUBECTL_MILLIS);
    QueryResult<Answer.Text> table = nodeQueries.ask(controlPlane, query);
    if (!table.isAnswered()) {
      return Verdict.closed(table);
    }
    List<Pod> pods = new ArrayList<>();
    for (ObjectRow pod : query.rows(table.answer())) {
      String first = pod.words(number).stream().findFirst().orElse("");
      if (!pod.has(POD_IP) || !first.matches("[0-9]{1,5}")) {
        return new Verdict.NotYet(pod.name() + " has no address with a port called " + port);
      }
      pods.add(new Pod(pod.name(), pod.node(), pod.text(POD_IP), Integer.parseInt(first)));
    }
    return pods.isEmpty() ? new Verdict.NotYet(name(service) + " has no pods") : judge.apply(pods);
  }

  /** Judges the pods of a service once all of them are ready. */
  Verdict judgeReady(NodeQueries nodeQueries, String service, Function<List<Pod>, Verdict> judge) {
    Verdict ready = ready(service).check(nodeQueries);
    if (ready instanceof Verdict.Pass) {
      return judge(nodeQueries, service, judge);
    }
    // The gate of the pods has the details.
    String summary = "not all pods of " + service + " are ready";
    return ready instanceof Verdict.Never
        ? new Verdict.Never(summary)
        : new Verdict.NotYet(summary);
  }

  /** Runs pulsar-admin, by default through the proxy and with the token of the administrator. */
  QueryResult<Answer.Text> admin(NodeTrials nodeTrials, String... arguments) {
    return run(nodeTrials, "bin/pulsar-admin", arguments);
  }

  /** Runs pulsar-client likewise. */
  QueryResult<Answer.Text> client(NodeTrials nodeTrials, String... arguments) {
    return run(nodeTrials, "bin/pulsar-client", arguments);
  }

  private QueryResult<Answer.Text> run(NodeTrials nodeTrials, String tool, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                // Only the first lines of the output are kept, and they must have the error.
                "env",
                "PULSAR_LOG_LEVEL=error",
                "PULSAR_LOG_ROOT_LEVEL=error",
                // The tool would outlive a query that ends first.
                "timeout",
                String.valueOf(TOOL_SECONDS),
                tool));
    command.addAll(List.of(arguments));
    QueryResult<Answer.Text> answer =
        nodeTrials.attempt(
            controlPlane,
            new KubernetesQuery.Run(
                namespace,
                name(TOOLSET) + "-0",
                name(TOOLSET),
                command,
                TOOL_SECONDS * 1000 + KUBECTL_MILLIS));
    return answer.isAnswered()
        ? answer
        : QueryResult.unanswered(error(answer.why()), answer.isFailed());
  }

  /** Returns the output of a tool without stack frames, times, threads and remarks at its start. */
  private static String error(String output) {
    return Stream.of(output.split("; ", -1))
        .filter(line -> !line.matches("at \\S+\\(.*|Picked up \\w+: .*|.*OpenTelemetry.*"))
        .map(line -> line.replaceFirst("^\\d{4}-\\S+ \\[.*?] ERROR +\\S+ - ", ""))
        .map(line ->
            line.matches("command terminated with exit code (124|143)")
                ? "no result after " + TOOL_SECONDS + " s"
                : line)
        .distinct()
        .collect(Collectors.joining("; "));
  }
}
