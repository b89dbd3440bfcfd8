package io.groundwork.agent.query.handler;

import static io.groundwork.agent.query.objects.ObjectRow.DRAIN;
import static io.groundwork.agent.query.objects.ObjectRow.KIND;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.READY_REPLICAS;
import static io.groundwork.agent.query.objects.ObjectRow.REPLICAS;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drains a Kubernetes node with kubectl, and ends the drain. In between, an annotation of the node
 * records its former state, so that another run can continue.
 *
 * <p>The annotation is a list of words: its format, whether the node was {@code schedulable} or
 * {@code cordoned}, and the complete workloads that had a pod there, as NAMESPACE/KIND/NAME.
 */
record DrainCommands(CommandRunner commands, String node, Duration limit) {
  private static final String ANNOTATION = "groundwork-drain";
  private static final String FORMAT = "1";
  private static final String SCHEDULABLE = "schedulable";
  private static final String CORDONED = "cordoned";
  private static final String OWNER_KIND = ".metadata.ownerReferences[*].kind";
  private static final String OWNER_NAME = ".metadata.ownerReferences[*].name";

  // A DaemonSet has these in place of the numbers of replicas.
  private static final String DAEMONS = ".status.desiredNumberScheduled";
  private static final String READY_DAEMONS = ".status.numberReady";

  private static final Pattern PROTECTED =
      Pattern.compile("evicting pod(?: |s/)\"([^\"]+)\"(?: -n \"([^\"]+)\")?.*disruption budget");
  private static final Pattern PROGRESS = Pattern.compile("evicting pod .*|pod/\\S+ evicted");

  /**
   * @param record the words of the annotation after its format; empty if the node has none
   */
  private record NodeState(boolean isCordoned, List<String> record) {}

  /** Records the state of the node, unless this continues a drain, and evicts its pods. */
  Answer drain() throws IOException {
    NodeState state = state();
    if (state.record().isEmpty() || !state.isCordoned()) {
      List<String> owners =
          list(
                  List.of(NAMESPACE, OWNER_KIND, OWNER_NAME),
                  "pods",
                  "--all-namespaces",
                  "--field-selector=spec.nodeName=" + node)
              .map(pod -> pod.namespace() + "/" + pod.text(OWNER_KIND) + "/" + pod.text(OWNER_NAME))
              .toList();
      List<String> words =
          new ArrayList<>(List.of(FORMAT, state.isCordoned() ? CORDONED : SCHEDULABLE));
      workloads(true).stream().filter(owners::contains).forEach(words::add);
      run("annotate", "node", node, "--overwrite", ANNOTATION + "=" + String.join(" ", words));
    }
    return evict();
  }

  /** Cordons the node and evicts its pods, until the time is over. */
  Answer evict() throws IOException {
    CommandResult result =
        commands.run(
            limit,
            Kubectl.command(
                "drain",
                node,
                "--ignore-daemonsets",
                "--delete-emptydir-data",
                "--timeout=" + Math.max(1, limit.toSeconds() - 5) + "s"));
    return result.ok()
        ? new Answer.Text("cordoned, and its pods have ended")
        : notDrained(result.output());
  }

  /** Uncordons the node if the drain has cordoned it, and finally removes the record. */
  Answer end(boolean awaitsWorkloads) throws IOException {
    NodeState state = state();
    if (state.record().isEmpty()) {
      return new Answer.Text("no drain is recorded");
    }
    boolean staysCordoned = state.isCordoned() && state.record().get(0).equals(CORDONED);
    if (state.isCordoned() && !staysCordoned) {
      run("uncordon", node);
    }
    String text = staysCordoned ? "stays cordoned, as before the drain" : "uncordoned";
    if (awaitsWorkloads) {
      List<String> disturbed = state.record().subList(1, state.record().size());
      List<String> late = workloads(false).stream().filter(disturbed::contains).toList();
      if (!late.isEmpty()) {
        return new Answer.Failure(text + "; pods are not ready: " + String.join(", ", late), false);
      }
      text += "; workloads that are ready again: " + disturbed.size();
    }
    run("annotate", "node", node, ANNOTATION + "-");
    return new Answer.Text(text);
  }

  /**
   * Returns why pods cannot move. Pods without a controller would be lost, so waiting is useless.
   * Those of a DaemonSet that was just deleted end by themselves.
   */
  private static Answer notDrained(String output) {
    Set<String> pods = new TreeSet<>();
    Matcher pod = PROTECTED.matcher(output);
    while (pod.find()) {
      if (!output.contains("pod/" + pod.group(1) + " evicted")) {
        pods.add((pod.group(2) == null ? "" : pod.group(2) + "/") + pod.group(1));
      }
    }
    if (!pods.isEmpty()) {
      return new Answer.Failure(
          "a disruption budget forbids the eviction of "
              + String.join(", ", pods)
              + ". See which one: kubectl get poddisruptionbudgets --all-namespaces",
          false);
    }
    String reason =
        Kubectl.problem(
            output
                .lines()
                .filter(line -> !PROGRESS.matcher(line).matches())
                .collect(Collectors.joining("\n")));
    return output.contains("cannot delete Pods")
        ? new Answer.Failure(
            reason.replace(" (use --force to override)", "") + "; delete these pods first", true)
        : new Answer.Failure(reason, false);
  }

  private NodeState state() throws IOException {
    List<String> paths = List.of(ObjectRow.CORDONED, DRAIN);
    ObjectRow state =
        ObjectRow.parse(run("get", "node", node, ObjectRow.outputOfAny(paths)), paths).stream()
            .findFirst()
            .orElseThrow(() -> new IOException("kubectl has not printed the node " + node));
    List<String> words = state.words(DRAIN);
    if (!words.isEmpty() && (words.size() < 2 || !words.get(0).equals(FORMAT))) {
      throw new IOException(
          "the annotation "
              + ANNOTATION
              + " of the node has an unknown format. Continue with the version of Groundwork that"
              + " wrote it, or remove it");
    }
    return new NodeState(state.isCordoned(), words.stream().skip(1).toList());
  }

  /** Returns the workloads whose pods are all ready, or the others. */
  private List<String> workloads(boolean areComplete) throws IOException {
    List<String> paths =
        List.of(NAMESPACE, KIND, NAME, READY_REPLICAS, READY_DAEMONS, REPLICAS, DAEMONS);
    return list(paths, "replicasets,statefulsets,daemonsets", "--all-namespaces")
        .filter(row ->
            areComplete
                == (row.number(READY_REPLICAS) + row.number(READY_DAEMONS)
                    >= row.number(REPLICAS) + row.number(DAEMONS)))
        .map(row -> row.namespace() + "/" + row.text(KIND) + "/" + row.name())
        .toList();
  }

  private Stream<ObjectRow> list(List<String> paths, String... objects) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("get"));
    arguments.addAll(List.of(objects));
    arguments.add(ObjectRow.outputOfList(paths));
    return ObjectRow.parse(run(arguments.toArray(String[]::new)), paths).stream();
  }

  private String run(String... arguments) throws IOException {
    CommandResult result = commands.run(limit, Kubectl.command(arguments));
    if (!result.ok()) {
      throw new IOException(Kubectl.problem(result.output()));
    }
    return Kubectl.withoutLog(result.output());
  }
}
