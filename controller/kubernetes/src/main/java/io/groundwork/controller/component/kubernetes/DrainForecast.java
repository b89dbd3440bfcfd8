package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.DRAIN;
import static io.groundwork.agent.query.objects.ObjectRow.LABELS;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.READY;
import static io.groundwork.agent.query.objects.ObjectRow.STATUS;
import static io.groundwork.agent.query.objects.ObjectRow.TAINTS;
import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.cluster.NodeRounds;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Warns of drains that could not finish, and of pods that no other node can take. It refuses
 * nothing: pods may recover, and operators move their pods or lift their budgets at a cordon.
 */
public record DrainForecast(
    List<ObjectRow> nodes,
    List<ObjectRow> pods,
    List<ObjectRow> budgets,
    List<VolumeClaim> claims) {
  private static final String KIND = ".metadata.ownerReferences[*].kind";
  private static final String SELECTOR = ".spec.nodeSelector";
  private static final String TOLERATED = ".spec.tolerations";
  private static final String TERMS =
      ".spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
  private static final String APART =
      ".spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
  private static final String SPEC = ".spec";
  private static final List<String> NODES = List.of(NAME, LABELS, TAINTS, DRAIN);
  private static final List<String> BUDGETS = List.of(NAMESPACE, NAME, SPEC, STATUS);
  private static final List<String> PODS =
      List.of(
          NAMESPACE, NAME, NODE, PHASE, DELETED, KIND, READY, LABELS, SELECTOR, TERMS, APART,
          TOLERATED);

  /** Checks each node, and whether the nodes of a round can go together. */
  public static void check(String on, NodeRounds due, NodeQueries queries, Findings findings) {
    try {
      var forecast = read(on, queries);
      for (List<KubeNode> round : due.all()) {
        round.forEach(node ->
            forecast.check(
                node, new HostCheck(findings, node.name(), KubeadmChecklist.NODE_DRAIN)));
        String why = round.size() > 1 ? obstacle(on, NodeRounds.names(round), queries) : null;
        if (why != null) {
          String seen = String.join(" + ", NodeRounds.names(round)) + " will not all go together";
          new HostCheck(findings, round.get(0).name(), KubeadmChecklist.NODE_DRAIN)
              .warning(seen, why, "Allow more time: the run divides this round.");
        }
      }
    } catch (IOException e) {
      String seen = "the pods cannot be listed: " + e.getMessage();
      new HostCheck(findings, on, KubeadmChecklist.NODE_DRAIN)
          .warning(seen, "a drain may not finish", "Run plan again.");
    }
  }

  private static DrainForecast read(String on, NodeQueries queries) throws IOException {
    var nodes = ObjectRows.list(queries, on, "nodes", "", "", NODES).orThrow();
    var budgets = ObjectRows.list(queries, on, "poddisruptionbudgets", "", "", BUDGETS).orThrow();
    var pods = ObjectRows.list(queries, on, "pods", "", "", PODS).orThrow();
    return new DrainForecast(nodes, pods, budgets, VolumeClaim.readAll(queries, on).orThrow());
  }

  /** Returns why these hosts cannot be drained together now; null if they can. */
  public static @Nullable String obstacle(String on, List<String> hosts, NodeQueries queries) {
    List<String> round = hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).toList();
    try {
      // Asked apart, because the list of all pods of a large cluster is cut short.
      String stateful = "statefulset.kubernetes.io/pod-name";
      Map<String, String> places = new HashMap<>();
      for (ObjectRow pod : ObjectRows.list(queries, on, "pods", "", stateful, PODS).orThrow()) {
        String node = pod.node();
        if (round.contains(node)
            && serviceOf(pod).matches(".*/(kafka|zookeeper|pulsar-.+)")
            && !places.computeIfAbsent(serviceOf(pod), first -> node).equals(node)) {
          return "the pods of " + serviceOf(pod) + " go one node at a time";
        }
      }
      return read(on, queries).obstacle(round);
    } catch (IOException e) {
      return "the pods cannot be listed: " + e.getMessage();
    }
  }

  /** A budget does not protect replicas enough: a pod is ready before it has caught up. */
  private static String serviceOf(ObjectRow pod) {
    JsonNode labels = json(pod, LABELS);
    String ofChart = labels.path("app").asString("") + "-" + labels.path("component").asString("");
    String name = labels.path("app.kubernetes.io/name").asString("");
    return pod.namespace() + "/" + (ofChart.matches("pulsar-.+") ? ofChart : name);
  }

  private @Nullable String obstacle(List<String> round) {
    List<ObjectRow> evicted = evicted(round);
    for (ObjectRow budget : budgets) {
      List<ObjectRow> counted = counted(budget, evicted);
      if (blocks(budget, counted, pod -> isPinned(pod, round) || !pod.text(APART).isEmpty())) {
        return "the disruption budget %s lets only %d go, and %s would wait"
            .formatted(name(budget), allowed(budget), names(counted));
      }
    }
    List<ObjectRow> down = those(evicted, pod -> isPinned(pod, round) && !isPinned(pod));
    return down.isEmpty() ? null : "no other node could take " + names(down);
  }

  private List<ObjectRow> evicted(List<String> round) {
    return pods.stream()
        .filter(pod -> round.contains(pod.node()))
        .filter(pod -> !pod.text(PHASE).matches("Succeeded|Failed"))
        .filter(pod -> pod.text(DELETED).isEmpty() && !pod.text(KIND).matches("DaemonSet|Node"))
        .toList();
  }

  private void check(KubeNode node, HostCheck check) {
    List<ObjectRow> evicted = evicted(List.of(KubeNode.nodeName(node.host())));
    List<ObjectRow> unowned = those(evicted, pod -> pod.text(KIND).isEmpty());
    if (!unowned.isEmpty()) {
      check.warning(
          "its drain would stop at " + names(unowned),
          "no controller would create these pods again",
          "Delete them before the node's turn, or let a Deployment or StatefulSet run them.");
    }
    for (ObjectRow pod : those(evicted, pod -> budgetsOf(pod).size() > 1)) {
      check.warning(
          "its drain would stop at " + name(pod),
          "Kubernetes evicts no pod with several disruption budgets: " + names(budgetsOf(pod)),
          "Change their selectors, so that only one has this pod.");
    }
    budgets.forEach(b -> check(b, counted(b, evicted), check));
    List<ObjectRow> down =
        those(evicted, pod -> !unowned.contains(pod) && budgetsOf(pod).isEmpty() && isPinned(pod));
    if (!down.isEmpty()) {
      check.warning(
          "no other node can take " + names(down),
          "by their volumes, node selectors and tolerations, these pods are down until the node is back",
          "If they must keep running, first let another node take them.");
    }
  }

  /** Returns the pods whose eviction counts against the budget. */
  private List<ObjectRow> counted(ObjectRow budget, List<ObjectRow> evicted) {
    JsonNode status = json(budget, STATUS);
    int healthy = status.path("currentHealthy").asInt(0);
    int needed = status.path("desiredHealthy").asInt(0);
    boolean evictsUnready =
        allowed(budget) > 0
            || (needed > 0 && healthy >= needed)
            || json(budget, SPEC)
                .path("unhealthyPodEvictionPolicy")
                .asString("")
                .equals("AlwaysAllow");
    return those(evicted, pod -> budgetsOf(pod).equals(List.of(budget))).stream()
        .filter(pod -> !evictsUnready || pod.isReady())
        .toList();
  }

  /** A pod that has nowhere to go uses up its share of the budget until its node is back. */
  private static boolean blocks(
      ObjectRow budget, List<ObjectRow> counted, Predicate<ObjectRow> stays) {
    return counted.size() > allowed(budget) && those(counted, stays).size() >= allowed(budget);
  }

  private static int allowed(ObjectRow budget) {
    return json(budget, STATUS).path("disruptionsAllowed").asInt(0);
  }

  private void check(ObjectRow budget, List<ObjectRow> counted, HostCheck check) {
    int allowed = allowed(budget);
    int healthy = json(budget, STATUS).path("currentHealthy").asInt(0);
    int needed = json(budget, STATUS).path("desiredHealthy").asInt(0);
    if (blocks(budget, counted, this::isPinned)) {
      check.warning(
          "its drain would wait in vain for " + names(counted),
          allowed == 0
              ? "the disruption budget %s allows no eviction: it needs %d healthy pods, and has %d"
                  .formatted(name(budget), needed, healthy)
              : "the disruption budget %s lets only %d go, and no other node can take their place"
                  .formatted(name(budget), allowed),
          "Repair or add pods on other nodes, or relax the budget. Otherwise the run stops at this node, after others may have changed.");
    }
  }

  /** Budgets do not protect a pod that has yet to start. */
  private List<ObjectRow> budgetsOf(ObjectRow pod) {
    return budgets.stream()
        .filter(budget -> budget.namespace().equals(pod.namespace()))
        .filter(budget -> !pod.text(PHASE).equals("Pending") && json(budget, SPEC).has("selector"))
        .filter(budget -> Selectors.selects(json(budget, SPEC).path("selector"), json(pod, LABELS)))
        .toList();
  }

  private boolean isPinned(ObjectRow pod) {
    return isPinned(pod, List.of(pod.node()));
  }

  private boolean isPinned(ObjectRow pod, List<String> round) {
    return nodes.stream().noneMatch(n -> !round.contains(n.name()) && takes(n, pod));
  }

  /** A node that an interrupted run has drained returns before the next one goes. */
  private boolean takes(ObjectRow node, ObjectRow pod) {
    boolean isDrained = !node.text(DRAIN).isEmpty();
    return Selectors.hasAll(json(pod, SELECTOR), json(node, LABELS))
        && Selectors.admits(json(pod, TERMS), node)
        && claims.stream()
            .filter(c -> c.kind() == VolumeClaim.Kind.LOCAL && c.pods().contains(name(pod)))
            .allMatch(claim -> claim.places().contains(node.name()))
        && json(node, TAINTS)
            .valueStream()
            .filter(taint -> !taint.path("effect").asString("").equals("PreferNoSchedule"))
            .filter(
                t -> !isDrained || !t.path("key").asString("").startsWith("node.kubernetes.io/"))
            .allMatch(t -> json(pod, TOLERATED).valueStream().anyMatch(own -> tolerates(own, t)));
  }

  private static boolean tolerates(JsonNode toleration, JsonNode taint) {
    Predicate<String> isSame = field -> toleration.path(field).equals(taint.path(field));
    return (!toleration.has("key") || isSame.test("key"))
        && (!toleration.has("effect") || isSame.test("effect"))
        && (toleration.path("operator").asString("").equals("Exists") || isSame.test("value"));
  }

  private static List<ObjectRow> those(List<ObjectRow> all, Predicate<ObjectRow> condition) {
    return all.stream().filter(condition).toList();
  }

  private static String name(ObjectRow object) {
    return object.namespace() + "/" + object.name();
  }

  private static String names(List<ObjectRow> objects) {
    return objects.stream().map(DrainForecast::name).collect(Collectors.joining(", "));
  }
}
