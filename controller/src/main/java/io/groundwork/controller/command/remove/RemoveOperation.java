package io.groundwork.controller.command.remove;

import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.controller.command.rebalance.PartitionRebalance;
import io.groundwork.controller.command.security.HostKeyRetirement;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.zookeeper.MemberRemoval;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.MigrationSteps;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.Preflight.Access;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Removes a host from its clusters. The host is still in the inventory; the other hosts are brought
 * to the state of the inventory without it.
 *
 * <p>The order keeps the remaining cluster complete after each step, and a repeated run continues
 * from there:
 *
 * <ol>
 *   <li>Moves the host's partitions to the other brokers, then stops its broker.
 *   <li>Removes it from the member list of the other ZooKeeper members, one by one, while it still
 *       follows (see {@link MemberRemoval}), then stops its member.
 *   <li>Removes it from all other clusters: from Kafka's controllers, or from Kubernetes.
 *   <li>Removes all other references from the other hosts (host names, connect strings, firewalls),
 *       restarting brokers one by one.
 *   <li>Reverts what its membership installed on the host (see {@link HostCleanup}).
 *   <li>Locks its key out, if connections are encrypted (see {@link HostKeyRetirement}).
 * </ol>
 *
 * <p>All reasons to refuse are checked before the first change. Data stays by default. If it is to
 * be deleted, that happens last, after another check that the clusters no longer know the host.
 */
public final class RemoveOperation implements Operation {
  private static final String ANOTHER =
      "First add another host with the same role and run install, then remove this one.";

  private final RemoveOptions removeOptions;

  /**
   * The options of a removal.
   *
   * @param host the name of the host in the inventory
   * @param bytesPerSecond the rate at which each broker may send and receive replicas
   * @param dryRun whether to show the plan only
   * @param dataDeletionConsent confirms the deletion of the host's data; null to keep the data
   * @param consent is requested after the plan has been shown
   */
  public record RemoveOptions(
      String host,
      long bytesPerSecond,
      boolean dryRun,
      @Nullable DataDeletionConsent dataDeletionConsent,
      UserConsent consent) {}

  public RemoveOperation(RemoveOptions removeOptions) {
    this.removeOptions = removeOptions;
  }

  @Override
  public void run(RunContext context) {
    if (removeOptions.dataDeletionConsent() != null) {
      removeOptions.dataDeletionConsent().requireHostName(removeOptions.host());
    }
    HostRemoval hostRemoval = HostRemoval.of(context.runInputs(), removeOptions.host());
    refuseLimits(context);
    Access access = removeOptions.dryRun() ? Access.VERIFY : Access.CHANGE;
    PlanContext planContext = new Preflight(context).preparePlanContext(access);
    if (!planContext.facts().keySet().equals(context.runInputs().inventory().hosts().keySet())) {
      throw new RunAbortedException("some hosts cannot be reached");
    }
    RunContext others = hostRemoval.others(context);
    PlanContext rest = hostRemoval.remaining(planContext);
    if (!new Preflight(others).checkFacts(rest)) {
      throw new RunAbortedException("preflight checks failed");
    }
    requireKnownIds(planContext, hostRemoval);
    new MigrationSteps(others, rest).requireNone();
    MemberRemoval memberRemoval =
        hostRemoval.host().has(HostRemoval.ZOOKEEPER)
            ? MemberRemoval.of(planContext, removeOptions.host())
            : null;
    hostRemoval.requireDispensable(
        context, memberRemoval == null ? null : memberRemoval.refusal(), ANOTHER);
    List<MemberExit> memberExits = hostRemoval.memberExits(context, planContext, rest, ANOTHER);
    HostCleanup hostCleanup = new HostCleanup(context, hostRemoval, planContext);
    if (removeOptions.dataDeletionConsent() != null) {
      hostCleanup.requireSeparateDirectories();
    }
    RemainingHostSteps remainingHosts = new RemainingHostSteps(others, rest, removeOptions.host());
    LeavingHostSteps leaveClusters =
        new LeavingHostSteps(context, planContext, remainingHosts, hostRemoval.host());
    if (memberRemoval != null && memberRemoval.isListed() && !removeOptions.dryRun()) {
      leaveClusters.requireAllServing(
          memberRemoval, hostRemoval.runs(planContext, MemberRemoval.UNIT));
    }
    remainingHosts.requireChangesAccepted();
    PartitionRebalance partitionRebalance = drain(context, planContext, rest, hostRemoval);
    HostKeyRetirement keys =
        HostKeyRetirement.ofRemoved(others, planContext, rest, hostRemoval.host());
    if (removeOptions.dryRun()) {
      hostCleanup.report(removeOptions.dataDeletionConsent() != null);
      return;
    }
    requestConsent(context, hostCleanup);
    keys.record();
    if (partitionRebalance != null) {
      partitionRebalance.run();
      leaveClusters.requireDrained();
      leaveClusters.stop(HostRemoval.KAFKA, PartitionMoveSteps.UNIT);
      leaveClusters.requireStillDrained();
      context.gateRunner().run(createReassignmentGates(rest).forgetSteps(hostRemoval.host()));
    }
    if (memberRemoval != null) {
      leaveClusters.leaveEnsemble(memberRemoval);
    }
    memberExits.forEach(leaveClusters::leave);
    remainingHosts.finish();
    hostCleanup.run(false);
    if (removeOptions.dataDeletionConsent() != null) {
      leaveClusters.requireLeft(hostRemoval, memberRemoval);
      hostCleanup.run(true);
    }
    context.hostOutcomes().markComplete(removeOptions.host());
    report(context, hostRemoval, hostCleanup);
    keys.lockOut();
  }

