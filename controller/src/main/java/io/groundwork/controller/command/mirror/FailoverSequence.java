package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafkaconnect.mirrors.FailoverPhases;
import io.groundwork.controller.component.kafkaconnect.mirrors.GroupCosts;
import io.groundwork.controller.component.kafkaconnect.mirrors.Mirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorReadiness;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a fail-over, in order. A planned one proves every position before it stops the
 * mirror, so that it can still be given up when one would skip a message.
 */
final class FailoverSequence {
  /** The source is asked again if the question has been open for longer. */
  private static final Duration FRESH = Duration.ofSeconds(10);

  private final MirrorRun run;
  private final Mirror mirror;
  private final Kind kind;
  private final @Nullable Failover earlier;
  private final FailoverPhases phases;
  private final NodeQueries nodeQueries;
  private @Nullable Failover begun;

  FailoverSequence(MirrorRun run, Mirror mirror, MirrorRecord stored, Kind kind) {
    this.run = run;
    this.mirror = mirror;
    this.kind = kind;
    this.earlier = stored.failover();
    this.phases = new FailoverPhases(mirror, stored);
    this.nodeQueries = run.context().sessionPool();
  }

  /** Says what a fail-over now would cost, and what it would wait for. */
  void rehearse() throws IOException {
    GroupCosts withoutSource = new GroupCosts(mirror.checkpoints(nodeQueries));
    if (kind == Kind.GONE) {
      reportLastCopy();
      reportCheckpoints(withoutSource);
      return;
    }
    Inventory source = earlier == null ? mirror.listed().sourceWithRights().orElse(null) : null;
    if (source != null) {
      SourceRun.rehearse(run, source, phases.blockName());
    }
    run.note(blockSentence(source));
    FailoverPhases.obstacles(mirror.clients(FailoverPhases.WATCHED, nodeQueries))
        .forEach(each -> run.note("it would wait until you " + each));
    GroupCosts costs = new GroupCosts(mirror.translate(earlier == null, nodeQueries));
    costs
        .groups()
        .forEach(
            group ->
                run.note(
                    "group "
                        + group
                        + " "
                        + costs.describe(group)
                        + "; if the source were lost, it "
                        + withoutSource.describe(group)));
    requireComplete(costs);
  }

  /**
   * Carries it out.
   *
   * @param confirm asks the question with these sentences, and allows the changes
   */
  void run(Consumer<List<String>> confirm) throws IOException {
    if (kind == Kind.GONE) {
      withoutSource(confirm);
    } else if (earlier == null) {
      planned(confirm);
    } else {
      confirm.accept(
          List.of("The fail-over of the mirror " + mirror.name() + " will be completed."));
      begin();
      run.apply(phases.stop(), phases.standstill());
      finish(mirror.translate(false, nodeQueries));
    }
  }

  private void planned(Consumer<List<String>> confirm) throws IOException {
    Inventory source = mirror.listed().sourceWithRights().orElse(null);
    Runnable ask =
        () ->
            confirm.accept(
                List.of(
                    blockSentence(source),
                    "The mirror "
                        + mirror.name()
                        + " will stop for good, and the groups get their positions in this cluster."));
    List<GroupPosition> positions;
    if (source == null) {
      ask.run();
      run.note(blockSentence(null));
      positions = proveAndBegin();
    } else {
      positions =
          SourceRun.whileBlocked(
              run,
              source,
              new SourceRun.Block(phases.blockName(), mirror.selection(), this::mayHaveBegun),
              ask,
              this::proveAndBegin);
    }
    run.apply(phases.stop());
    finish(positions);
  }

  private String blockSentence(@Nullable Inventory source) {
    if (source == null) {
      return earlier != null
          ? "The mirror has stopped already."
          : "Groundwork does not manage the rights of the source: keep its producers stopped yourself.";
    }
    return "Writing to "
        + NameSample.of(mirror.selection().topics().all())
        + " will be denied in "
        + source.cluster()
        + (SecuritySettings.wanted(source).isPlain()
            ? ", except to clients without encryption."
            : ".");
  }

