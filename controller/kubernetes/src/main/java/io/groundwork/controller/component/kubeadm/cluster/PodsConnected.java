package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.POD_IP;
import static io.groundwork.agent.query.objects.ObjectRow.UID;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Passes when a pod on each node reaches a pod on every other node, and the DNS service. The pods
 * are created for the check, and deleted afterwards. One more has no tolerations, and must start if
 * a node admits it.
 *
 * @param nodes those that take part in this run
 * @param absent those that cannot be reached; a pod there might never start
 * @param image that all nodes have, because every pod needs it
 * @param domain of the cluster's DNS
 */
record PodsConnected(
    String controlPlane, List<Host> nodes, List<Host> absent, String image, String domain)
    implements ClusterGate, TrialGate {
  private static final String NAME = "groundwork-network-check";
  private static final String ORDINARY = "groundwork-ordinary-check";
  private static final String LABEL = "app=" + NAME;
  private static final String DNS_NAME = "kubernetes.default.svc.";

  /** A port that is closed: a refused connection proves that the pod is reachable. */
  private static final String PORT = ":9";

  /** Time for the pods to start. It must suffice for a slow node: each check has new pods. */
  private static final int START_MILLIS = 240_000;

  /** Time after which the wait looks for a cause that is certain. */
  private static final int ROUND_MILLIS = 20_000;

  /**
   * Events of a missing image, a missing plugin, a taken bridge, and a rule that forbids the pods.
   */
  private static final Pattern CERTAIN =
      Pattern.compile(
          "pull image.*(not found|no such host|denied|[Uu]nauthorized)|failed to find plugin"
              + "|already has an IP address different|violates PodSecurity|denied (the )?request|failed quota");

  private static final String REASON = ".status.containerStatuses[*].state.waiting.reason";
  private static final String MESSAGE = ".status.containerStatuses[*].state.waiting.message";
  private static final String SERVICE_IP = ".spec.clusterIP";
  private static final String EVENT_TYPE = ".type";
  private static final String EVENT_OBJECT = ".involvedObject.uid";
  private static final String EVENT_MESSAGE = ".message";
  private static final List<String> POD = List.of(NODE, UID, POD_IP, DELETED);
  private static final List<String> CONTAINER = List.of(ObjectRow.NAME, NODE, REASON, MESSAGE);
  private static final List<String> EVENT = List.of(EVENT_TYPE, EVENT_OBJECT, EVENT_MESSAGE);

  private static final String MANIFEST =
      """
      apiVersion: apps/v1
      kind: %4$s
      metadata:
        name: %1$s
        namespace: %2$s
        labels: {app: %1$s}
      spec:
        selector:
          matchLabels: {app: %1$s}
        template:
          metadata:
            labels: {app: %1$s}
          spec:
            automountServiceAccountToken: false
            terminationGracePeriodSeconds: 1
            tolerations: [%5$s]
            containers:
              - {name: pause, image: "%3$s"}
      """;

  private static final String AFFINITY =
      """
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        - {key: kubernetes.io/hostname, operator: NotIn, values: [%s]}
      """;

  /** A pod of the check. */
  private record Pod(String node, String uid, String address) {}

  @Override
  public String name() {
    return "pods reach each other and DNS";
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    String manifest =
        manifest("DaemonSet", NAME, "{operator: Exists}")
            + "---\n"
            + manifest("Deployment", ORDINARY, "");
    QueryResult<Answer.Text> created =
        nodeTrials.attempt(
            controlPlane, new KubernetesQuery.Temporary(manifest, false, KUBECTL_MILLIS));
    if (!created.isAnswered()) {
      return Verdict.closed(created);
    }
    Verdict verdict = start(nodeTrials);
    QueryResult<Answer.Text> deleted =
        nodeTrials.attempt(
            controlPlane, new KubernetesQuery.Temporary(manifest, true, KUBECTL_MILLIS));
    return verdict instanceof Verdict.Pass && !deleted.isAnswered()
        ? Verdict.closed(deleted)
        : verdict;
  }

  private String manifest(String kind, String name, String tolerations) {
    return MANIFEST.formatted(name, SYSTEM, image, kind, tolerations) + affinity();
  }

  private String affinity() {
    return absent.isEmpty()
        ? ""
        : AFFINITY.formatted(
            absent.stream()
                .map(host -> '"' + KubeNode.nodeName(host) + '"')
                .collect(Collectors.joining(", ")));
  }

  private Verdict start(NodeQueries nodeQueries) {
    Verdict started = await(nodeQueries, "daemonset/" + NAME);
    if (started instanceof Verdict.Pass) {
      started =
          evaluate(
              nodeQueries,
              "nodes",
              "",
              NodeTaints.COLUMNS,
              rows -> awaitOrdinary(nodeQueries, rows));
    }
    return started instanceof Verdict.Pass
        ? evaluate(
            nodeQueries,
            "services",
            "k8s-app=kube-dns",
            List.of(SERVICE_IP),
            services -> connect(nodeQueries, services))
        : started;
  }

  private Verdict awaitOrdinary(NodeQueries nodeQueries, List<ObjectRow> taints) {
    List<String> names = nodes.stream().map(KubeNode::nodeName).toList();
    return taints.stream()
            .anyMatch(row -> names.contains(row.name()) && NodeTaints.repelling(row).isEmpty())
        ? await(nodeQueries, "deployment/" + ORDINARY)
        : new Verdict.Pass("no node admits it");
  }

  private Verdict await(NodeQueries nodeQueries, String workload) {
    for (int waited = ROUND_MILLIS; ; waited += ROUND_MILLIS) {
      QueryResult<Answer.Text> started =
          nodeQueries.ask(
              controlPlane, new KubernetesQuery.RolledOut(workload, SYSTEM, ROUND_MILLIS));
      if (started.isAnswered()) {
        return Verdict.ofText(started);
      }
      Verdict verdict =
          evaluate(
              nodeQueries,
              "daemonsets,replicasets,pods",
              "app=" + workload.split("/", 2)[1],
              List.of(UID, PHASE),
              objects -> explain(nodeQueries, objects, started.why()));
      if (verdict instanceof Verdict.Never || waited >= START_MILLIS) {
        return verdict;
      }
    }
  }

  /** The events say why a pod does not start. Those of earlier checks stay for an hour. */
  private Verdict explain(NodeQueries nodeQueries, List<ObjectRow> objects, String otherwise) {
    List<String> waiting =
        objects.stream()
            .filter(row -> !row.text(PHASE).equals("Running"))
            .map(row -> row.text(UID))
            .toList();
    return evaluate(
        nodeQueries,
        "events",
        "",
        EVENT,
        events -> {
          String why = otherwise;
          for (ObjectRow event : events) {
            if (event.text(EVENT_TYPE).equals("Warning")
                && waiting.contains(event.text(EVENT_OBJECT))) {
              why = event.text(EVENT_MESSAGE);
              if (CERTAIN.matcher(why).find()) {
                return new Verdict.Never("pods cannot start: " + why);
              }
            }
          }
          return new Verdict.NotYet("pods do not start: " + why);
        });
  }

  private Verdict connect(NodeQueries nodeQueries, List<ObjectRow> services) {
    if (services.isEmpty()) {
      return new Verdict.NotYet("the cluster has no DNS service");
    }
    String dns = services.getFirst().text(SERVICE_IP);
    return evaluate(nodeQueries, "pods", LABEL, POD, rows -> connect(nodeQueries, dns, rows));
  }

  /**
   * Returns which pods of the cluster itself do not start, for example because a worker has no
   * image of kube-proxy. Empty if there are none.
   */
  private static String failed(List<ObjectRow> pods) {
    return pods.stream()
        .filter(pod -> !pod.text(REASON).matches("|ContainerCreating|PodInitializing"))
        .map(pod ->
            "; "
                + pod.name()
                + " on "
                + pod.node()
                + ": "
                + pod.text(REASON)
                + ": "
                + pod.text(MESSAGE))
        .collect(Collectors.joining());
  }

  private Verdict connect(NodeQueries nodeQueries, String dns, List<ObjectRow> rows) {
    List<Pod> pods =
        rows.stream()
            // Pods of an earlier check may still be ending.
            .filter(row -> !row.has(DELETED))
            .map(row -> new Pod(row.node(), row.text(UID), row.text(POD_IP)))
            .toList();
    for (Host node : nodes) {
      for (Pod pod : pods) {
        if (pod.node().equals(KubeNode.nodeName(node))) {
          List<String> targets =
              pods.stream()
                  .filter(other -> !other.equals(pod))
                  .map(other -> other.address() + PORT)
                  .toList();
          QueryResult<Answer.Text> result =
              nodeQueries.ask(
                  node.name(),
                  new KubernetesQuery.PodConnections(
                      pod.uid(), targets, dns, DNS_NAME + domain, KUBECTL_MILLIS));
          if (!result.isAnswered()) {
            String why = "from a pod on " + node.name() + ": " + result.why();
            return evaluate(
                nodeQueries, "pods", "", CONTAINER, all -> new Verdict.NotYet(why + failed(all)));
          }
        }
      }
    }
    return new Verdict.Pass(
        "from pods on " + pods.size() + (pods.size() == 1 ? " node" : " nodes"));
  }
}
