package io.groundwork.controller.command.status;

import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.nfs.NfsHosts;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.HostRow;
import io.groundwork.controller.report.HostRow.State;
import io.groundwork.controller.report.HostRow.Stop;
import io.groundwork.controller.report.ResultEvent.StatusOverview;
import io.groundwork.controller.report.Runbook;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.StatusProblem;
import io.groundwork.controller.report.console.ClusterPicture;
import io.groundwork.controller.report.console.Consequences;
import io.groundwork.controller.report.console.MachineCard;
import io.groundwork.controller.report.console.MachineCard.DiskBar;
import io.groundwork.controller.report.console.MachineCard.Presence;
import io.groundwork.controller.report.console.MachineCard.ProcessRow;
import io.groundwork.controller.report.console.MachineCard.StopAnswer;
import io.groundwork.controller.report.console.ProblemRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Arranges what {@code status} has read for a terminal, with the problems that the console shows.
 *
 * @param partitions how many the broker on each host leads
 * @param inventoryFile as typed, for the next commands; null for the default
 */
record StatusOverviews(
    ClusterPicture picture, Map<String, Integer> partitions, @Nullable String inventoryFile) {
  /** The table answers these for each host as a whole. */
  private static final Set<StatusKind> STOPS =
      Set.of(StatusKind.MAY_STOP, StatusKind.MUST_NOT_STOP);

  /** While these pass, the table says the same. */
  private static final Set<StatusKind> IN_TABLE =
      Set.of(StatusKind.MEMBERS, StatusKind.FULLEST_DISK, StatusKind.LEADER);

  StatusOverview overview() {
    List<StatusLine> lines =
        picture.lines().stream().filter(line -> !STOPS.contains(line.kind())).toList();
    ClusterPicture shown = picture.withLines(lines);
    return new StatusOverview(
        ProblemRow.of(shown, Set.copyOf(MemberComponent.NAMES)).stream()
            .map(this::problem)
            .toList(),
        picture.machines().stream().map(this::row).toList(),
        lines.stream()
            .filter(line -> line.level() == Level.PASS && !IN_TABLE.contains(line.kind()))
            .toList());
  }

  private StatusProblem problem(ProblemRow row) {
    StatusLine line = row.line();
    String command =
        Format.command(Objects.requireNonNullElse(row.command(), "verify"), inventoryFile);
    Runbook runbook = Runbook.of(line);
    return new StatusProblem(
        line.nextStep().isEmpty() ? line.withNextStep(command) : line,
        row.consequences().stream()
            .map(each ->
                (each.component().equals(line.component()) ? "" : each.component() + ": ")
                    + Consequences.summary(each))
            .toList(),
        runbook == null ? "" : runbook.page());
  }

  private HostRow row(MachineCard machine) {
    List<ProcessRow> members = machine.processes();
    List<String> away = roles(members, member -> member.presence() == Presence.AWAY);
    StopAnswer answer = machine.stop();
    String obstacle = answer == null ? null : answer.obstacle();
    return new HostRow(
        machine.name(),
        Stream.concat(roles(members, member -> true).stream(), machine.otherRoles().stream())
            .toList(),
        roles(members, ProcessRow::isLeader),
        members.stream()
            .map(ProcessRow::version)
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList(),
        !machine.isReached() ? State.NOT_READ : away.isEmpty() ? state(machine) : State.MEMBER_AWAY,
        away,
        partitions.get(machine.name()),
        machine.disks().stream().map(DiskBar::percent).max(Integer::compare).orElse(null),
        obstacle != null ? Stop.NO : stopWithoutObstacle(machine),
        obstacle == null ? "" : obstacle);
  }

  private static List<String> roles(List<ProcessRow> members, Predicate<ProcessRow> which) {
    return members.stream().filter(which).map(ProcessRow::component).toList();
  }

  private State state(MachineCard machine) {
    Level worst =
        picture.lines().stream()
            .filter(line -> machine.name().equals(line.host()))
            .map(StatusLine::level)
            .max(Comparator.naturalOrder())
            .orElse(Level.PASS);
    return switch (worst) {
      case PASS -> State.OK;
      case WARNING -> State.WARNING;
      case ERROR -> State.ERROR;
    };
  }

  /** A member that --only leaves out was not checked, and its cluster may need it. */
  private static Stop stopWithoutObstacle(MachineCard machine) {
    if (!machine.isReached()
        || machine.otherRoles().stream().anyMatch(MemberComponent.NAMES::contains)) {
      return Stop.UNKNOWN;
    }
    if (machine.processes().stream().noneMatch(member -> member.presence() == Presence.RUNNING)) {
      return Stop.NO_MEMBER;
    }
    boolean servesOthers =
        machine.otherRoles().stream().anyMatch(Set.of(KubeNode.NAME, NfsHosts.NAME)::contains);
    return machine.stop() == null || servesOthers ? Stop.UNKNOWN : Stop.YES;
  }
}