  /** Asks for consent. Nothing has been changed on the host before this. */
  private void requestConsent(RunContext context, HostCleanup hostCleanup) {
    hostCleanup.announce(removeOptions.dataDeletionConsent() != null);
    if (removeOptions.dataDeletionConsent() != null) {
      removeOptions
          .dataDeletionConsent()
          .request(context, removeOptions.host(), hostCleanup.places());
    }
    UserConsent.ask(
        context, removeOptions.consent(), "Remove " + removeOptions.host() + " from its clusters?");
  }

  /** Refuses --limit and --only, because all other members have to change. */
  static void refuseLimits(RunContext context) {
    boolean all =
        context
                .scope()
                .changeableHosts()
                .containsAll(context.runInputs().inventory().hosts().keySet())
            && context
                .scope()
                .selectedComponents()
                .containsAll(context.runInputs().components().keySet());
    if (!all) {
      throw new InvalidInputException(
          "--limit and --only",
          "not supported here, because every member of the host's clusters must change",
          "Run the command without these options.");
    }
  }

  /** Plans the moves of its partitions; returns null if the host is not a broker. */
  private @Nullable PartitionRebalance drain(
      RunContext context, PlanContext planContext, PlanContext rest, HostRemoval hostRemoval) {
    if (!hostRemoval.host().has(HostRemoval.KAFKA)) {
      return null;
    }
    PartitionMoveSteps stay = createReassignmentGates(rest);
    // If an earlier run has stopped the broker, it holds no partitions any more.
    PartitionMoveSteps reassignmentGates =
        hostRemoval.runs(planContext, PartitionMoveSteps.UNIT)
            ? createReassignmentGates(planContext)
            : stay;
    PartitionRebalance partitionRebalance =
        new PartitionRebalance(
            context, reassignmentGates, removeOptions.bytesPerSecond(), removeOptions.dryRun());
    partitionRebalance.drain(stay.hosts().keySet());
    return partitionRebalance;
  }

  static PartitionMoveSteps createReassignmentGates(PlanContext planContext) {
    return PartitionMoveSteps.of(planContext).orElseThrow(() -> unknown("brokers"));
  }

  /**
   * Requires that the ids of the host are known. They identify it to the other members, and
   * identify its files.
   */
  private static void requireKnownIds(PlanContext planContext, HostRemoval hostRemoval) {
    if (hostRemoval.host().has(HostRemoval.KAFKA)) {
      PartitionMoveSteps unused = createReassignmentGates(planContext);
    }
    if (hostRemoval.host().has(HostRemoval.ZOOKEEPER) && !MemberRemoval.isKnown(planContext)) {
      throw unknown("ZooKeeper members");
    }
  }

  static InvalidInputException unknown(String what) {
    return new InvalidInputException(
        what,
        "an id is neither in the inventory nor on the host's disk",
        "Set the id in the inventory, or run install first. A host whose data was deleted has"
            + " already left its clusters: delete it from the inventory.");
  }

  private void report(RunContext context, HostRemoval hostRemoval, HostCleanup hostCleanup) {
    String places = String.join(", ", hostCleanup.places());
    if (!places.isEmpty()) {
      note(
          context,
          removeOptions.dataDeletionConsent() == null
              ? "data and logs are still in " + places + "; the users that own them were kept, too"
              : "data and logs were deleted: " + places);
    }
    note(
        context,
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

  private void note(RunContext context, String text) {
    context.runInputs().events().add(new Event.Note(removeOptions.host(), "", text));
  }

  /** Returns a phase that stops and disables one unit on one host. */
  static Phase createStopPhase(String component, String host, String unit) {
    return new Phase(
        component,
        "Stop",
        false,
        Map.of(host, List.of(new ServiceDisabled(unit))),
        null,
        List.of());
  }
}
