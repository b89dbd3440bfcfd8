package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The gates that only a restore of etcd needs. */
final class RestoreGates {
  private RestoreGates() {}

  /** Passes when an API server answers with a revision that only the restored etcd can have. */
  record RevisionReached(String controlPlane, long least) implements ClusterGate {
    private static final Pattern REVISION =
        Pattern.compile("\"resourceVersion\": ?\"([0-9]{1,18})\"");

    @Override
    public String name() {
      return "restored etcd serves on " + controlPlane;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(
              controlPlane, new KubernetesQuery.Read("/api/v1/namespaces?limit=1", KUBECTL_MILLIS)),
          list -> {
            Matcher found = REVISION.matcher(list.text());
            if (!found.find()) {
              return new Verdict.NotYet("the API server names no revision");
            }
            return Long.parseLong(found.group(1)) >= least
                ? new Verdict.Pass("revision " + found.group(1))
                : new Verdict.NotYet(
                    "the API server answers from other data, with revision " + found.group(1));
          });
    }
  }

  /**
   * Passes when the API server gets the log of a pod from each node that runs one of the system's.
   */
  record LogsReadable(String controlPlane, List<Host> nodes) implements ClusterGate {
    private static final List<String> COLUMNS =
        List.of(".spec.nodeName", ".status.phase", ".metadata.name", ".spec.containers[0].name");

    @Override
    public String name() {
      return "logs of pods";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return evaluate(nodeQueries, "pods", "", COLUMNS, pods -> read(nodeQueries, pods));
    }

    private Verdict read(NodeQueries nodeQueries, List<List<String>> pods) {
      List<String> read = new ArrayList<>();
      for (Host node : nodes) {
        List<String> pod =
            pods.stream()
                .filter(each ->
                    each.get(0).equals(KubeNode.nodeName(node)) && each.get(1).equals("Running"))
                .findFirst()
                .orElse(null);
        if (pod != null) {
          String path =
              "/api/v1/namespaces/%s/pods/%s/log?tailLines=1&container=%s"
                  .formatted(SYSTEM, pod.get(2), pod.get(3));
          QueryResult<Answer.Text> log =
              nodeQueries.ask(controlPlane, new KubernetesQuery.Read(path, KUBECTL_MILLIS));
          if (!log.isAnswered()) {
            return new Verdict.NotYet(pod.get(2) + " on " + node.name() + ": " + log.why());
          }
          read.add(node.name());
        }
      }
      return read.isEmpty()
          ? new Verdict.NotYet("no pod of " + SYSTEM + " runs")
          : new Verdict.Pass("from " + Format.shortList(read));
    }
  }
}
