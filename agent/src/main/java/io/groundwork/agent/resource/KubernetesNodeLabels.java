package io.groundwork.agent.resource;

import static io.groundwork.agent.query.objects.ObjectRow.LABELS;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.TAINTS;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Labels and taints of a Kubernetes node, set on a control plane node. An annotation of the node
 * records them, so that they are removed when the inventory does not have them any more. Others,
 * such as those that Kubernetes itself sets, are not changed.
 *
 * @param component the component that sets them; each has a record of its own
 * @param node its name in the cluster
 * @param labels values by key
 * @param taints as KEY=VALUE:EFFECT or KEY:EFFECT, which {@link #LIFTED} may follow
 */
public record KubernetesNodeLabels(
    String component, String node, Map<String, String> labels, List<String> taints)
    implements Resource {
  /**
   * Ends a taint of kubeadm that the node must not have. It returns when none is lifted any more.
   */
  public static final String LIFTED = "-";

  private static final int KUBECTL_MILLIS = 30_000;
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String LABEL = "label ";
  private static final String TAINT = "taint";

  public KubernetesNodeLabels {
    taints = List.copyOf(taints);
  }

  @Override
  public String id() {
    return "labels of node " + node;
  }

  /** Returns false: they disappear with the cluster. */
  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView view) throws IOException {
    if (view.stat(Kubectl.ADMIN) == null) {
      return missing("cluster", "not created yet");
    }
    String recorded = ".metadata.annotations." + annotation();
    var query =
        new KubernetesQuery.Objects(
            "nodes", "", "", List.of(NAME, LABELS, TAINTS, recorded), KUBECTL_MILLIS);
    QueryResult<Answer.Text> found = view.ask(query);
    if (!found.isAnswered()) {
      return record().isEmpty()
          ? Drift.NONE
          : Drift.of(
              Difference.unanswered("labels", found.why(), "labels and taints of " + node)
                  .comparedBy(node));
    }
    return query.rows(found.answer()).stream()
        .filter(row -> row.name().equals(node))
        .findFirst()
        .map(row -> compare(row, row.text(recorded)))
        .orElseGet(() -> missing("node", "not a member yet"));
  }

  private Drift missing(String what, String seen) {
    return record().isEmpty()
        ? Drift.NONE
        : Drift.described(what, seen, "labels and taints of %s", node);
  }

  private String annotation() {
    return "groundwork-" + component;
  }

  /** Returns the keys of the labels, and the taints, which always contain a colon. */
  private String record() {
    List<String> entries = new ArrayList<>(new TreeSet<>(labels.keySet()));
    entries.addAll(taints);
    return String.join(",", entries);
  }

  private Drift compare(ObjectRow present, String recorded) {
    Map<String, String> presentLabels = present.labels();
    List<String> presentTaints = present.taints().stream().map(ObjectRow.Taint::text).toList();
    Drift.Collector drift = new Drift.Collector();
    new TreeMap<>(labels)
        .forEach((key, value) ->
            drift.compare(LABEL + key, label(presentLabels, key), key + "=" + value));
    for (String taint : taints) {
      if (!isLifted(taint)) {
        drift.compare(TAINT, presentTaints.contains(taint.replace("=:", ":")) ? taint : "", taint);
      } else if (presentTaints.contains(withoutMark(taint))) {
        drift.add(Difference.removal(TAINT, withoutMark(taint)));
      }
    }
    for (String old : recorded.split(",", 0)) {
      if (presentLabels.containsKey(old) && !labels.containsKey(old)) {
        drift.add(Difference.removal(LABEL + old, label(presentLabels, old)));
      } else if (presentTaints.contains(old.replace("=:", ":")) && !isReplaced(old)) {
        drift.add(Difference.removal(TAINT, old));
      } else if (isLifted(old) && taints.stream().noneMatch(KubernetesNodeLabels::isLifted)) {
        drift.compare(TAINT, "", withoutMark(old));
      }
    }
    Drift visible = drift.drift();
    return visible.isEmpty() ? drift.compare("record", recorded, record()).drift() : visible;
  }

  private static boolean isLifted(String taint) {
    return taint.endsWith(LIFTED);
  }

  private static String withoutMark(String lifted) {
    return lifted.substring(0, lifted.length() - LIFTED.length());
  }

  private static String label(Map<String, String> labels, String key) {
    return labels.containsKey(key) ? key + "=" + labels.get(key) : "";
  }

  /** A node has one taint for each key and effect. */
  private boolean isReplaced(String taint) {
    return taints.stream().anyMatch(each -> withoutValue(each).equals(withoutValue(taint)));
  }

  private static String withoutValue(String taint) {
    return taint.replaceFirst("=[^:]*", "");
  }

  @Override
  public void apply(Node machine, Drift drift) throws IOException {
    List<String> changedLabels = new ArrayList<>();
    new TreeMap<>(labels).forEach((key, value) -> changedLabels.add(key + "=" + value));
    List<String> changedTaints = new ArrayList<>(taints);
    changedTaints.removeIf(KubernetesNodeLabels::isLifted);
    for (Difference difference : drift.differences()) {
      if (difference.kind() == Difference.Kind.REMOVAL) {
        if (difference.what().equals(TAINT)) {
          changedTaints.add(withoutValue(difference.seen()) + "-");
        } else {
          changedLabels.add(difference.what().substring(LABEL.length()) + "-");
        }
      } else if (difference.what().equals(TAINT) && !changedTaints.contains(difference.wanted())) {
        changedTaints.add(difference.wanted());
      }
    }
    change(machine, "label", changedLabels);
    change(machine, "taint", changedTaints);
    String entries = record();
    change(
        machine,
        "annotate",
        List.of(entries.isEmpty() ? annotation() + "-" : annotation() + "=" + entries));
  }

  private void change(Node machine, String command, List<String> changes) throws IOException {
    if (!changes.isEmpty()) {
      List<String> argv = new ArrayList<>(Kubectl.command(command, "node", node, "--overwrite"));
      argv.addAll(changes);
      run(machine, argv);
    }
  }

  private static void run(Node machine, List<String> argv) throws IOException {
    CommandResult result = machine.run(LIMIT, argv);
    if (!result.ok()) {
      throw new IOException("kubectl failed: " + Kubectl.problem(result.output()));
    }
  }
}
