package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Passes when the Deployments, StatefulSets and DaemonSets of a user's manifest are ready, and its
 * Jobs are complete.
 *
 * @param start of the run, by the clock of the control plane
 * @param isAwaited false in a run that does not apply the manifest
 */
record ManifestReady(
    String component,
    String controlPlane,
    String manifest,
    String directory,
    Instant start,
    boolean isAwaited)
    implements Gate {
  /** What is read of each object. Of two paths in one column, an object has only one. */
  private enum Column {
    KIND(".apiVersion", "\" \"", ".kind"),
    NAMESPACE(".metadata.namespace"),
    NAME(".metadata.name"),
    LABELS(".spec.selector.matchLabels"),
    GENERATION(".metadata.generation"),
    OBSERVED(".status.observedGeneration"),
    WANTED(".spec.replicas", ".status.desiredNumberScheduled"),
    PRESENT(".status.replicas"),
    READY(".status.readyReplicas", ".status.numberReady"),
    UPDATED(".status.updatedReplicas", ".status.updatedNumberScheduled"),
    STRATEGY(".spec.updateStrategy.type"),
    PARTITION(".spec.updateStrategy.rollingUpdate.partition"),
    CONDITIONS(".status.conditions");

    private final String path;

    Column(String... paths) {
      path = String.join("}{", paths);
    }

    String text(List<String> row) {
      int index = List.of(values()).indexOf(this);
      return index < row.size() ? row.get(index) : "";
    }

    int number(List<String> row) {
      return WorkloadReady.number(text(row));
    }
  }

  @Override
  public String name() {
    return "manifest " + manifest + " ready";
  }

  @Override
  public Duration timeout() {
    return WorkloadReady.TIMEOUT;
  }

  @Override
  public Gate withoutChanges() {
    return new ManifestReady(component, controlPlane, manifest, directory, start, false);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    if (!isAwaited) {
      return new Verdict.Pass("not awaited, since this run does not apply it");
    }
    List<String> columns = Stream.of(Column.values()).map(column -> column.path).toList();
    var query =
        new KubernetesQuery.ObjectsOfFiles(directory, columns, WorkloadReady.KUBECTL_MILLIS);
    return Verdict.of(
        nodeQueries.ask(controlPlane, query),
        table ->
            table
                .text()
                .lines()
                .flatMap(line -> problem(List.of(line.split("\t", -1)), nodeQueries).stream())
                .findFirst()
                .orElse(new Verdict.Pass("no workload or Job is pending")));
  }

  private Optional<Verdict> problem(List<String> row, NodeQueries nodeQueries) {
    String kind = Column.KIND.text(row);
    String namespace = Column.NAMESPACE.text(row);
    String object = kind.replaceFirst(".* ", "") + " " + namespace + "/" + Column.NAME.text(row);
    boolean isJob = kind.equals("batch/v1 Job");
    if (isJob && hasCondition(row, "Failed")) {
      // Another install would take a deleted Job for one that has expired.
      String next =
          "read its log with kubectl, and delete it. Then run on %s: kubectl --kubeconfig=%s apply %s %s -f %s"
              .formatted(
                  controlPlane, Kubectl.ADMIN, Kubectl.SERVER_SIDE, Kubectl.MANAGER, directory);
      return Optional.of(new Verdict.Never(object + " has failed; " + next));
    }
    boolean waits =
        isJob
            ? !hasCondition(row, "Complete") && !hasCondition(row, "Suspended")
            : kind.matches("apps/v1 (Deployment|StatefulSet|DaemonSet)") && !isRolledOut(row);
    if (!waits) {
      return Optional.empty();
    }
    String state =
        isJob
            ? " is not complete"
            : ": %d of %d pods ready, %d up to date"
                .formatted(
                    Column.READY.number(row),
                    Column.WANTED.number(row),
                    Column.UPDATED.number(row));
    String selector = Column.LABELS.text(row).replaceAll("[{}\"]", "").replace(':', '=');
    Verdict pods =
        new PodProblems(controlPlane, namespace, nodeQueries)
            .explain(selector, object + state, start);
    String why = pods.why() + "; to go on without it, set wait: false in manifests." + manifest;
    // A pod of the former manifest may have the very problem that this one corrects.
    boolean isPermanent = pods instanceof Verdict.Never && !hasOldPods(row);
    return Optional.of(isPermanent ? new Verdict.Never(why) : new Verdict.NotYet(why));
  }

  private static boolean hasCondition(List<String> row, String type) {
    return Column.CONDITIONS.text(row).contains("\"status\":\"True\",\"type\":\"" + type + '"');
  }

  private static boolean isRolledOut(List<String> row) {
    return !hasOldPods(row) && Column.READY.number(row) >= Column.WANTED.number(row);
  }

  private static boolean hasOldPods(List<String> row) {
    int wanted = Column.WANTED.number(row);
    int due =
        Column.STRATEGY.text(row).equals("OnDelete") ? 0 : wanted - Column.PARTITION.number(row);
    return !Column.GENERATION.text(row).equals(Column.OBSERVED.text(row))
        || Column.PRESENT.number(row) > wanted
        || Column.UPDATED.number(row) < due;
  }
}
