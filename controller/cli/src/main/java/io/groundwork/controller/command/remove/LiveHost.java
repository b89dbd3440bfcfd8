package io.groundwork.controller.command.remove;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.controller.ControllerRemoval;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.controller.component.zookeeper.DeadMemberRemoval;
import io.groundwork.controller.component.zookeeper.MemberRemoval;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.UnreadableParts;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A host that leaves its clusters, or one of them, while it serves. */
final class LiveHost implements LeavingHost {

  private final RunContext context;
  private final HostRemoval hostRemoval;
  private final PlanContext planContext;
  private final RemainingHostSteps others;
  private final @Nullable DataDeletionConsent deletion;
  private @Nullable MemberRemoval memberRemoval;

  /** Takes the place of the former if its ZooKeeper member cannot start. */
  private @Nullable DeadMemberRemoval damagedMember;

  /**
   * @param planContext the plan context of all hosts
   * @param deletion null to keep the data
   */
  LiveHost(
      RunContext context,
      HostRemoval hostRemoval,
      PlanContext planContext,
      @Nullable DataDeletionConsent deletion) {
    this(context, hostRemoval, planContext, hostRemoval.remaining(planContext), deletion);
  }

  private LiveHost(
      RunContext context,
      HostRemoval hostRemoval,
      PlanContext all,
      PlanContext rest,
      @Nullable DataDeletionConsent deletion) {
    this.context = context;
    this.hostRemoval = hostRemoval;
    Map<String, Facts> facts = new LinkedHashMap<>(all.facts());
    facts
        .keySet()
        .removeIf(name -> !name.equals(hostRemoval.name()) && !rest.facts().containsKey(name));
    PlanContext both = new PlanContext(all.inventory(), facts, all.archives(), rest.unreachable());
    // Its own members are never left out, because they are uninstalled.
    this.planContext = rest.isRepair() ? both.forRepair(rest.leftDown()) : both;
    this.others = new RemainingHostSteps(hostRemoval.others(context), rest, hostRemoval.name());
    this.deletion = deletion;
  }

  @Override
  public LeavingHost among(PlanContext rest) {
    LiveHost same = new LiveHost(context, hostRemoval, planContext, rest, deletion);
    same.memberRemoval = memberRemoval;
    same.damagedMember = damagedMember;
    return same;
  }

  @Override
  public Host host() {
    return hostRemoval.host();
  }

  @Override
  public PlanContext reached() {
    return planContext;
  }

  @Override
  public RemainingHostSteps remaining() {
    return others;
  }

  /** The host's ids identify it to the other members, and identify its files. */
  @Override
  public List<MemberExit> requireDispensable() {
    if (hostRemoval.loses(HostRemoval.KAFKA)) {
      var _ = RemoveOperation.createReassignmentGates(planContext);
    }
    if (hostRemoval.loses(HostRemoval.ZOOKEEPER)) {
      if (!MemberRemoval.isKnown(planContext)) {
        throw RemoveOperation.unknown("ZooKeeper members");
      }
      memberRemoval = MemberRemoval.of(planContext, hostRemoval.name());
      if (new MemberReader(context, planContext)
          .isDamaged(hostRemoval.name(), HostRemoval.ZOOKEEPER)) {
        damagedMember =
            DeadMemberRemoval.of(others.planContext(), withId(HostRemoval.ZOOKEEPER)).orElseThrow();
        hostRemoval.requireDispensable(
            context,
            damagedMember.refusal(),
            "Repair its ZooKeeper member first: groundwork start says how.");
      }
    }
    hostRemoval.requireDispensable(
        context, memberRemoval == null ? null : memberRemoval.refusal(), MemberExit.ADD_ANOTHER);
    List<MemberExit> exits =
        hostRemoval.memberExits(context, planContext, others.planContext(), MemberExit.ADD_ANOTHER);
    if (deletion != null) {
      if (!planContext.facts(host()).unreadable().isEmpty()) {
        throw context.refuse(
            hostRemoval.name(),
            "its data cannot be deleted",
            "a path cannot be read",
            "Repair the disk, or run the command without --delete-data.");
      }
      cleanup().requireSeparateDirectories();
    }
    return exits;
  }

  /** Returns the host with an id that may be only on its disk. */
  private Host withId(String component) {
    return context.runInputs().components().get(component) instanceof ClusteredComponent member
        ? MemberIds.withId(
            host(), component, Objects.requireNonNull(member.memberId(planContext, host())))
        : host();
  }

  /** The partitions of a broker that is down or damaged are copied from the other replicas. */
  @Override
  public PartitionMoveSteps moveSteps() {
    if (!hostRemoval.runs(planContext, PartitionMoveSteps.UNIT)) {
      return PartitionMoveSteps.without(others.planContext(), withId(HostRemoval.KAFKA))
          .orElseThrow(() -> RemoveOperation.unknown("brokers"));
    }
    if (!new UnreadableParts(context, planContext)
        .on(hostRemoval.name())
        .contains(HostRemoval.KAFKA)) {
      return RemoveOperation.createReassignmentGates(planContext);
    }
    Set<ClusterMember> away = new HashSet<>(planContext.leftDown());
    away.add(new ClusterMember(hostRemoval.name(), HostRemoval.KAFKA));
    return RemoveOperation.createReassignmentGates(planContext.forRepair(away));
  }

  @Override
  public IntendedChange.Removal removal() {
    return new IntendedChange.Removal(
        planContext, Set.of(hostRemoval.name()), hostRemoval.componentsToRemove().components());
  }

  @Override
  public void announce(boolean dryRun) {
    if (dryRun) {
      cleanup().report(deletion != null);
    } else {
      cleanup().announce(deletion != null);
    }
  }

