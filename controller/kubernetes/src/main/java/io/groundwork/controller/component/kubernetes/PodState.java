package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.CREATED;
import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.LABELS;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.OWNER;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.STATUS;
import static io.groundwork.agent.query.objects.ObjectRow.UID;
import static io.groundwork.agent.query.objects.ObjectRow.latest;
import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.kubernetes.PodCause.Outlook;
import io.groundwork.controller.diagnosis.FailureCause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Derives the cause of a pod from its conditions, containers and events. Every cause is quoted;
 * Kubernetes' words decide only whether waiting can help.
 *
 * @param events of its namespace, newest first
 * @param isNew whether this run has created it
 * @param logs reads the last lines of its log, by the parameters of that request
 */
record PodState(
    ObjectRow row, List<ObjectEvent> events, boolean isNew, UnaryOperator<String> logs) {
  private static final String CLAIMS = ".spec.volumes[*].persistentVolumeClaim.claimName";
  static final List<String> PATHS =
      List.of(NAME, UID, CREATED, DELETED, OWNER, LABELS, NODE, CLAIMS, STATUS);

  private static final String PROVISIONER =
      ".metadata.annotations.volume\\.beta\\.kubernetes\\.io/storage-provisioner";
  static final List<String> CLAIM_PATHS = List.of(NAMESPACE, NAME, UID, PHASE, PROVISIONER);

  /** A container that fails again after so many restarts will go on failing. */
  private static final int RESTARTS = 3;

  private static final Predicate<String> NO_SUCH_IMAGE =
      Pattern.compile(
              "not found|no such host|denied|[Uu]nauthorized|no basic auth|[Ii]nvalid|couldn't parse|destination policy:")
          .asPredicate();
  private static final Predicate<String> MISSING =
      Pattern.compile("not found|couldn't find|non-existent|does not exist|type check failed")
          .asPredicate();

  /** Checks whether the pod is ready, or has done its work. */
  boolean isFine() {
    return phase().equals("Succeeded")
        || condition("Ready").path("status").asString("").equals("True");
  }

  String phase() {
    return json(row, STATUS).path("phase").asString("");
  }

  /** Explains a pod without a node, with those claims of the namespace that it waits for. */
  PodCause unscheduled(List<ObjectRow> claims) {
    JsonNode scheduled = condition("PodScheduled");
    String message =
        scheduled
            .path("message")
            .asString("")
            .replaceFirst("(?s)\\.?( no new claims.*| preemption: .*|(?<=\\.) not found$)", "");
    StringBuilder text =
        new StringBuilder(" has no node" + (message.isEmpty() ? "" : ": " + message));
    if (message.contains("volumes to bind")) {
      text.append(
          "; volumes of deleted claims keep their data and are not used again by themselves");
    }
    boolean isRefused = scheduled.path("reason").asString("").equals("Unschedulable");
    for (ObjectRow claim : claims) {
      if (List.of(row.text(CLAIMS).split(" ")).contains(claim.name())
          && !claim.text(PHASE).equals("Bound")) {
        // A provisioner may take long, and may run outside of the cluster.
        isRefused &= claim.text(PROVISIONER).isEmpty();
        // The controller keeps announcing the provisioner, also after its errors.
        eventsOf(claim)
            .filter(ObjectEvent::isWarning)
            .findFirst()
            .or(() ->
                eventsOf(claim).filter(event -> !event.reason().startsWith("WaitFor")).findFirst())
            .ifPresent(event ->
                text.append(
                    "; PersistentVolumeClaim %s/%s: %s"
                        .formatted(claim.namespace(), claim.name(), event.text())));
      }
    }
    return new PodCause(text.toString(), isRefused ? Outlook.LACKING : Outlook.OPEN, PodCause.NOW);
  }

  /** Explains a pod that has a node. */
  PodCause scheduled() {
    JsonNode status = json(row, STATUS);
    if (status.has("reason")) {
      return PodCause.open(": " + words(status));
    }
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(list -> status.path(list).valueStream())
        .filter(container -> !container.path("ready").asBoolean(false))
        .flatMap(container -> container(container).stream())
        .findFirst()
        .orElseGet(this::starting);
  }

  private Optional<PodCause> container(JsonNode container) {
    JsonNode waiting = container.at("/state/waiting");
    String reason = waiting.path("reason").asString("");
    if (reason.matches("ErrImagePull|ImagePullBackOff")) {
      return Optional.of(pull(waiting.path("message").asString("")));
    }
    boolean hasEnded = container.at("/state/terminated").isObject();
    JsonNode end = container.at(hasEnded ? "/state/terminated" : "/lastState/terminated");
    if (reason.matches("|ContainerCreating|PodInitializing|CrashLoopBackOff|RunContainerError")
        && end.isObject()) {
      return Optional.of(crash(container, end));
    }
    if (reason.matches("|ContainerCreating|PodInitializing")) {
      return Optional.empty();
    }
    Outlook outlook =
        switch (reason) {
          case "InvalidImageName", "ErrImageNeverPull" -> isNew ? Outlook.FINAL : Outlook.REFUSED;
          case "CreateContainerConfigError" ->
              words(waiting).matches("(?s).*(runAsNonRoot|runAsUser).*")
                  ? Outlook.REFUSED
                  : Outlook.LACKING;
          case "CreateContainerError" -> Outlook.LACKING;
          default -> Outlook.OPEN;
        };
    return Optional.of(new PodCause(": " + words(waiting), outlook, PodCause.NOW));
  }

  /**
   * Gives the same cause during an attempt and between attempts. In between, older versions of
   * Kubernetes have it only in an event.
   */
  private PodCause pull(String state) {
    Optional<ObjectEvent> attempt = warning(event -> event.message().contains("pull image \""));
    String message =
        state.replaceFirst("^Back-off pulling image \"[^\"]*\"(: ErrImagePull: )?", "");
    String cause = message.isEmpty() ? attempt.map(ObjectEvent::message).orElse(state) : message;
    Optional<ObjectEvent> login =
        warning(event -> event.reason().equals("FailedToRetrieveImagePullSecret"));
    Outlook outlook = login.isPresent() ? Outlook.LACKING : isNew ? Outlook.FINAL : Outlook.REFUSED;
    return new PodCause(
        ": the image cannot be pulled: "
            + cause
            + login.map(event -> "; " + event.message()).orElse(""),
        NO_SUCH_IMAGE.test(cause) ? outlook : Outlook.OPEN,
        attempt.map(ObjectEvent::time).orElse(Instant.EPOCH));
  }

  private PodCause crash(JsonNode container, JsonNode end) {
    String name = container.path("name").asString("");
    String reason = end.path("reason").asString("");
    int restarts = container.path("restartCount").asInt(0);
    boolean isRunning = container.at("/state/running").isObject();
    String log =
        end.has("message")
            ? end.path("message").asString("")
            : logs.apply("container=" + name + "&previous=" + isRunning);
    String text =
        ": container \"%s\" %s (%s, exit code %d)%s%s"
            .formatted(
                name,
                isRunning
                    ? "runs again after a failure"
                    : restarts == 0 ? "has ended" : "keeps failing",
                reason,
                end.path("exitCode").asInt(0),
                reason.equals("OOMKilled")
                    ? ": it needs more memory than its limit"
                    : lastError(log),
                warning(event -> event.reason().equals("Unhealthy"))
                    .map(event -> "; " + event.message())
                    .orElse(""));
    // A program may end because it misses another one. These two reasons are its own.
    Outlook outlook =
        reason.matches("OOMKilled|StartError")
            ? Outlook.REFUSED
            : restarts >= RESTARTS ? Outlook.LACKING : Outlook.OPEN;
    // After a reboot, a container with old restarts may fail once without being in a loop.
    boolean isLoop =
        outlook == Outlook.REFUSED ? !isRunning : container.at("/state/waiting").isObject();
    return new PodCause(
        text, outlook, isLoop ? latest(end.path("finishedAt").asString("")) : Instant.EPOCH);
  }

  /** Returns a known cause, the first error, or else the last line. */
  private static String lastError(String log) {
    return FailureCause.of("", log)
        .map(cause -> cause.meaning() + (cause.name().isEmpty() ? "" : " (" + cause.line() + ")"))
        .or(() -> log.strip().lines().reduce((earlier, later) -> later))
        .map(text -> ": " + text)
        .orElse("");
  }

  /** Volumes, the pod's network and probes are reported only as events. */
  private PodCause starting() {
    ObjectEvent last = eventsOf(row).findFirst().orElse(null);
    if (last != null && (last.isWarning() || last.reason().equals("Pulling"))) {
      boolean lacks =
          last.reason().equals("FailedMount")
              && phase().equals("Pending")
              && MISSING.test(last.message());
      return new PodCause(": " + last.text(), lacks ? Outlook.LACKING : Outlook.OPEN, last.time());
    }
    return PodCause.open(
        Stream.of(condition("Initialized"), condition("Ready"))
            .filter(condition -> condition.has("message"))
            .map(condition -> " starts: " + condition.path("message").asString(""))
            .findFirst()
            .orElse(" starts"));
  }

  static String words(JsonNode state) {
    return state.path("reason").asString("")
        + (state.has("message") ? ": " + state.path("message").asString("") : "");
  }

  private JsonNode condition(String type) {
    JsonNode all = json(row, STATUS).path("conditions");
    return all.valueStream()
        .filter(each -> each.path("type").asString("").equals(type))
        .findFirst()
        .orElse(all.path(type));
  }

  private Optional<ObjectEvent> warning(Predicate<ObjectEvent> condition) {
    return eventsOf(row).filter(ObjectEvent::isWarning).filter(condition).findFirst();
  }

  private Stream<ObjectEvent> eventsOf(ObjectRow object) {
    return events.stream().filter(event -> event.uid().equals(object.text(UID)));
  }
}
