package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.KubernetesObject;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/** The gates that only a restore of etcd needs. */
final class RestoreGates {
  private RestoreGates() {}

  /** Passes when an API server answers with a revision that only the restored etcd can have. */
  record RevisionReached(String controlPlane, long least) implements ClusterGate {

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
            String revision =
                KubernetesObject.parse(list.text()).text("metadata", "resourceVersion");
            if (!revision.matches("[0-9]{1,18}")) {
              return new Verdict.NotYet("the API server names no revision");
            }
            return Long.parseLong(revision) >= least
                ? new Verdict.Pass("revision " + revision)
                : new Verdict.NotYet(
                    "the API server answers from other data, with revision " + revision);
          });
    }
  }

  /**
   * Passes when the API server gets the log of a pod from each node that runs one of the system's.
   */
  record LogsReadable(String controlPlane, List<Host> nodes) implements ClusterGate {
    private static final String CONTAINER = ".spec.containers[0].name";
    private static final List<String> COLUMNS = List.of(NODE, PHASE, NAME, CONTAINER);

    @Override
    public String name() {
      return "logs of pods";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return evaluate(nodeQueries, "pods", "", COLUMNS, pods -> read(nodeQueries, pods));
    }

    private Verdict read(NodeQueries nodeQueries, List<ObjectRow> pods) {
      List<String> read = new ArrayList<>();
      for (Host node : nodes) {
        ObjectRow pod =
            pods.stream()
                .filter(each ->
                    each.node().equals(KubeNode.nodeName(node))
                        && each.text(PHASE).equals("Running"))
                .findFirst()
                .orElse(null);
        if (pod != null) {
          String path =
              "/api/v1/namespaces/%s/pods/%s/log?tailLines=1&container=%s"
                  .formatted(SYSTEM, pod.name(), pod.text(CONTAINER));
          QueryResult<Answer.Text> log =
              nodeQueries.ask(controlPlane, new KubernetesQuery.Read(path, KUBECTL_MILLIS));
          if (!log.isAnswered()) {
            return new Verdict.NotYet(pod.name() + " on " + node.name() + ": " + log.why());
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
