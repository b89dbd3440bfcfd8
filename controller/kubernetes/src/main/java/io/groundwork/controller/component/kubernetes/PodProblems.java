package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.diagnosis.FailureCause;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Explains why pods of a workload are not ready, and whether waiting can help. */
record PodProblems(String controlPlane, String namespace, NodeQueries nodeQueries) {
  /** Pods without a node wait for volumes and for other pods to end, but not for long. */
  private static final Duration SCHEDULING = Duration.ofSeconds(90);

  /** A container that has failed this often will fail again. */
  private static final int MOST_RESTARTS = 4;

  private static final Pattern NO_SUCH_IMAGE =
      Pattern.compile("not found|no such host|denied|unauthorized|[Ii]nvalid|couldn't parse");

  private static final String BACK_OFF = "Back-off pulling image \"[^\"]*\"";

  /**
   * The reason why a pod is not ready.
   *
   * @param text follows the name of the pod
   */
  private record PodProblem(String text, boolean isPermanent) {
    /** Gives the reason once for all pods that share it. */
    String describe(List<String> pods) {
      return pods.size() == 1
          ? pods.get(0) + text
          : pods.get(0) + " (and " + String.join(", ", pods.subList(1, pods.size())) + ")" + text;
    }
  }

  /** Returns the verdict with the problem of each pod, after a summary. */
  Verdict explain(String selector, String summary, Instant since) {
    QueryResult<Answer.Text> list = list("pods", selector, PodState.COLUMNS);
    if (!list.isAnswered()) {
      return new Verdict.NotYet(summary + "; " + list.why());
    }
    Map<PodProblem, List<String>> problems = new LinkedHashMap<>();
    for (PodState pod : PodState.parse(list.answer().text())) {
      if (!pod.isReady()) {
        PodProblem found = problem(pod);
        // Until its next attempt, an older pod shows a failure that may have been corrected.
        boolean isOld = pod.created().compareTo(since.toString()) < 0;
        PodProblem problem = isOld ? new PodProblem(found.text(), false) : found;
        problems.computeIfAbsent(problem, each -> new ArrayList<>()).add(pod.name());
      }
    }
    StringJoiner text = new StringJoiner("; ").add(summary);
    problems.forEach((problem, pods) -> text.add(problem.describe(pods)));
    return problems.keySet().stream().anyMatch(PodProblem::isPermanent)
        ? new Verdict.Never(text.toString())
        : new Verdict.NotYet(text.toString());
  }

  private QueryResult<Answer.Text> list(String kind, String selector, List<String> columns) {
    return nodeQueries.ask(
        controlPlane,
        new KubernetesQuery.Objects(
            kind, namespace, selector, columns, WorkloadReady.KUBECTL_MILLIS));
  }

  private PodProblem problem(PodState pod) {
    if (pod.isEnding()) {
      // Its problem may be the very reason why it is replaced.
      return new PodProblem(" ends", false);
    }
    if (!pod.scheduling().isEmpty()) {
      String text = " has no node: " + pod.scheduling();
      if (text.contains("volumes to bind")) {
        text += "; volumes of deleted claims keep their data and are not used again by themselves";
      }
      return new PodProblem(text, hasWaitedForNode(pod));
    }
    return switch (pod.reason()) {
      case "ErrImagePull", "ImagePullBackOff", "InvalidImageName" -> image(pod);
      case "ErrImageNeverPull" -> new PodProblem(": " + pod.message(), true);
      case "", "PodInitializing", "ContainerCreating" -> starting(pod);
      case "CrashLoopBackOff" -> crash(pod);
      default -> new PodProblem(": " + pod.reason() + ": " + pod.message(), false);
    };
  }

  private boolean hasWaitedForNode(PodState pod) {
    QueryResult<Answer.Numeric> now =
        nodeQueries.ask(controlPlane, new NodeQuery.Clock(WorkloadReady.KUBECTL_MILLIS));
    if (!now.isAnswered()) {
      return false;
    }
    try {
      Instant time = Instant.ofEpochMilli(now.answer().value());
      return Duration.between(Instant.parse(pod.created()), time).compareTo(SCHEDULING) > 0;
    } catch (DateTimeParseException e) {
      return false; // Then the timeout of the gate decides.
    }
  }

  /**
   * Gives the same cause during an attempt and between attempts. In between, older versions of
   * Kubernetes have it only in an event.
   */
  private PodProblem image(PodState pod) {
    String message = pod.message().replaceFirst(BACK_OFF + ": ErrImagePull: ", "");
    String event = message.matches(BACK_OFF) ? lastWarning(pod, "pull image") : "";
    // Without the port of the client, which differs each time, so that it would look like progress.
    String cause = (event.isEmpty() ? message : event).replaceAll("(udp|tcp) \\S+->", "$1 ");
    return new PodProblem(
        ": the image cannot be pulled: " + cause, NO_SUCH_IMAGE.matcher(cause).find());
  }

