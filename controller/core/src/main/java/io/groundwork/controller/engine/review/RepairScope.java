package io.groundwork.controller.engine.review;

import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.members.ComponentMembers;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.members.MemberReading;
import io.groundwork.controller.engine.members.NextCommand;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a change can do without, if it {@link IntendedChange#isRepair is a repair}.
 *
 * <p>A stopped member stays down if it is damaged, or if the command does not act on it. So does
 * whatever uses a path that cannot be read. The rest of a quorum must be a majority. Errors about
 * disks that the repair does not use are set aside. They are reported once it is known whether they
 * stop the run.
 */
final class RepairScope {
  private final ChangingCommand command;
  private final Target target;
  private final boolean hasUnreadablePaths;
  private final Set<ClusterMember> leftDown = new HashSet<>();

  /** The errors about the disks of all members, and of those that the run starts. */
  private final Set<Finding> ofMembers = new HashSet<>();

  private final Set<Finding> needed = new HashSet<>();
  private final Set<Finding> setAside = new LinkedHashSet<>();

  /** Why members stay down: errors, with the level that they have in a repair. */
  private final Map<Finding, Level> causes = new LinkedHashMap<>();

  RepairScope(
      MemberReader reader, ChangingCommand command, Target target, DataDecisions decisions) {
    this.command = command;
    this.target = target;
    leftDown.addAll(reader.unreadable());
    hasUnreadablePaths = !leftDown.isEmpty();
    for (ComponentMembers members : reader.all()) {
      List<MemberReading> stopped = members.down();
      List<Finding> diskErrors = reader.diskErrors(members.component());
      ofMembers.addAll(diskErrors);
      List<MemberReading> down =
          stopped.stream().filter(each -> staysDown(each, decisions)).toList();
      Set<String> away = new HashSet<>();
      down.forEach(each -> away.add(each.host()));
      boolean isSpare = members.canSpare(away);
      if (command.removesHost() && !members.component().isQuorum()) {
        // One that still runs on a bad disk must not get the work of the member that leaves. It
        // keeps its vote.
        diskErrors.forEach(each -> away.add(Objects.requireNonNull(each.host())));
      }
      if (isSpare && members.hasMemberBesides(away)) {
        away.forEach(host -> leftDown.add(new ClusterMember(host, members.name())));
        down.forEach(each -> explain(each, each.damage(decisions::names)));
      }
      stopped.stream()
          .filter(each -> isTarget(each.member()) && !leftDown.contains(each.member()))
          .forEach(each -> needed.addAll(each.diskErrors()));
    }
  }

  private boolean staysDown(MemberReading stopped, DataDecisions decisions) {
    if (!isTarget(stopped.member())) {
      return true;
    }
    return command != ChangingCommand.REBUILD
        && command != ChangingCommand.RECOVER
        && (stopped.hasRun()
            ? !stopped.damage(decisions::names).isEmpty()
            : !command.appliesInventory());
  }

  private boolean isTarget(ClusterMember member) {
    return target.hosts().contains(member.host())
        && target.components().contains(member.component());
  }

  private void explain(MemberReading stopped, List<Finding> damage) {
    for (Finding each : damage.isEmpty() ? List.of(NextCommand.memberDown(stopped)) : damage) {
      causes.put(each, isTarget(stopped.member()) ? Level.ERROR : Level.WARNING);
    }
  }

  Set<ClusterMember> leftDown() {
    return leftDown;
  }

  /** Checks whether a repair and a planned change would be reviewed alike. */
  boolean isEmpty() {
    return leftDown.isEmpty() && setAside.isEmpty();
  }

  /** Checks whether all damage is missing data of members that the command was meant to start. */
  boolean lacksOnlyData() {
    return !hasUnreadablePaths
        && remainingDamage().stream()
            .allMatch(
                each -> RunContext.isError(each) && each.check().equals(DiskChecklist.DATA_GONE));
  }

  /** Takes a finding that does not concern the repair, and returns whether it was one. */
  boolean setsAside(Event event) {
    if (!(event instanceof Finding finding) || finding.host() == null || needed.contains(finding)) {
      return false;
    }
    boolean isUnused =
        causes.containsKey(finding.withLevel(Level.ERROR))
            || (MemberReader.isDiskError(finding) && !isUsed(finding));
    if (isUnused) {
      setAside.add(finding);
    }
    return isUnused;
  }

  /** A member that runs on a full disk, or stays down without its disk, is not started. */
  private boolean isUsed(Finding diskError) {
    String host = diskError.host();
    return target.hosts().contains(host)
        && (command == ChangingCommand.REBUILD
            || (!ofMembers.contains(diskError)
                && leftDown.stream().noneMatch(each -> each.host().equals(host))));
  }

  /** Returns what was set aside, for a change that is no repair. */
  List<Finding> refusals() {
    return List.copyOf(setAside);
  }

  /** Returns the damage that a repair leaves. It is an error where the command was meant to act. */
  List<Finding> remainingDamage() {
    Map<Finding, Level> all = new LinkedHashMap<>(causes);
    setAside.forEach(each ->
        all.putIfAbsent(
            each.withLevel(Level.ERROR),
            target.hosts().contains(each.host()) ? Level.ERROR : Level.WARNING));
    return all.entrySet().stream().map(each -> each.getKey().withLevel(each.getValue())).toList();
  }
}
