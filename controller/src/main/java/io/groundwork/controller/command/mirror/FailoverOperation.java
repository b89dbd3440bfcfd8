package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.mirrors.ListedMirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.Mirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorReadiness;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Fails over to the cluster that receives a mirror. The mirror's record in that cluster says how
 * far an earlier run has come: not begun, begun, or complete.
 */
public record FailoverOperation(String name, Kind kind, boolean dryRun, UserConsent consent)
    implements Operation {
  /** A change that has only findings of its own. */
  private record Intent(ClusterPlan plan, List<Finding> ownFindings) implements IntendedChange {}

  @Override
  public void run(RunContext context) {
    Inventory inventory = context.runInputs().inventory();

    MirrorRun run = MirrorRun.connect(context, name, dryRun);
    ChangeReview review = new ChangeReview(context, ChangingCommand.FAILOVER);
    review.identify(run.hosts());
    Workers workers = run.workers();
    Mirror mirror =
        new Mirror(
            ListedMirror.named(inventory, name)
                .orElseThrow(
                    () -> MirrorRun.unknown(inventory, name, "the inventory has no such mirror")),
            workers);
    try {
      MirrorRecord stored =
          mirror
              .stored(context.sessionPool())
              .orElseThrow(
                  () -> run.refuse("it is not installed", "Run 'groundwork install' first."));
      Failover earlier = stored.failover();
      if (earlier != null && earlier.isComplete()) {
        run.note(
            "nothing to do: the mirror "
                + name
                + " has failed over at "
                + Mirror.time(earlier.millis()));
      } else {
        failOver(run, review, mirror, stored);
      }
    } catch (IOException e) {
      throw run.unanswered(e);
    }
    if (!dryRun) {
      for (String text :
          Objects.requireNonNull(context.runInputs().components().get(Broker.NAME))
              .endpoints(run.hosts())) {
        context.report(new Event.Endpoint(Broker.NAME, text));
      }
      passwordPort(inventory)
          .ifPresent(text -> context.report(new Event.Endpoint(Broker.NAME, text)));
    }
    run.markComplete();
  }

  private static Optional<String> passwordPort(Inventory inventory) {
    String servers =
        inventory.with(Broker.NAME).stream()
            .filter(host -> SecuritySettings.wanted(inventory).isPreferred())
            .map(
                host ->
                    IpAddresses.endpoint(
                        host.address(),
                        host.settings(SecuritySettings.NAME, SecuritySettings.class).scramPort()))
            .collect(Collectors.joining(","));
    return servers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Kafka  SASL_SSL://"
                + servers
                + " (with a password; 'groundwork client' writes each user's files for this cluster)");
  }

  private void failOver(MirrorRun run, ChangeReview review, Mirror mirror, MirrorRecord stored)
      throws IOException {
    Failover earlier = stored.failover();
    Kind effective = earlier == null || kind == Kind.GONE ? kind : earlier.kind();
    List<Finding> findings = findings(run, mirror, stored, effective);
    review.require(
        run.hosts(),
        hosts ->
            new Intent(
                ClusterPlan.join(hosts, List.of()),
                findings.stream().filter(each -> each.level() != Level.PASS).toList()));
    findings.stream()
        .filter(each -> each.level() == Level.PASS)
        .forEach(each -> run.note(each.check() + ": " + each.seen()));
    if (earlier != null) {
      run.note(
          "the fail-over of "
              + Mirror.time(earlier.millis())
              + " is not complete; this run continues it");
    }
    FailoverSequence sequence = new FailoverSequence(run, mirror, stored, effective);
    if (dryRun) {
      sequence.rehearse();
    } else {
      sequence.run(question -> review.confirm(consent, question));
    }
    run.report("Fail-over", dryRun, "copying", "failed over");
  }

  private List<Finding> findings(MirrorRun run, Mirror mirror, MirrorRecord stored, Kind effective)
      throws IOException {
    MirrorReadiness readiness = new MirrorReadiness(mirror, run.context().sessionPool());
    List<Finding> edited = readiness.ofChangedNames(stored);
    if (!edited.isEmpty()) {
      return edited;
    }
    Failover earlier = stored.failover();
    if (effective == Kind.PLANNED) {
      return readiness.beforeFailover(stored);
    }
    // A source that returns cannot take a fail-over back that has begun without it.
    return earlier != null && earlier.kind() == Kind.GONE
        ? List.of()
        : readiness.beforeFailoverWithoutSource();
  }
}
