package io.groundwork.controller.command.remove;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.command.rebalance.PartitionRebalance;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.security.HostKeyRetirement;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.zookeeper.DeadMemberRemoval;
import io.groundwork.controller.component.zookeeper.ZooKeeperSettings;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.MigrationSteps;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.Preflight.Access;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.session.HostReachability;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes a host from its clusters whose machine is gone for good. The user asserts that it will
 * not come back; that it is absent now is checked from all other hosts.
 *
 * <p>Does those steps of {@link RemoveOperation} that need only the other hosts: copies its
 * replicas from theirs and distributes them, removes the host from the member list of the ensemble,
 * and removes its name everywhere. The only connections to the machine are those that check whether
 * it answers. All reasons to refuse are checked before the first change. Whether the machine has
 * come back is checked again before the member list changes; whether its broker has, before each
 * batch of moves.
 */
public final class RemoveDeadHostOperation implements Operation {
  private final RemoveOperation.RemoveOptions removeOptions;
  private final HostReachability hostReachability;

  /**
   * @param removeOptions the options; data is never deleted
   * @param hostReachability checks whether the host answers
   */
  public RemoveDeadHostOperation(
      RemoveOperation.RemoveOptions removeOptions, HostReachability hostReachability) {
    this.removeOptions = removeOptions;
    this.hostReachability = hostReachability;
  }

  @Override
  public void run(RunContext context) {
    HostRemoval hostRemoval = HostRemoval.gone(context.runInputs(), removeOptions.host());
    RemoveOperation.refuseLimits(context);
    HostGoneCheck.requireSilent(context, hostReachability, hostRemoval.host());
    hostRemoval.requireDispensable(context, null, next());
    RunContext others = hostRemoval.others(context);
    PlanContext rest = rest(others);
    new MigrationSteps(others, rest).requireNone();
    context.hostOutcomes().markUnreachable(Set.of(removeOptions.host()));
    Host host = remembered(context, rest, hostRemoval.host());
    requireIdsInInventory(context, hostRemoval.host(), host);
    DeadMemberRemoval member = requireDispensableMember(context, hostRemoval, rest, host);
    List<MemberExit> memberExits = hostRemoval.memberExits(context, rest, rest, next());
    HostGoneCheck hostGoneCheck =
        new HostGoneCheck(others, host, rest, recoveries(context, rest, host));
    hostGoneCheck.requireGone("Nothing was changed.");
    RemainingHostSteps remainingHosts = new RemainingHostSteps(others, rest, removeOptions.host());
    remainingHosts.requireChangesAccepted();
    PartitionRebalance partitionRebalance = drain(others, rest, host);
    HostKeyRetirement keys = HostKeyRetirement.ofRemoved(others, rest, rest, host);
    if (removeOptions.dryRun()) {
      remainingHosts.report();
      return;
    }
    note(
        context,
        "nothing will be changed on this machine; it must not return to this network with"
            + " its old data");
    UserConsent.ask(
        context,
        removeOptions.consent(),
        "Remove " + removeOptions.host() + " as permanently lost?");
    keys.record();
    if (partitionRebalance != null) {
      partitionRebalance.run();
      remainingHosts.requireNoPartitionsOnLeavingHost(
          "its partitions were being moved", "Run this command again to move them, too.");
      others
          .gateRunner()
          .run(
              PartitionMoveSteps.without(rest, host)
                  .map(steps -> steps.forgetSteps(host))
                  .orElse(List.of()));
    }
    if (member != null && member.isListed()) {
      hostGoneCheck.requireGone("Its partitions have been moved.");
      remainingHosts.removeFromEnsemble();
      others.gateRunner().requireOpen(List.of(member.removedGate()));
    }
    for (MemberExit memberExit : memberExits) {
      hostGoneCheck.requireGone("It has left some of its clusters.");
      others.gateRunner().requireOpen(memberExit.gates());
      others.gateRunner().run(memberExit.steps());
    }
    remainingHosts.finish();
    report(context, hostRemoval, memberExits);
    keys.lockOut();
  }

  /**
   * Connects to the other hosts and returns their plan context. All must be reachable and suitable.
   */
  private PlanContext rest(RunContext others) {
    Access access = removeOptions.dryRun() ? Access.VERIFY : Access.CHANGE;
    PlanContext rest = new Preflight(others).preparePlanContext(access);
    if (!rest.facts().keySet().equals(others.runInputs().inventory().hosts().keySet())) {
      throw new RunAbortedException("some hosts cannot be reached");
    }
    if (!new Preflight(others).checkFacts(rest)) {
      throw new RunAbortedException("preflight checks failed");
    }
    return rest;
  }

  private static List<MemberRecovery> recoveries(RunContext context, PlanContext rest, Host host) {
    return RebuildOperation.recoveries(context, context.runInputs().inventory(), rest, host);
  }