  /**
   * Waits for the clients and for the last message, finds the positions, and records the fail-over.
   */
  private List<GroupPosition> proveAndBegin() throws IOException {
    FailoverPhases.obstacles(mirror.clients(Duration.ZERO, nodeQueries))
        .forEach(each -> run.note("the fail-over waits until you " + each));
    run.apply(phases.standstill());
    String before = mirror.clients(Duration.ZERO, nodeQueries).fingerprint();
    run.apply(phases.catchUp());
    List<GroupPosition> positions = mirror.translate(false, nodeQueries);
    MirrorAnswer.Clients after = mirror.clients(Duration.ZERO, nodeQueries);
    if (!after.fingerprint().equals(before) || !FailoverPhases.obstacles(after).isEmpty()) {
      throw run.refuse(
          "clients have used the topics again; the mirror keeps running",
          "Stop all producers and consumers of the source, then run the command again.");
    }
    requireComplete(new GroupCosts(positions));
    run.context().throwIfCancelled();
    begin();
    return positions;
  }

  private void requireComplete(GroupCosts costs) {
    if (!costs.incomplete().isEmpty()) {
      throw run.refuse(
          "this cluster lacks messages that groups have not read: " + costs.incomplete(),
          "Let these groups read on in the source, or take them out of the mirror's groups. Check the retention here.");
    }
  }

  private void withoutSource(Consumer<List<String>> confirm) throws IOException {
    reportLastCopy();
    long asked = run.context().runInputs().ticker().nanos();
    confirm.accept(
        List.of(
            "Messages that were not copied will be lost to this cluster, and the mirror "
                + mirror.name()
                + " will stop for good.",
            "Make sure that the source is down, and not only cut off from " + mirror.host() + "."));
    if (earlier == null && run.context().runInputs().ticker().nanos() - asked > FRESH.toNanos()) {
      run.context()
          .stopAtError(new MirrorReadiness(mirror, nodeQueries).beforeFailoverWithoutSource());
    }
    run.apply(phases.silence());
    begin();
    run.apply(phases.stop());
    List<GroupPosition> positions = mirror.checkpoints(nodeQueries);
    setGroups(positions);
    reportCheckpoints(new GroupCosts(positions));
    run.note(
        "if the source returns, nothing is copied from it, but it accepts writes: keep clients away from it");
  }

  private void reportLastCopy() throws IOException {
    Long newest = mirror.copies(Duration.ZERO, nodeQueries).newestMillis();
    run.note(
        newest == null
            ? "no message has been copied"
            : "the last copied message is from "
                + Instant.ofEpochMilli(newest)
                + "; later ones are not in this cluster");
  }

  private void reportCheckpoints(GroupCosts costs) {
    report(costs);
    run.note("a group that is not named here starts where its auto.offset.reset says");
  }

  private void report(GroupCosts costs) {
    costs.groups().forEach(group -> run.note("group " + group + " " + costs.describe(group)));
  }

  private void begin() {
    begun =
        new Failover(kind, earlier == null ? System.currentTimeMillis() : earlier.millis(), false);
    run.context().hostOutcomes().markChanged(mirror.host());
    run.apply(phases.begin(begun));
  }

  /** A request that has failed may still have reached Kafka. */
  private boolean mayHaveBegun() {
    try {
      return begun != null
          && mirror.stored(nodeQueries).filter(each -> each.failover() == null).isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  private void setGroups(List<GroupPosition> positions) {
    run.apply(phases.setGroups(positions, Objects.requireNonNull(begun)).toArray(Phase[]::new));
  }

  private void finish(List<GroupPosition> positions) {
    setGroups(positions);
    GroupCosts costs = new GroupCosts(positions);
    report(costs);
    if (!costs.incomplete().isEmpty()) {
      report(
          Level.ERROR,
          "this cluster lacks messages that groups have not read: " + costs.incomplete(),
          "they begin at its first offset",
          "Read these messages in the source.");
    }
    reportLateMessages();
  }

  /** Where nothing blocks the source, a producer may have written after the last look. */
  private void reportLateMessages() {
    try {
      MirrorAnswer.Backlog late = mirror.backlog(nodeQueries);
      if (late.messages() > 0) {
        report(
            Level.ERROR,
            "the source has received "
                + Mirror.messages(late.messages())
                + " in "
                + late.topics()
                + " since the mirror stopped",
            "they are not in this cluster",
            "Move their producers, and send these messages again.");
      }
    } catch (IOException e) {
      report(
          Level.WARNING,
          "the source was not asked for messages that came after the stop",
          String.valueOf(e.getMessage()),
          "Make sure that no producer uses it.");
    }
  }

  private void report(Level level, String seen, String why, String next) {
    run.context()
        .report(new Finding(null, "mirror " + mirror.name(), level, seen, why, next, false));
  }
}