  @Override
  public String question() {
    if (deletion != null) {
      deletion.request(context, hostRemoval.name(), cleanup().places());
    }
    return hostRemoval.role() == null
        ? "Remove " + hostRemoval.name() + " from its clusters?"
        : "Remove the role " + hostRemoval.role() + " from " + hostRemoval.name() + "?";
  }

  /** All members of the ensemble must be healthy, also this one while the others still list it. */
  @Override
  public void begin() {
    if (damagedMember != null) {
      new GateRunner(context)
          .withShortTimeouts()
          .requireOpen(List.of(Objects.requireNonNull(memberRemoval).othersLead()));
    } else if (memberRemoval != null && memberRemoval.isListed()) {
      if (!hostRemoval.runs(planContext, MemberRemoval.UNIT)) {
        apply(memberRemoval.start());
      }
      new GateRunner(context).withShortTimeouts().requireOpen(memberRemoval.allServingGates());
    }
  }

  /** A topic that was created during the moves may have placed a partition on the broker. */
  @Override
  public void leaveBrokers() {
    others.requireNoPartitionsOnLeavingHost(
        "its partitions were being moved; its broker is still running",
        "Run this command again to move them, too.");
    stop(HostRemoval.KAFKA, PartitionMoveSteps.UNIT);
    requireStillDrained();
    new GateRunner(context)
        .run(
            RemoveOperation.createReassignmentGates(others.planContext())
                .forgetSteps(withId(HostRemoval.KAFKA)));
  }

  /** So may one that was created between the last check and the stop. */
  private void requireStillDrained() {
    others.requireNoPartitionsOnLeavingHost(
        "the host was being removed; its broker has stopped",
        "Run install, which starts the broker, then run this command again.");
  }

  /** Removes the host from the member list of the others, then stops its ZooKeeper. */
  @Override
  public void leaveEnsemble() {
    MemberRemoval member = memberRemoval;
    if (member == null) {
      return;
    }
    if (member.isListed()) {
      if (damagedMember == null
          && member.leads().check(context.sessionPool()) instanceof Verdict.Pass) {
        // Moving partitions can take hours, so the health of the other members is checked again
        // before their leader stops.
        new GateRunner(context).requireOpen(member.allServingGates());
        stop(HostRemoval.ZOOKEEPER, MemberRemoval.UNIT);
        new GateRunner(context).requireOpen(List.of(member.othersLead()));
        apply(member.start());
        new GateRunner(context).requireOpen(member.allServingGates());
      }
      others.removeFromEnsemble();
    }
    stop(HostRemoval.ZOOKEEPER, MemberRemoval.UNIT);
  }

  @Override
  public void leave(MemberExit memberExit) {
    if (memberExit.component().equals(HostRemoval.CONTROLLER)) {
      apply(ControllerRemoval.beforeLeaving(host(), planContext.facts(host())));
    }
    others.remove(memberExit);
    if (!memberExit.unit().isEmpty()) {
      stop(memberExit.component(), memberExit.unit());
    }
    others.forget(memberExit);
    if (!memberExit.cleanup().isEmpty()) {
      Map<String, List<Resource>> work = Map.of(hostRemoval.name(), memberExit.cleanup());
      apply(List.of(new Phase(memberExit.component(), "Leave", work)));
    }
  }

  @Override
  public void finish(List<MemberExit> memberExits) {
    HostCleanup cleanup = cleanup();
    cleanup.run(false);
    if (deletion != null) {
      requireLeft();
      cleanup.run(true);
    }
    context.hostOutcomes().markComplete(hostRemoval.name());
    report(cleanup);
  }

  /** Checks that the clusters no longer know the host, immediately before its data are deleted. */
  private void requireLeft() {
    List<Gate> gates = new ArrayList<>();
    if (hostRemoval.loses(HostRemoval.KAFKA)) {
      requireStillDrained();
      if (context.runInputs().components().get(HostRemoval.KAFKA)
          instanceof ClusteredComponent kafka) {
        gates.addAll(kafka.stoppedGates(planContext, Set.of(hostRemoval.name())));
      }
    }
    if (memberRemoval != null) {
      gates.add(memberRemoval.othersLead());
      gates.add(memberRemoval.removedGate());
    }
    new GateRunner(context).requireOpen(gates);
  }

  private void report(HostCleanup hostCleanup) {
    String places = String.join(", ", hostCleanup.places());
    if (!places.isEmpty()) {
      others.note(
          deletion == null
              ? "data and logs are still in " + places + "; the users that own them were kept, too"
              : "data and logs were deleted: " + places);
    }
    if (hostRemoval.role() != null && hostRemoval.componentsToRemove().stays()) {
      others.note(
          "now delete the role %s of %s in the inventory, with its block: otherwise the next install adds it again"
              .formatted(hostRemoval.role(), hostRemoval.name()));
      return;
    }
    others.note(
        hostRemoval.componentsToRemove().stays()
            ? "now delete the roles "
                + String.join(", ", hostRemoval.left())
                + " of "
                + hostRemoval.name()
                + " in the inventory: otherwise the next install adds them again; without them,"
                + " it changes nothing"
            : "now delete "
                + hostRemoval.name()
                + " from the inventory: otherwise the next install adds the host again; without"
                + " the host, it changes nothing");
  }

  private HostCleanup cleanup() {
    return new HostCleanup(context, hostRemoval, planContext);
  }

  /** Stops a unit of the host and disables it, so that it does not start at boot. */
  private void stop(String component, String unit) {
    Map<String, List<Resource>> work =
        Map.of(hostRemoval.name(), Service.disabling(unit, planContext.facts(host()).hung(unit)));
    apply(List.of(new Phase(component, "Stop", work)));
  }

  private void apply(List<Phase> phases) {
    new StageRunner(context).applyIfDrifted(planContext, phases);
  }
}
