package io.groundwork.controller.component.kubernetes;

import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery.HelmEnded;
import io.groundwork.agent.query.KubernetesQuery.ObjectsOfRelease;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.kubernetes.ChartRevision;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Passes when helm has deployed a release, and its workloads are ready. While helm waits for a
 * hook, it says why that does not complete.
 *
 * @param objects judges the release's objects like those of a manifest
 */
record ChartReady(HelmChart release, ManifestReady objects, boolean awaitsWorkloads)
    implements Gate {
  static final List<String> PATHS =
      Stream.concat(
              Stream.of(ObjectsOfRelease.HOOK, ObjectRow.CREATED), ManifestReady.PATHS.stream())
          .distinct()
          .toList();

  @Override
  public String name() {
    return objects.name();
  }

  @Override
  public String component() {
    return objects.component();
  }

  @Override
  public Duration timeout() {
    return objects.timeout();
  }

  @Override
  public Gate withoutChanges() {
    return objects.withoutChanges();
  }

  @Override
  public Verdict check(NodeQueries queries) {
    // In this order, because the revision of a helm that has ended is final.
    QueryResult<Answer.Text> ended =
        queries.ask(
            objects.controlPlane(), new HelmEnded(release.name(), WorkloadReady.KUBECTL_MILLIS));
    Verdict verdict =
        Verdict.of(
            queries.ask(objects.controlPlane(), ChartRevision.query(release.name())),
            table -> evaluate(release.history(table), ended, queries));
    return reworded(verdict, release.values()::mask);
  }

  private Verdict evaluate(
      List<ChartRevision> history, QueryResult<Answer.Text> ended, NodeQueries queries) {
    if (history.isEmpty()) {
      return new Verdict.Never("the release is not installed; run 'groundwork install'");
    }
    ChartRevision last = history.get(0);
    String state = "revision " + last.number() + " is " + last.status().text();
    if (last.isDeployed()) {
      return awaitsWorkloads
          ? Verdict.of(
              list(false, queries),
              rows ->
                  objects.evaluate(
                      rows,
                      queries,
                      "read its log with kubectl, and delete it; the next upgrade creates it again",
                      objects.wayOut()))
          : new Verdict.Pass(state);
    }
    Verdict hooks = Verdict.of(list(true, queries), rows -> explainHooks(last, rows, queries));
    String cause = hooks.why().isEmpty() ? "" : "; " + hooks.why();
    if (ended.isAnswered()) {
      String error = ended.answer().text().isEmpty() ? "" : "; " + ended.answer().text();
      return new Verdict.Never(state + error + cause + "; the next install tries again");
    }
    return hooks instanceof Verdict.Pass
        ? new Verdict.NotYet(state)
        : reworded(hooks, why -> state + ", and helm waits for a hook: " + why);
  }

  private Verdict explainHooks(ChartRevision last, List<ObjectRow> all, NodeQueries queries) {
    List<ObjectRow> hooks =
        all.stream()
            .filter(hook -> !hook.time(ObjectRow.CREATED).isBefore(Instant.parse(last.created())))
            .toList();
    List<ObjectRow> rows = new ArrayList<>(hooks);
    // Such a hook often waits for the workloads. Before it, they are those of the former revision.
    if (hooks.stream()
        .anyMatch(hook -> hook.text(ObjectsOfRelease.HOOK).matches("(?!.*pre-).*post-.*"))) {
      rows.addAll(list(false, queries).orElse(List.of()));
    }
    Verdict jobs = objects.evaluate(rows, queries, "read its log with kubectl", "");
    for (ObjectRow hook : jobs instanceof Verdict.Pass ? hooks : List.<ObjectRow>of()) {
      var status = json(hook, ObjectRow.STATUS);
      if (status.path("phase").asString("").matches("Pending|Running")) {
        List<String> words = new ArrayList<>(List.of(status.path("phase").asString("")));
        status.findValues("message").forEach(message -> words.add(message.asString("")));
        return new Verdict.NotYet(
            new Workload(hook).title()
                + " is "
                + String.join(": ", words.stream().distinct().toList()));
      }
    }
    return jobs;
  }

  private QueryResult<List<ObjectRow>> list(boolean ofHooks, NodeQueries queries) {
    var query =
        new ObjectsOfRelease(
            release.name(), release.namespace(), ofHooks, PATHS, WorkloadReady.KUBECTL_MILLIS);
    return queries
        .ask(objects.controlPlane(), query)
        .map(table -> ObjectRow.parse(table.text(), PATHS));
  }

  private static Verdict reworded(Verdict verdict, UnaryOperator<String> words) {
    if (verdict instanceof Verdict.NotYet closed) {
      return new Verdict.NotYet(words.apply(closed.why()), closed.summary(), closed.refusals());
    }
    return verdict instanceof Verdict.Never
        ? new Verdict.Never(words.apply(verdict.why()))
        : verdict;
  }
}
