package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.Quorum;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.members.AbsentQuorums;
import io.groundwork.controller.engine.members.AbsentQuorums.AbsentQuorum;
import io.groundwork.controller.engine.members.ComponentMembers;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.members.MemberReading;
import io.groundwork.controller.engine.members.NextCommand;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses a command that would wait for a missing quorum until its gates time out. */
record QuorumChecks(RunContext context, PlanContext hosts) {
  private static final Set<ChangingCommand> STARTING =
      Set.of(ChangingCommand.INSTALL, ChangingCommand.START, ChangingCommand.RESTART);
  private static final Set<ChangingCommand> NEEDING =
      Set.of(
          ChangingCommand.REBALANCE,
          ChangingCommand.REMOVE_HOST,
          ChangingCommand.REMOVE_DEAD_HOST,
          ChangingCommand.RESTORE);

  /** Returns errors if the command is certain to fail, and a warning if it may. */
  List<Finding> absent(ChangingCommand command, Target target) {
    AbsentQuorum quorum =
        new AbsentQuorums(context, hosts)
            .find(each -> NEEDING.contains(command) && !isDispensable(each) && actsOn(target, each))
            .orElse(null);
    if (quorum == null || quorum.cluster().stream().noneMatch(each -> actsOn(target, each))) {
      return NEEDING.contains(command) ? stoppedMembers(target) : List.of();
    }
    boolean starts = STARTING.contains(command) && actsOn(target, quorum.name());
    if (quorum.lacksData() && (starts || command == ChangingCommand.REBUILD)) {
      List<Finding> refused =
          refusedStarts(quorum, starts ? target.hosts() : hosts.facts().keySet());
      if (!refused.isEmpty()) {
        return starts ? refused : List.of(quorum.finding());
      }
    }
    if (quorum.isCertain() && NEEDING.contains(command)) {
      return List.of(quorum.finding());
    }
    return starts && quorum.cause() == AbsentQuorums.Cause.STOPPED ? List.of() : quorum.warnings();
  }

  /** The quorum may run while all brokers are stopped. */
  private List<Finding> stoppedMembers(Target target) {
    return context.components(MemberComponent.class).stream()
        .filter(each -> !each.isQuorum() && !each.isDispensable())
        .map(each -> each.schema().name())
        .filter(name -> actsOn(target, name))
        .flatMap(name -> new AbsentQuorums(context, hosts).allStopped(name).stream())
        .toList();
  }

  /** A worker leaves without a question to the brokers. */
  private boolean isDispensable(String component) {
    return context.runInputs().components().get(component) instanceof MemberComponent members
        && members.isDispensable();
  }

  private boolean actsOn(Target target, String component) {
    return target.components().contains(component)
        && context.runInputs().inventory().with(component).stream()
            .map(Host::name)
            .anyMatch(target.hosts()::contains);
  }

  /** Only the component can tell lost data from new members, or from a disk that the run mounts. */
  private List<Finding> refusedStarts(AbsentQuorum quorum, Set<String> on) {
    List<String> starting = quorum.stopped().stream().filter(on::contains).toList();
    return starting.isEmpty()
        ? List.of()
        : PhaseList.of(context, hosts, on, Set.of(quorum.name())).phases().stream()
            .flatMap(phase -> Stream.ofNullable(phase.rollingRestartPolicy()))
            .limit(1)
            .flatMap(policy ->
                policy.membersWithoutData(starting, List.of(), context.sessionPool()).stream())
            .filter(each -> each.advice() != null && each.advice().has(AdviceStep.run("recover")))
            .toList();
  }

  /** Refuses to start or restart members while {@code --only} leaves out their stopped quorum. */
  List<Finding> omitted(ClusterPlan plan) {
    MemberReader reader = new MemberReader(context, hosts);
    return context.components(MemberComponent.class).stream()
        .filter(each -> !each.isQuorum() && starts(plan, each))
        .map(this::quorums)
        .filter(quorums -> quorums.stream().allMatch(each -> staysDown(reader.of(each))))
        .flatMap(quorums -> quorums.stream().limit(1))
        .map(each -> each.schema().name())
        .distinct()
        .map(name ->
            NextCommand.stoppedQuorum(
                AdviceStep.run("start", "--only", name),
                "no majority of " + name + " runs, and --only leaves it out",
                "the selected services cannot start without it"))
        .toList();
  }

  private static boolean starts(ClusterPlan plan, MemberComponent component) {
    return plan.drifted(component.schema().name()).values().stream()
        .anyMatch(drift -> drift.needsStart() || drift.needsRestart());
  }

  /** A cluster that migrates has two. Its own checks say which one it needs. */
  private List<MemberComponent> quorums(MemberComponent dependant) {
    Inventory inventory = hosts.inventory();
    return context.components(MemberComponent.class).stream()
        .filter(each -> each.isQuorum() && !inventory.with(each.schema().name()).isEmpty())
        .filter(each -> Objects.equals(each.cluster(inventory), dependant.cluster(inventory)))
        .toList();
  }

  /** Hosts that have never run do not count: they may be new, and no voters yet. */
  private boolean staysDown(ComponentMembers members) {
    int stopped = (int) members.down().stream().filter(MemberReading::hasRun).count();
    int others = members.all().size() - members.down().size();
    return !context.selectedComponents().contains(members.name())
        && !new Quorum(stopped + others).isMajority(others);
  }
}
