package io.groundwork.controller.command.status;

import io.groundwork.controller.command.status.StoppableHosts.StopVerdict;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.DataDiskUsage;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.console.ClusterPicture;
import io.groundwork.controller.report.console.MachineCard;
import io.groundwork.controller.report.console.MachineCard.DiskBar;
import io.groundwork.controller.report.console.MachineCard.Presence;
import io.groundwork.controller.report.console.MachineCard.ProcessRow;
import io.groundwork.controller.report.console.MachineCard.StopAnswer;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.inventory.Host;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The machines with their processes at one look, and the last checks that were made with the same
 * processes running.
 *
 * @param cards without what the checks say
 * @param failures why hosts could not be read
 * @param results null while the checks for these processes are running
 * @param disks as last measured, whichever processes ran
 */
public record MachineReading(
    Instant at,
    List<StatusLine> lines,
    List<MachineCard> cards,
    List<Event.Failed> failures,
    @Nullable CheckResults results,
    List<DataDiskUsage.Usage> disks) {

  public static MachineReading of(
      RunContext context,
      PlanContext planContext,
      StatusReader reader,
      RunLogs runLogs,
      List<Event.Failed> failures) {
    List<MachineCard> cards =
        planContext.inventory().hosts().values().stream()
            .map(host -> card(context, planContext, reader.services(), host))
            .toList();
    return new MachineReading(
        Instant.now(), reader.memberLines(runLogs), cards, List.copyOf(failures), null, List.of());
  }

  /** Describes a look that has ended with these failures before it knew the machines. */
  public static MachineReading refused(List<Event.Failed> failures) {
    return new MachineReading(
        Instant.now(), List.of(), List.of(), List.copyOf(failures), null, List.of());
  }

  private static MachineCard card(
      RunContext context, PlanContext planContext, ServiceStates services, Host host) {
    boolean isReached = !planContext.isUnreachable(host);
    List<ProcessRow> processes = new ArrayList<>();
    List<String> otherRoles = new ArrayList<>();
    for (String role : host.roles()) {
      Component component = context.runInputs().components().get(role);
      boolean isMember =
          services.hasService(role, host.name())
              || (!isReached && component instanceof ClusteredComponent);
      if (!isMember || !context.selectedComponents().contains(role)) {
        otherRoles.add(role);
        continue;
      }
      Integer id =
          component instanceof ClusteredComponent clustered
              ? clustered.memberId(planContext, host)
              : null;
      Presence presence =
          !isReached
              ? Presence.UNKNOWN
              : services.isServing(role, host.name()) ? Presence.RUNNING : Presence.AWAY;
      processes.add(new ProcessRow(role, id, services.version(role, host.name()), presence));
    }
    String rack = host.has(Broker.NAME) ? Broker.settings(host).rackOrProperty() : null;
    return new MachineCard(
        host.name(), host.address(), rack, isReached, processes, otherRoles, List.of());
  }

  /** Checks whether the same machines were reached, and the same processes run there. */
  public boolean hasSameMembers(MachineReading other) {
    return cards.equals(other.cards);
  }

  /** Keeps the disks of the former reading, and its checks if they still count. */
  public MachineReading after(@Nullable MachineReading former) {
    if (former == null) {
      return this;
    }
    CheckResults valid = hasSameMembers(former) ? former.results : null;
    return new MachineReading(at, lines, cards, failures, valid, former.disks);
  }

  public MachineReading with(CheckResults others) {
    return new MachineReading(at, lines, cards, failures, others, others.answers().disks());
  }

  public ClusterPicture picture() {
    List<StatusLine> all = results == null ? lines : results.answers().after(lines);
    List<MachineCard> machines =
        cards.stream().map(card -> card.with(processes(card), bars(card))).toList();
    return new ClusterPicture(at, results == null ? null : results.at(), all, machines, failures);
  }

  private List<ProcessRow> processes(MachineCard card) {
    if (results == null) {
      return card.processes();
    }
    List<ProcessRow> processes = new ArrayList<>();
    for (ProcessRow seen : card.processes()) {
      boolean isOut =
          results.answers().lines().stream()
              .filter(line ->
                  card.name().equals(line.host()) && line.component().equals(seen.component()))
              .anyMatch(line -> line.kind().isOutage());
      ProcessRow process =
          isOut ? new ProcessRow(seen.component(), seen.id(), seen.version(), Presence.AWAY) : seen;
      boolean isLeader =
          card.name().equals(results.leaders().get(process.component()))
              && process.presence() != Presence.AWAY;
      processes.add(process.checked(isLeader, stop(card, process, results.answers().stops())));
    }
    return processes;
  }

  private List<DiskBar> bars(MachineCard card) {
    Map<String, DiskBar> bars = new LinkedHashMap<>();
    for (DataDiskUsage.Usage usage : disks) {
      if (card.isReached() && usage.host().equals(card.name()) && usage.disk() != null) {
        var disk = Objects.requireNonNull(usage.disk());
        bars.merge(
            disk.mountPoint(),
            new DiskBar(List.of(disk.directory()), usage.percent(), disk.free(), usage.level()),
            DiskBar::sharedWith);
      }
    }
    return List.copyOf(bars.values());
  }

  private static @Nullable StopAnswer stop(
      MachineCard card, ProcessRow process, List<StopVerdict> stops) {
    return stops.stream()
        .filter(each -> each.host().equals(card.name()))
        .filter(each -> each.component().equals(process.component()))
        .map(each -> new StopAnswer(each.obstacle()))
        .findFirst()
        .orElse(null);
  }
}
