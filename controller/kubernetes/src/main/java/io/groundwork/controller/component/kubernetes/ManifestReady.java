package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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
  /**
   * Where the objects of cert-manager and External Secrets name their Secrets; others use their own
   * name.
   */
  private static final List<String> SECRET_NAMES =
      List.of(".spec.secretName", ".spec.target.name", ObjectRow.NAME);

  static final List<String> PATHS =
      Stream.concat(Workload.PATHS.stream(), SECRET_NAMES.stream()).distinct().toList();

  /** The number of workloads whose causes are shown. */
  private static final int SHOWN = 5;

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
    var query = new KubernetesQuery.ObjectsOfFiles(directory, PATHS, WorkloadReady.KUBECTL_MILLIS);
    // No kubectl apply: the file may have hooks. A deleted Job looks like one that has expired.
    String next =
        "read its log with kubectl, delete it, and run install again. If it has ttlSecondsAfterFinished, edit its file first, if only a comment";
    return Verdict.of(
        nodeQueries.ask(controlPlane, query),
        table -> evaluate(ObjectRow.parse(table.text(), PATHS), nodeQueries, next, wayOut()));
  }

  String wayOut() {
    return "; to go on without it, set wait: false in manifests." + manifest;
  }

  /**
   * Judges objects that have the fields of {@link #PATHS}.
   *
   * @param next what to do about a failed Job
   * @param wayOut ends every reason
   */
  Verdict evaluate(List<ObjectRow> objects, NodeQueries nodeQueries, String next, String wayOut) {
    // The workloads share the lists of events, nodes and claims.
    Map<NodeQuery.ReadOnly<?>, Answer> answers = new HashMap<>();
    NodeQueries once =
        (host, each) -> answers.computeIfAbsent(each, key -> nodeQueries.send(host, key));
    Set<String> secrets =
        objects.stream()
            .filter(
                object -> object.text(Workload.API_VERSION).matches(".*\\..*(?<!\\.k8s\\.io)/.*"))
            .flatMap(custom -> SECRET_NAMES.stream().map(custom::text))
            .collect(Collectors.toSet());
    List<Verdict> pending =
        objects.stream()
            .map(Workload::new)
            .filter(ManifestReady::isPending)
            .map(workload -> explain(workload, secrets, once, next))
            .sorted(Comparator.comparingInt(ManifestReady::certainty).reversed())
            .toList();
    if (pending.isEmpty()) {
      return new Verdict.Pass("no workload or Job is pending");
    }
    String why =
        pending.stream().limit(SHOWN).map(Verdict::why).collect(Collectors.joining("; "))
            + (pending.size() > SHOWN ? "; and " + (pending.size() - SHOWN) + " more" : "")
            + wayOut;
    Map<String, Duration> refusals = new HashMap<>();
    for (Verdict each : pending) {
      if (!(each instanceof Verdict.NotYet closed)) {
        return new Verdict.Never(why);
      }
      refusals.putAll(closed.refusals());
    }
    return new Verdict.NotYet(why, "", refusals);
  }

  private static int certainty(Verdict verdict) {
    return verdict instanceof Verdict.NotYet closed ? Math.min(closed.refusals().size(), 1) : 2;
  }

  private static boolean isPending(Workload workload) {
    return workload.is("Job")
        ? !workload.hasCondition("Complete") && !workload.hasCondition("Suspended")
        : Stream.of("Deployment", "StatefulSet", "DaemonSet").anyMatch(workload::is)
            && (workload.isRollingOut() || workload.ready() < workload.wanted());
  }

  private Verdict explain(
      Workload workload, Set<String> secrets, NodeQueries nodeQueries, String next) {
    boolean hasFailed = workload.hasCondition("Failed") || workload.hasCondition("FailureTarget");
    String state =
        workload.is("Job")
            ? (hasFailed ? " has failed" : " is not complete")
            : ": %d of %d pods ready, %d up to date"
                .formatted(workload.ready(), workload.wanted(), workload.updated());
    Verdict pods =
        new PodProblems(controlPlane, workload.row().namespace(), nodeQueries)
            .explain(workload, workload.title() + state, start, secrets);
    return hasFailed ? new Verdict.Never(pods.why() + "; " + next) : pods;
  }
}
