package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.FailoverOutcome;
import io.groundwork.agent.mirror.FailoverOutcome.Count;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafkaconnect.mirrors.FailoverPhases;
import io.groundwork.controller.component.kafkaconnect.mirrors.FailoverReport;
import io.groundwork.controller.component.kafkaconnect.mirrors.GroupCosts;
import io.groundwork.controller.component.kafkaconnect.mirrors.Mirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorReadiness;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
    excluded().forEach(run::note);
    GroupCosts withoutSource = new GroupCosts(mirror.checkpoints(nodeQueries));
    if (kind == Kind.GONE) {
      noteLastCopy(lastCopy());
      reportCheckpoints(withoutSource);
      return;
    }
    Inventory source = earlier == null ? mirror.listed().sourceWithRights().orElse(null) : null;
    run.note(source == null ? withoutBlock() : SourceRun.rehearse(run, source, block()));
    FailoverPhases.obstacles(mirror.clients(FailoverPhases.WATCHED, nodeQueries))
        .forEach(each -> run.note("it would wait until you " + each));
    GroupCosts costs = new GroupCosts(mirror.translate(earlier == null, nodeQueries));
    costs
        .groups()
        .forEach(group ->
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
      ask(confirm, "The fail-over of the mirror " + mirror.name() + " will be completed.");
      begin();
      run.apply(phases.stop(), phases.standstill());
      finish(mirror.translate(false, nodeQueries));
    }
  }

  private void planned(Consumer<List<String>> confirm) throws IOException {
    Inventory source = mirror.listed().sourceWithRights().orElse(null);
    Consumer<String> ask =
        block -> {
          ask(
              confirm,
              block,
              "The mirror "
                  + mirror.name()
                  + " will stop for good, and the groups get their consumer offsets in this cluster.");
          run.note(block);
        };
    List<GroupPosition> positions;
    if (source == null) {
      ask.accept(withoutBlock());
      positions = proveAndBegin();
    } else {
      positions = SourceRun.whileBlocked(run, source, block(), ask, this::proveAndBegin);
    }
    run.apply(phases.stop());
    finish(positions);
  }

  private void ask(Consumer<List<String>> confirm, String... sentences) {
    confirm.accept(
        Stream.concat(Stream.of(sentences), excluded()).filter(each -> !each.isEmpty()).toList());
  }

  private Stream<String> excluded() {
    List<String> names = mirror.selection().exclude().all();
    return names.isEmpty()
        ? Stream.of()
        : Stream.of(
            "The fail-over leaves out "
                + NameSample.of(names)
                + ": no group gets an offset there.");
  }

  private SourceRun.Block block() {
    return new SourceRun.Block(phases.blockName(), mirror.selection(), this::mayHaveBegun);
  }

  private String withoutBlock() {
    return earlier != null
        ? "The mirror has stopped already."
        : "Groundwork does not manage the ACLs of the source: keep its producers stopped yourself.";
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
    Count skipped = costs.skipped();
    if (!skipped.places().isEmpty()) {
      throw run.refuse(
          "this cluster lacks messages that groups have not read, " + FailoverReport.upTo(skipped),
          "Let these groups read on in the source. Or add the topics to the mirror's exclude, or take the groups out of its groups, and run install. Check the retention here.");
    }
  }

  private void withoutSource(Consumer<List<String>> confirm) throws IOException {
    Long lastCopy = lastCopy();
    noteLastCopy(lastCopy);
    Count skipped = new GroupCosts(mirror.checkpoints(nodeQueries)).skipped();
    long asked = run.context().runInputs().ticker().nanos();
    ask(
        confirm,
        "Messages that were not copied will be lost to this cluster, and the mirror "
            + mirror.name()
            + " will stop for good.",
        skipped.messages() == 0 ? "" : "Groups will skip " + FailoverReport.upTo(skipped) + ".",
        "Make sure that the source is down, and not only cut off from " + mirror.host() + ".");
    if (earlier == null && run.context().runInputs().ticker().nanos() - asked > FRESH.toNanos()) {
      run.context()
          .stopAtError(new MirrorReadiness(mirror, nodeQueries).beforeFailoverWithoutSource());
    }
    run.apply(phases.silence());
    begin();
    run.apply(phases.stop());
    List<GroupPosition> positions = mirror.checkpoints(nodeQueries);
    Long newest = lastCopy();
    if (!Objects.equals(newest, lastCopy)) {
      noteLastCopy(newest);
    }
    setGroups(positions);
    GroupCosts costs = new GroupCosts(positions);
    reportCheckpoints(costs);
    complete(costs, null, newest);
    run.note(
        "if the source returns, nothing is copied from it, but it accepts writes: keep clients away from it");
  }

  private @Nullable Long lastCopy() throws IOException {
    return mirror.copies(Duration.ZERO, nodeQueries).newestMillis();
  }

  private void noteLastCopy(@Nullable Long newest) {
    run.note(
        newest == null
            ? "the time of the last copied message is unknown: this cluster has none that MirrorMaker has noted"
            : "the last copied message is from "
                + Instant.ofEpochMilli(newest)
                + "; later ones are not in this cluster");
  }

  private void reportCheckpoints(GroupCosts costs) {
    report(costs);
    run.note(
        "a group that is not named here starts where its auto.offset.reset says; no share group or streams group gets a position");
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
    run.apply(phases.setGroups(positions).toArray(Phase[]::new));
  }

  private void finish(List<GroupPosition> positions) {
    setGroups(positions);
    GroupCosts costs = new GroupCosts(positions);
    report(costs);
    complete(costs, lateMessages(), null);
  }

  /** Where nothing blocks the source, a producer may have written after the last look. */
  private @Nullable Count lateMessages() {
    try {
      return mirror.late(nodeQueries);
    } catch (IOException e) {
      run.note("late messages cannot be counted: " + e.getMessage());
      return null;
    }
  }

  /**
   * Stores the losses in the write that completes the fail-over, so that no later run lacks them.
   */
  private void complete(GroupCosts costs, @Nullable Count late, @Nullable Long lastCopy) {
    Failover completed =
        Objects.requireNonNull(begun)
            .completed(
                new FailoverOutcome(
                    costs.skipped(),
                    costs.unproven(),
                    late,
                    mirror.selection().exclude(),
                    lastCopy));
    run.apply(phases.complete(completed));
    if (!run.context().report(new FailoverReport(mirror.name(), completed).losses())) {
      run.note("the groups are set all the same: clients can start in this cluster");
    }
  }
}
