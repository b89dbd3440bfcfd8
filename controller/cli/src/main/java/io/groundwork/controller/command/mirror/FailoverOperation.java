package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.mirrors.FailoverPhases;
import io.groundwork.controller.component.kafkaconnect.mirrors.FailoverReport;
import io.groundwork.controller.component.kafkaconnect.mirrors.InstalledMirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.ListedMirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.Mirror;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorDifferences;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorReadiness;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
    MirrorRun run = MirrorRun.connect(context, name, dryRun);
    Inventory inventory = context.runInputs().inventory();
    ChangeReview review = new ChangeReview(context, ChangingCommand.FAILOVER);
    review.identify(run.hosts());
    Workers workers = run.workers();
    Mirror mirror =
        new Mirror(ListedMirror.named(inventory, name).orElseThrow(() -> unlisted(run)), workers);
    try {
      InstalledMirror installed =
          InstalledMirror.read(workers, name, context.sessionPool())
              .orElseThrow(
                  () -> run.refuse("it is not installed", "Run 'groundwork install' first."));
      Failover earlier = installed.stored().failover();
      if (earlier != null && earlier.isComplete()) {
        repeat(run, review, mirror, installed, earlier);
      } else if (!installed.isRecorded() && installed.isRetired()) {
        throw run.refuse(
            "a fail-over or a removal has stopped it for good, and its record is deleted; the groups may have read on here, so they keep their offsets",
            "Run 'groundwork remove --mirror " + name + "'.");
      } else {
        failOver(run, review, mirror, installed);
      }
    } catch (IOException e) {
      throw run.unanswered(e);
    }
    if (!dryRun) {
      for (String text :
          Brokers.of(run.hosts()).map(Brokers::describeEndpoints).orElse(List.of())) {
        context.report(new Event.Endpoint(Broker.NAME, text));
      }
      passwordPort(inventory)
          .ifPresent(text -> context.report(new Event.Endpoint(Broker.NAME, text)));
    }
    run.markComplete();
  }

  private InvalidInputException unlisted(MirrorRun run) {
    String why = "the inventory has no such mirror";
    try {
      InstalledMirror installed =
          InstalledMirror.read(run.workers(), name, run.context().sessionPool()).orElse(null);
      if (installed != null) {
        return new InvalidInputException(
            "mirror " + name,
            why + ", but the cluster has",
            "In kafka-connect.mirrors, restore "
                + installed.lines()
                + ". If the source uses TLS, restore from with its inventory and user.");
      }
    } catch (IOException e) {
      why += ", and the cluster cannot be asked for it: " + e.getMessage();
    }
    return MirrorRun.unknown(run.hosts().inventory(), name, why);
  }

  /** Leaves the groups alone, names the losses again, and stores further late messages. */
  private void repeat(
      MirrorRun run,
      ChangeReview review,
      Mirror mirror,
      InstalledMirror installed,
      Failover earlier) {
    FailoverReport report = new FailoverReport(name, earlier);
    run.note("nothing to do: the mirror " + name + " has " + report.summary());
    try {
      report = report.recounted(mirror, installed, run.context().sessionPool());
    } catch (IOException e) {
      run.note("the former source was not asked for later messages: " + e.getMessage());
    }
    report.losses().forEach(run.context()::report);
    if (!dryRun && !report.failover().equals(earlier)) {
      review
          .require(run.hosts(), hosts -> new Intent(ClusterPlan.join(hosts, List.of()), List.of()))
          .confirm(consent);
      run.apply(new FailoverPhases(mirror, installed.stored()).complete(report.failover()));
    }
  }

  private static Optional<String> passwordPort(Inventory inventory) {
    String servers =
        inventory.with(Broker.NAME).stream()
            .filter(host -> SecuritySettings.wanted(inventory).isPreferred())
            .map(host ->
                IpAddresses.endpoint(
                    host.address(),
                    host.settings(SecuritySettings.NAME, SecuritySettings.class).scramPort()))
            .collect(Collectors.joining(","));
    return servers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Kafka  SASL_SSL://"
                + servers
                + " (SASL/SCRAM; 'groundwork client' writes each user's files for this cluster)");
  }

  private void failOver(
      MirrorRun run, ChangeReview review, Mirror listed, InstalledMirror installed)
      throws IOException {
    MirrorRecord stored = installed.stored();
    Failover earlier = stored.failover();
    Kind effective = earlier == null || kind == Kind.GONE ? kind : earlier.kind();
    List<Finding> findings =
        new ArrayList<>(
            new MirrorDifferences(listed, installed, effective)
                .findings(run.context().sessionPool()));
    Mirror mirror = listed.as(installed, listed.selection().exclude());
    if (findings.stream().noneMatch(RunContext::isError)) {
      findings.addAll(readiness(run, mirror, stored, effective));
    }
    ReviewedChange<Intent> reviewed =
        review.require(
            run.hosts(),
            hosts ->
                new Intent(
                    ClusterPlan.join(hosts, List.of()),
                    findings.stream().filter(each -> each.level() != Level.PASS).toList()));
    findings.stream()
        .filter(each -> each.level() == Level.PASS)
        .forEach(each -> run.note(each.id() + ": " + each.seen()));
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
      sequence.run(question -> reviewed.confirm(consent, question));
    }
    run.report("Fail-over", dryRun, "copying", "failed over");
  }

  private List<Finding> readiness(MirrorRun run, Mirror mirror, MirrorRecord stored, Kind effective)
      throws IOException {
    MirrorReadiness readiness = new MirrorReadiness(mirror, run.context().sessionPool());
    List<Finding> hidden = readiness.hiddenCopies();
    if (!hidden.isEmpty()) {
      return hidden;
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
