package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.CREATED;
import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.OWNER;
import static io.groundwork.agent.query.objects.ObjectRow.UID;
import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.PodCause.Outlook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Explains why pods of a workload are missing or not ready, and whether waiting can help. */
record PodProblems(String controlPlane, String namespace, NodeQueries nodeQueries) {
  /** The number of pods whose causes are read, and so of logs. */
  private static final int MOST_PODS = 10;

  private static final String REVISION =
      ".metadata.annotations.deployment\\.kubernetes\\.io/revision";

  /** Matches the verdicts of admission, except that of a quota, which pods that end can free. */
  private static final Predicate<String> FORBIDDEN =
      Pattern.compile("is forbidden: (?!exceeded quota)|is invalid|denied (the )?request")
          .asPredicate();

  /**
   * Returns the verdict with the causes, after a summary.
   *
   * @param since the start of the run
   * @param awaitedSecrets the names of Secrets that an operator may still create
   */
  Verdict explain(Workload workload, String summary, Instant since, Set<String> awaitedSecrets) {
    QueryResult<List<ObjectRow>> listed = list("pods", workload.selector(), PodState.PATHS);
    if (!listed.isAnswered()) {
      return new Verdict.NotYet(summary + "; " + listed.why());
    }
    List<String> owners = owners(workload);
    List<ObjectRow> pods =
        listed.answer().stream().filter(pod -> owners.contains(pod.text(OWNER))).toList();
    List<ObjectEvent> events = ObjectEvent.list(nodeQueries, controlPlane, namespace);
    Map<String, PodCause> causes = new HashMap<>();
    StringJoiner text = new StringJoiner("; ").add(summary);
    Optional<PodCause> creation = creation(owners.get(0), pods, events);
    workload
        .failures()
        .filter(condition ->
            creation.isEmpty() || !condition.path("reason").asString("").equals("FailedCreate"))
        .map(condition -> PodCause.open(PodState.words(condition)).text())
        .distinct()
        .forEach(text::add);
    creation.ifPresent(cause -> {
      text.add(cause.text() + (cause.seen().isBefore(since) ? " (before this run)" : ""));
      causes.put(owners.get(0), cause);
    });
    Map<String, List<String>> names = new LinkedHashMap<>();
    for (PodState pod : unready(workload, pods, events, since)) {
      PodCause cause = cause(workload, pod, owners.get(0));
      names.computeIfAbsent(cause.text(), each -> new ArrayList<>()).add(pod.row().name());
      causes.put(pod.row().text(UID), cause);
    }
    names.forEach((cause, of) ->
        text.add(
            "pod "
                + of.get(0)
                + (of.size() == 1 ? "" : " (and " + (of.size() - 1) + " more)")
                + cause));
    causes
        .values()
        .removeIf(cause ->
            cause.outlook() == Outlook.OPEN
                || !workload.isObserved()
                || awaitedSecrets.stream()
                    .anyMatch(name -> cause.text().contains("secret \"" + name + '"')));
    return verdict(text.toString(), causes);
  }

  private Verdict verdict(String text, Map<String, PodCause> causes) {
    if (causes.values().stream().anyMatch(cause -> cause.outlook() == Outlook.FINAL)) {
      return new Verdict.Never(text);
    }
    Optional<Instant> clock =
        causes.isEmpty()
            ? Optional.empty()
            : nodeQueries
                .ask(controlPlane, new NodeQuery.Clock(WorkloadReady.KUBECTL_MILLIS))
                .map(millis -> Instant.ofEpochMilli(millis.value()))
                .optional();
    Map<String, Duration> refusals = new HashMap<>();
    clock.ifPresent(now -> {
      Predicate<PodCause> lacks = cause -> cause.outlook() == Outlook.LACKING;
      if (causes.values().stream().anyMatch(lacks)
          && new ClusterActivity(controlPlane, nodeQueries, now).isUnderWay()) {
        causes.values().removeIf(lacks);
      }
      causes.forEach((uid, cause) ->
          refusals.put(
              uid,
              cause.seen().isAfter(now) ? Duration.ZERO : Duration.between(cause.seen(), now)));
    });
    return new Verdict.NotYet(text, "", refusals);
  }

