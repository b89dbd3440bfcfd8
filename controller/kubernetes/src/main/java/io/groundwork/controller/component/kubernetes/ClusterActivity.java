package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.CREATED;
import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.READY;
import static io.groundwork.agent.query.objects.ObjectRow.UID;

import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds out whether anything is under way that could bring what a pod lacks: a node, a webhook or
 * an operator that starts, a Job that runs, or a pod that ends and frees its place.
 *
 * @param now by the clock of the control plane
 */
record ClusterActivity(String controlPlane, NodeQueries nodeQueries, Instant now) {
  /** A program that takes longer to get ready is probably waiting, too. */
  private static final Duration START = Duration.ofMinutes(1);

  private static final String CHANGED =
      ".status.conditions[?(@.type==\"Ready\")].lastTransitionTime";
  private static final String OWNER_KIND = ".metadata.ownerReferences[0].kind";
  private static final String OWNER_NAME = ".metadata.ownerReferences[0].name";
  private static final String WAITING = ".status..state.waiting.reason";
  private static final String STARTED = ".status..state.running.startedAt";
  private static final String RESTARTS = ".status..restartCount";
  private static final List<String> POD =
      List.of(
          NAMESPACE,
          UID,
          CREATED,
          DELETED,
          OWNER_KIND,
          OWNER_NAME,
          NODE,
          PHASE,
          READY,
          WAITING,
          STARTED,
          RESTARTS);

  /** Returns true, too, if the cluster does not answer. */
  boolean isUnderWay() {
    return any("nodes", List.of(CREATED, READY, CHANGED), this::isComing)
        || any("pods", POD, this::isActive);
  }

  private boolean any(String kind, List<String> paths, Predicate<ObjectRow> condition) {
    return ObjectRows.list(nodeQueries, controlPlane, kind, "", "", paths)
        .mapOrElse(rows -> rows.stream().anyMatch(condition), true);
  }

  private boolean isComing(ObjectRow node) {
    return !node.isReady() && isWithin(WorkloadReady.TIMEOUT, node.time(CREATED, CHANGED));
  }

  private boolean isActive(ObjectRow pod) {
    boolean isOfJob = pod.text(OWNER_KIND).equals("Job");
    // The Jobs of a CronJob, named after their minute, would keep a cluster active for ever.
    if (!isWithin(WorkloadReady.TIMEOUT, pod.time(CREATED, DELETED))
        || !pod.text(PHASE).matches("Pending|Running")
        || (isOfJob && pod.text(OWNER_NAME).matches(".*-\\d{8}"))) {
      return false;
    }
    if (!pod.text(DELETED).isEmpty() || pod.isReady()) {
      return isOfJob || !pod.text(DELETED).isEmpty();
    }
    if (pod.node().isEmpty()
        || !pod.text(RESTARTS).matches("[0 ]*")
        || !pod.text(WAITING).matches("(ContainerCreating|PodInitializing| )*+")) {
      return false;
    }
    return pod.text(STARTED).isEmpty() ? !lacksVolume(pod) : isWithin(START, pod.time(STARTED));
  }

  /** Such a pod has the same state as one that pulls its image. */
  private boolean lacksVolume(ObjectRow pod) {
    return ObjectEvent.list(nodeQueries, controlPlane, pod.namespace()).stream()
        .filter(event -> event.uid().equals(pod.text(UID)))
        .limit(1)
        .anyMatch(event -> event.reason().equals("FailedMount"));
  }

  private boolean isWithin(Duration duration, Instant time) {
    return time.plus(duration).isAfter(now);
  }
}
