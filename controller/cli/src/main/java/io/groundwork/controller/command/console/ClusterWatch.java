package io.groundwork.controller.command.console;

import io.groundwork.agent.query.KafkaUsage;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.command.status.CheckResults;
import io.groundwork.controller.command.status.KeptConnections;
import io.groundwork.controller.command.status.MachineReading;
import io.groundwork.controller.command.status.StatusReader;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.DescribedArchives;
import io.groundwork.controller.engine.facts.HungMembers;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.EventMasker;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.report.console.ClusterPicture;
import io.groundwork.controller.report.console.UsageHistory;
import io.groundwork.controller.report.history.RunLogs;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Watches the clusters over connections that stay open until it is closed. It takes no lock.
 *
 * <p>Each {@link #look} reads the facts, which say at once which processes run. The checks of
 * {@code status} and Kafka's topics are asked in the background, because they may wait for a member
 * that has just failed. When a member goes or comes, the former checks no longer count: they might
 * say that a host may stop.
 */
final class ClusterWatch implements AutoCloseable {
  private static final int USAGE_MILLIS = 30_000;

  private final RunContext run;
  private final RunLogs runLogs;
  private final EventMasker masker;
  private final KeptConnections connections;
  private final RepeatedQuestion checks;
  private final RepeatedQuestion usage;
  private final CompletableFuture<Void> firstAnswers = new CompletableFuture<>();
  private volatile UsageHistory history = UsageHistory.EMPTY;
  private volatile @Nullable MachineReading machines;

  ClusterWatch(RunContext run, RunLogs runLogs, ConsolePace pace) {
    this.run = run;
    this.runLogs = runLogs;
    this.masker = new EventMasker(InventorySecrets.mask(run.runInputs().inventory()));
    this.checks = new RepeatedQuestion(run.executor());
    this.usage = new RepeatedQuestion(run.executor());
    this.connections = new KeptConnections(run, pace.refresh(), pace.silence());
  }

  /** Ends a look that waits for the facts of a host. */
  void abandonLook() {
    connections.abandonReading();
  }

  /** Returns the machines and the lines of status, without secrets; null before the first look. */
  @Nullable ClusterPicture picture() {
    MachineReading reading = machines;
    return reading == null ? null : masker.mask(ClusterPicture.class, reading.picture());
  }

  /** Returns Kafka's topics and groups, without secrets. */
  UsageHistory history() {
    return history;
  }

  /** Completes when the questions of the first look have been answered. */
  CompletableFuture<Void> firstAnswers() {
    return firstAnswers;
  }

  /** Waits for the open questions. */
  void awaitAnswers() {
    CompletableFuture<Void> both = CompletableFuture.allOf(checks.answered(), usage.answered());
    run.cancellation().onCancel(() -> both.cancel(true));
    HostExecutor.join(both);
  }

  /** Makes all questions due at the next look. */
  void skipPauses() {
    checks.restart();
    usage.restart();
  }

  /**
   * Reads the facts of the machines, and starts the questions that are due.
   *
   * @throws RunAbortedException if the user has interrupted the command
   */
  void look() {
    while (true) {
      List<Event.Failed> failures = new CopyOnWriteArrayList<>();
      RunContext context = newLook(failures);
      run.throwIfCancelled();
      try {
        look(context, failures);
        return;
      } catch (RunAbortedException e) {
        if (!context.cancellation().isCancelled()) {
          checks.restart();
          machines = MachineReading.refused(failures);
          firstAnswers.complete(null);
          return;
        }
      }
    }
  }

  private void look(RunContext context, List<Event.Failed> failures) {
    PlanContext planContext =
        DescribedArchives.of(
            context.runInputs(),
            new HungMembers(context, new ClusterReader(context).read(Access.WATCH)).findAtOnce());
    StatusReader reader = new StatusReader(context, planContext);
    CompletableFuture<MachineReading> reading =
        context
            .executor()
            .start(() -> MachineReading.of(context, planContext, reader, runLogs, failures));
    context.cancellation().onCancel(() -> reading.cancel(true));
    show(HostExecutor.join(reading));
    checks.askIfDue(() -> CheckResults.ask(context, planContext, reader), this::show);
    askUsage(context, planContext);
    if (!firstAnswers.isDone()) {
      var _ =
          CompletableFuture.allOf(checks.answered(), usage.answered())
              .thenRun(() -> firstAnswers.complete(null));
    }
  }

  private void show(MachineReading reading) {
    MachineReading before = machines;
    if (before != null && !before.hasSameMembers(reading)) {
      skipPauses();
    }
    synchronized (this) {
      machines = reading.after(machines);
    }
  }

  private synchronized void show(CheckResults results) {
    machines = Objects.requireNonNull(machines).with(results);
  }

  private void askUsage(RunContext context, PlanContext planContext) {
    if (!hasKafka(context)) {
      return;
    }
    Brokers brokers = Brokers.of(planContext).orElse(null);
    if (brokers == null && !planContext.hostsWith(Broker.NAME).isEmpty()) {
      history = history.failed("the id of a broker is unknown. Set kafka.id in the inventory.");
      return;
    }
    if (brokers == null || brokers.reachable().stream().noneMatch(ClusterWatch::runs)) {
      history = history.failed("no broker runs on a machine that can be reached");
      return;
    }
    List<Integer> stopped =
        brokers.reachable().stream().filter(broker -> !runs(broker)).map(Broker::id).toList();
    TopicQuery.Usage query = new TopicQuery.Usage(brokers.servers(), stopped, USAGE_MILLIS);
    usage.askIfDue(() -> context.sessionPool().ask(brokers.queryHost(), query), this::record);
  }

  /** Checks whether the page has topics and consumers. */
  static boolean hasKafka(RunContext context) {
    return context.selectedComponents().contains(Broker.NAME)
        && !context.runInputs().inventory().with(Broker.NAME).isEmpty();
  }

  private static boolean runs(Broker broker) {
    return broker.process().isListening();
  }

  private void record(QueryResult<KafkaUsage> answer) {
    history =
        answer.isAnswered()
            ? history.with(masker.mask(KafkaUsage.class, answer.answer()), Instant.now())
            : history.failed(masker.output(answer.why()));
  }

  private RunContext newLook(List<Event.Failed> failures) {
    return connections.newReading(
        run,
        event -> {
          if (event instanceof Event.Failed failed) {
            failures.add(failed);
          }
        });
  }

  @Override
  public void close() {
    connections.close();
  }
}