  /** Returns the uids of what owns the workload's pods, first that which creates new ones. */
  private List<String> owners(Workload workload) {
    List<String> owners = new ArrayList<>();
    if (workload.is("Deployment")) {
      list("replicasets", workload.selector(), List.of(UID, OWNER, REVISION))
          .orElse(List.of())
          .stream()
          .filter(set -> set.text(OWNER).equals(workload.row().text(UID)))
          .sorted(Comparator.comparingLong(set -> -json(set, REVISION).asLong(0)))
          .forEach(set -> owners.add(set.text(UID)));
    }
    owners.add(workload.row().text(UID));
    return owners;
  }

  /** Returns why the controller could not create a pod, unless it has created one since. */
  private static Optional<PodCause> creation(
      String owner, List<ObjectRow> pods, List<ObjectEvent> events) {
    return events.stream()
        .filter(event -> event.uid().equals(owner) && event.reason().equals("FailedCreate"))
        .findFirst()
        .filter(event -> pods.stream().allMatch(pod -> pod.time(CREATED).isBefore(event.time())))
        .map(event ->
            new PodCause(
                event.text(),
                FORBIDDEN.test(event.message()) ? Outlook.REFUSED : Outlook.LACKING,
                event.time()));
  }

  /** Returns the newest pods that are not ready. Evicted ones stay for months, and say nothing. */
  private List<PodState> unready(
      Workload workload, List<ObjectRow> pods, List<ObjectEvent> events, Instant since) {
    return pods.stream()
        .sorted(Comparator.comparing((ObjectRow pod) -> pod.time(CREATED)).reversed())
        .map(pod ->
            new PodState(
                pod,
                events,
                !pod.time(CREATED).isBefore(since),
                parameters -> log(pod, parameters)))
        .filter(pod ->
            !pod.isFine() && (pod.isNew() || workload.is("Job") || !pod.phase().equals("Failed")))
        .limit(MOST_PODS)
        .toList();
  }

  private PodCause cause(Workload workload, PodState pod, String creator) {
    ObjectRow row = pod.row();
    if (!row.text(DELETED).isEmpty()) {
      // Its problem may be the very reason why it is replaced.
      return PodCause.open(" ends");
    }
    PodCause cause =
        row.node().isEmpty()
            ? pod.unscheduled(
                list("persistentvolumeclaims", "", PodState.CLAIM_PATHS).orElse(List.of()))
            : pod.scheduled();
    if (workload.is("Job") || pod.phase().equals("Failed")) {
      // A Job has its own limit for the failures of a pod that has started.
      return pod.phase().equals("Pending") ? cause : PodCause.open(cause.text());
    }
    boolean isCurrent =
        workload.is("Deployment")
            ? row.text(OWNER).equals(creator)
            : !workload.isRollingOut() || workload.hasTemplateOf(json(row, ObjectRow.LABELS));
    if (isCurrent) {
      return cause;
    }
    String text = " (of the former template)" + cause.text();
    return workload.isOrdered() && cause.outlook() != Outlook.OPEN
        ? new PodCause(
            text
                + "; a StatefulSet replaces it only when it is ready, so run: kubectl delete pod -n %s %s"
                    .formatted(namespace, row.name()),
            Outlook.LACKING,
            PodCause.NOW)
        : PodCause.open(text);
  }

  private String log(ObjectRow pod, String parameters) {
    String path =
        "/api/v1/namespaces/%s/pods/%s/log?tailLines=40&%s"
            .formatted(namespace, pod.name(), parameters);
    return nodeQueries
        .ask(controlPlane, new KubernetesQuery.Read(path, WorkloadReady.KUBECTL_MILLIS))
        .mapOrElse(Answer.Text::text, "");
  }

  private QueryResult<List<ObjectRow>> list(String kind, String selector, List<String> paths) {
    return ObjectRows.list(nodeQueries, controlPlane, kind, namespace, selector, paths);
  }
}