  private PodProblem crash(PodState pod) {
    String text = " has failed " + pod.restarts() + " times" + lastError(pod);
    return new PodProblem(text, pod.restarts() >= MOST_RESTARTS);
  }

  /** Explains why the last container failed: a known cause, or its first error. */
  private static String lastError(PodState pod) {
    if (pod.lastEnd().equals("OOMKilled")) {
      return ": it needs more memory than its limit";
    }
    return FailureCause.of("", pod.lastLog())
        .map(
            cause ->
                ": " + cause.meaning() + (cause.name().isEmpty() ? "" : " (" + cause.line() + ")"))
        .orElse("");
  }

  private PodProblem starting(PodState pod) {
    if (pod.restarts() > 0) {
      return new PodProblem(" starts again" + lastError(pod), false);
    }
    // Volumes that cannot be mounted are reported only as events.
    String event = pod.reason().isEmpty() ? "" : lastWarning(pod, "");
    return new PodProblem(event.isEmpty() ? " starts" : ": " + event, false);
  }

  /** Returns the pod's last warning that contains a text; empty if there is none. */
  private String lastWarning(PodState pod, String containing) {
    List<String> columns = List.of(".involvedObject.name", ".type", ".lastTimestamp", ".message");
    return list("events", "", columns)
        .mapOrElse(Answer.Text::text, "")
        .lines()
        .map(line -> line.split("\t", columns.size()))
        .filter(cells -> cells.length == columns.size())
        .filter(cells -> cells[0].equals(pod.name()) && cells[1].equals("Warning"))
        // Older events are those of a former pod of this name.
        .filter(cells -> cells[2].compareTo(pod.created()) >= 0)
        .filter(cells -> cells[3].contains(containing))
        .max(Comparator.comparing(cells -> cells[2]))
        .map(cells -> cells[3])
        .orElse("");
  }

  /**
   * The state of a pod, as Kubernetes reports it.
   *
   * @param scheduling why it has no node; else empty
   * @param reason why a container does not run; else empty
   * @param lastEnd why its last container ended, such as OOMKilled
   * @param lastLog the last lines of that container's log
   */
  private record PodState(
      String name,
      String created,
      boolean isEnding,
      String scheduling,
      boolean isReady,
      int restarts,
      String reason,
      String message,
      String lastEnd,
      String lastLog) {
    /** Begins each pod, because the log has several lines. */
    private static final String BEGIN = "@pod";

    private static final String CONTAINERS = ".status.containerStatuses[*].";
    private static final String INIT_CONTAINERS = ".status.initContainerStatuses[*].";

    static final List<String> COLUMNS =
        List.of(
            '"' + BEGIN + '"',
            ".metadata.name",
            ".metadata.creationTimestamp",
            ".status.conditions[?(@.type==\"PodScheduled\")].message",
            ".status.conditions[?(@.type==\"Ready\")].status",
            ".status.containerStatuses[0].restartCount",
            INIT_CONTAINERS + "state.waiting.reason",
            INIT_CONTAINERS + "state.waiting.message",
            CONTAINERS + "state.waiting.reason",
            CONTAINERS + "state.waiting.message",
            ".metadata.deletionTimestamp",
            CONTAINERS + "lastState.terminated.reason",
            CONTAINERS + "lastState.terminated.message");

    static List<PodState> parse(String text) {
      return Pattern.compile("(?m)^" + BEGIN + "\t")
          .splitAsStream(text)
          .filter(pod -> !pod.isEmpty())
          // An answer ends with its last character, so that empty columns may be missing.
          .map(
              pod -> (BEGIN + "\t" + pod + "\t".repeat(COLUMNS.size())).split("\t", COLUMNS.size()))
          .map(PodState::of)
          .toList();
    }

    /**
     * Returns the reason of the first init container that waits; the others wait for it. Its crash
     * is named as kubectl does, because the restarts and the log are those of the main container.
     */
    private static String initReason(String reasons) {
      String first = reasons.split(" ", 2)[0];
      return first.equals("CrashLoopBackOff") ? "Init:" + first : first;
    }

    private static PodState of(String... cells) {
      boolean isPreparing = !cells[6].isEmpty();
      return new PodState(
          cells[1],
          cells[2],
          !cells[10].isEmpty(),
          cells[3],
          cells[4].equals("True"),
          cells[5].matches("[0-9]{1,6}") ? Integer.parseInt(cells[5]) : 0,
          isPreparing ? initReason(cells[6]) : cells[8],
          isPreparing ? cells[7] : cells[9],
          cells[11],
          cells[12].strip());
    }
  }
}
