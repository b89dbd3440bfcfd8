package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.ClusterBlocks;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.AnonymousRights;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.OperationRunner;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.RunScope;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A second run within a fail-over, on the hosts of the source. It has its own connections, locks
 * and review, and is not cancelled with the first, so that it can lift its block after any error.
 */
final class SourceRun {
  /**
   * The block that a fail-over sets.
   *
   * @param mustStay says after an error whether it is too late to lift it
   */
  record Block(String name, MirrorSelection selection, BooleanSupplier mustStay) {}

  /** Work in the receiving cluster. */
  interface Work<T> {
    T run() throws IOException;
  }

  private final MirrorRun outer;
  private final RunContext context;
  private final PlanContext hosts;
  private final ReviewedChange<?> reviewed;
  private final ClusterBlocks blocks;

  private SourceRun(MirrorRun outer, RunContext context, Access access) {
    this.outer = outer;
    this.context = context;
    this.hosts = new ClusterReader(context).read(access);
    this.reviewed =
        new ChangeReview(context, ChangingCommand.FAILOVER)
            .require(hosts, all -> new IntendedChange.InCluster(all, false));
    Brokers brokers =
        Brokers.of(hosts)
            .orElseThrow(() ->
                outer.refuse(
                    "writing cannot be denied, because the brokers of "
                        + hosts.inventory().cluster()
                        + " cannot be reached by SSH",
                    "Restore the access, or name the source by from.brokers and stop its producers yourself."));
    this.blocks = new ClusterBlocks(hosts.inventory(), brokers);
  }

  /** Checks that the block could be set, and says what it would deny. */
  static String rehearse(MirrorRun outer, Inventory source, Block block) throws IOException {
    requireKept(outer, source, block.name());
    return within(outer, source, Access.VERIFY, run -> () -> run.describe(block));
  }

  private String describe(Block block) throws IOException {
    MirrorAnswer.BlockScope scope = blocks.scope(block.selection(), context.sessionPool());
    String cluster = hosts.inventory().cluster();
    String denied =
        scope.denied().isEmpty()
            ? "No selected topic exists in " + cluster + ", so no writing will be denied."
            : "Writing to %s will be denied in %s%s."
                .formatted(
                    scope.denied(),
                    cluster,
                    SecuritySettings.wanted(hosts.inventory()).isPlain()
                            && KafkaListeners.of(hosts).presentRights() == AnonymousRights.ALL
                        ? ", except to clients without TLS"
                        : "");
    return scope.open().isEmpty()
        ? denied
        : denied
            + " A topic that is created there later under "
            + scope.open()
            + " will accept writes.";
  }

  /**
   * Denies writing and does the work. If that fails, writing is allowed again.
   *
   * @param ask asks for consent with a sentence about the block, once the source has passed the
   *     review
   */
  static <T> T whileBlocked(
      MirrorRun outer, Inventory source, Block block, Consumer<String> ask, Work<T> work)
      throws IOException {
    requireKept(outer, source, block.name());
    return within(outer, source, Access.CHANGE, run -> () -> run.blocked(block, ask, work));
  }

  private static void requireKept(MirrorRun outer, Inventory source, String block) {
    if (ClusterBlocks.lifted(source).contains(block)) {
      throw outer.refuse(
          "security.unblock of "
              + source.cluster()
              + " names "
              + block
              + ", so its next install would remove the deny-write ACL of this fail-over",
          "Delete that entry, then run the command again.");
    }
  }

  private <T> T blocked(Block block, Consumer<String> ask, Work<T> work) throws IOException {
    ask.accept(describe(block));
    reviewed.confirm(UserConsent.GIVEN);
    boolean isDone = false;
    try {
      new MirrorRun(context, hosts, outer.name())
          .apply(blocks.set(block.name(), block.selection()));
      outer.note(
          "writing is denied in "
              + hosts.inventory().cluster()
              + " by the deny-write ACL "
              + block.name());
      T result = work.run();
      isDone = true;
      return result;
    } finally {
      if (!isDone && block.mustStay().getAsBoolean()) {
        outer.note(
            "the deny-write ACL stays, because the fail-over may be recorded already; run the command again");
      } else if (!isDone) {
        lift(block.name());
      }
    }
  }

  private void lift(String block) {
    String cluster = hosts.inventory().cluster();
    RunContext fresh =
        new RunContext(
            context.runInputs(),
            context.scope(),
            context.executor(),
            context.sessionPool(),
            context.hostOutcomes(),
            context.passedGates(),
            new Cancellation());
    try {
      new MirrorRun(fresh, hosts, outer.name()).apply(blocks.lift(block));
      outer.note(
          "the deny-write ACL is removed: clients can write to "
              + cluster
              + " again, and the mirror keeps running");
    } catch (RunAbortedException e) {
      context.report(
          Finding.error(
              null,
              TopicChecklist.WRITES_BLOCKED,
              "the deny-write ACL " + block + " may still apply in " + cluster,
              "it could not be lifted",
              "Run the fail-over again, or add the ACL's name to security.unblock there and run install there."));
    }
  }

  /**
   * The runner reports and swallows what ends its operation, so a missing result ends the first
   * run.
   */
  private static <T> T within(
      MirrorRun outer, Inventory source, Access access, Function<SourceRun, Work<T>> work)
      throws IOException {
    RunInputs first = outer.context().runInputs();
    RunInputs inputs =
        first.ofOtherCluster(source).withEvents(event -> forward(event, first.events()));
    RunScope scope =
        RunScope.of(
            source,
            first.components().keySet(),
            List.of(),
            List.of(),
            outer.context().scope().forks());
    List<T> result = new ArrayList<>();
    try {
      var _ =
          new OperationRunner(inputs, scope, new Cancellation())
              .run(context -> {
                try {
                  result.add(work.apply(new SourceRun(outer, context, access)).run());
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    if (result.isEmpty()) {
      throw new RunAbortedException("the fail-over has stopped before the mirror");
    }
    return result.get(0);
  }

  /**
   * The tables of the report are those of the receiving cluster, whose hosts may have the same
   * names.
   */
  private static void forward(Event event, EventSink sink) {
    if (event instanceof Event.Failed failed) {
      String where =
          failed.host() == null ? "in the source, " : "on " + failed.host() + " of the source, ";
      sink.add(
          new Event.Failed(
              null, where + failed.what(), failed.why(), failed.nextStep(), failed.exitCode()));
    } else if (event instanceof Finding || event instanceof Event.GateChecked) {
      sink.add(event);
    }
  }
}