  /**
   * Returns the host with the ids that were stored only on its disk, if the other members know
   * them.
   */
  private static Host remembered(RunContext context, PlanContext rest, Host host) {
    Host known = host;
    for (MemberRecovery memberRecovery : recoveries(context, rest, host)) {
      known = memberRecovery.withRememberedId(known, Facts.NONE, context.sessionPool());
    }
    return known;
  }

  /**
   * Requires that the ids of the host are in the inventory. Once it is removed the other members
   * forget them, but a run that continues after an interruption needs them.
   */
  private void requireIdsInInventory(RunContext context, Host written, Host known) {
    List<String> ids = new ArrayList<>();
    if (known.has(HostRemoval.KAFKA) && !known.settings().equals(written.settings())) {
      ids.add("kafka: {id: " + known.settings(HostRemoval.KAFKA, KafkaSettings.class).id() + "}");
    }
    if (known.has(HostRemoval.ZOOKEEPER) && !known.settings().equals(written.settings())) {
      Integer id = known.settings(HostRemoval.ZOOKEEPER, ZooKeeperSettings.class).id();
      ids.add("zookeeper: {id: " + id + "}");
    }
    if (known.has(HostRemoval.CONTROLLER) && !known.settings().equals(written.settings())) {
      ids.add("kafka-controller: {id: " + Controllers.settings(known).id() + "}");
    }
    if (!ids.isEmpty()) {
      throw context.refuse(
          known.name(),
          "its ids are not in the inventory",
          "the other members forget them when the host is removed, so an interrupted run could"
              + " not continue",
          "Nothing was changed. Add them to the host in the inventory, then run this command"
              + " again: "
              + String.join(", ", ids));
    }
  }

  /**
   * Returns the host's membership in the ZooKeeper ensemble, after checking that the ensemble can
   * do without it; null if it is not a member.
   */
  private @Nullable DeadMemberRemoval requireDispensableMember(
      RunContext context, HostRemoval hostRemoval, PlanContext rest, Host host) {
    if (!host.has(HostRemoval.ZOOKEEPER)) {
      return null;
    }
    DeadMemberRemoval member =
        DeadMemberRemoval.of(rest, host).orElseThrow(() -> unknown("ZooKeeper members"));
    hostRemoval.requireDispensable(
        context, member.contradiction(), "Correct the inventory, then run this command again.");
    hostRemoval.requireDispensable(context, member.refusal(), next());
    return member;
  }

  private static InvalidInputException unknown(String what) {
    return new InvalidInputException(
        what,
        "an id is neither in the inventory nor known to the other members",
        "Set the id in the inventory.");
  }

  /** Plans the moves of its partitions; returns null if the host is not a broker. */
  private @Nullable PartitionRebalance drain(RunContext others, PlanContext rest, Host host) {
    if (!host.has(HostRemoval.KAFKA)) {
      return null;
    }
    PartitionMoveSteps reassignmentGates =
        PartitionMoveSteps.without(rest, host).orElseThrow(() -> unknown("brokers"));
    PartitionRebalance partitionRebalance =
        new PartitionRebalance(
            others, reassignmentGates, removeOptions.bytesPerSecond(), removeOptions.dryRun());
    partitionRebalance.drain(reassignmentGates.hosts().keySet());
    return partitionRebalance;
  }

  /**
   * Suggests a rebuild first. A replacement cannot be added while a member is missing, because the
   * others would have to restart and none of them can be spared.
   */
  private String next() {
    return "Nothing was changed. Replace it with a new machine that has the same name, address"
        + " and ids: groundwork rebuild --host "
        + removeOptions.host()
        + ". When all members serve, add another host, or remove this one without --gone.";
  }

  private void report(RunContext context, HostRemoval hostRemoval, List<MemberExit> memberExits) {
    note(context, "nothing was changed on this machine: Groundwork did not log in to it");
    List<String> back = new ArrayList<>();
    if (hostRemoval.host().has(HostRemoval.KAFKA)) {
      back.add("its broker would register again and get partitions of new topics");
    }
    if (hostRemoval.host().has(HostRemoval.ZOOKEEPER)) {
      back.add(
          "its ZooKeeper member would serve clients, although the other members do not count"
              + " it");
    }
    memberExits.forEach(memberExit -> back.add(memberExit.comeback()));
    note(
        context,
        "if the machine ever comes back, it must not start in this network with its old data,"
            + " because its units start at boot: "
            + String.join("; ", back)
            + ". Wipe its disks first, or start it without network, disable these services"
            + " there, and then run groundwork reset with an inventory that contains only"
            + " this host");
    note(
        context,
        "now delete "
            + hostRemoval.name()
            + " from the inventory"
            + (hostRemoval.componentsToRemove().stays()
                ? ", with all of its roles (" + String.join(", ", hostRemoval.host().roles()) + ")"
                : "")
            + ": otherwise the next install stops because the host cannot be reached; without"
            + " the host, it changes nothing");
  }

  private void note(RunContext context, String text) {
    context.runInputs().events().add(new Event.Note(removeOptions.host(), "", text));
  }
}
