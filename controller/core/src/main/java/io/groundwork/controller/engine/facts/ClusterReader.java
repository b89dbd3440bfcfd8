package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.KeepsRunningSettings;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.SettledSettings;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.Session;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Reads the cluster: connects to the hosts, and gathers their facts. A command begins with one of
 * three ways, and calls {@link #refresh} after it has changed hosts.
 *
 * <ul>
 *   <li>{@link #read} returns only the facts.
 *   <li>{@link #forPlan} adds what a plan needs: the archives, and which members hang.
 *   <li>{@link #forChange} also leaves out the hosts that must not change.
 * </ul>
 *
 * <p>Each of them may {@linkplain SettledSettings settle} settings, and so change the run's
 * inventory. The reader keeps no state. The sessions belong to the {@link RunContext}.
 */
public final class ClusterReader {
  private final RunContext context;
  private final Inventory whole;

  public ClusterReader(RunContext context) {
    this(context, context.runInputs().inventory());
  }

  /** Connects only to some hosts, but asks them for all that the context's inventory needs. */
  public ClusterReader(RunContext context, Inventory part) {
    this.whole = context.runInputs().inventory();
    this.context = context.withInventory(part);
  }

  /**
   * Connects to the hosts and gathers their facts. Unreachable hosts are reported. Cloned machines
   * count as unreachable, because their files describe another host. The returned plan context has
   * no archives.
   */
  public PlanContext read(Access access) {
    return read(access, Purpose.KEEP_CLUSTER);
  }

  private PlanContext read(Access access, Purpose purpose) {
    return gather(access, purpose, copy -> access != Access.DESCRIBE);
  }

  /** Reads as {@link #read} does, but keeps a cloned machine whose original is outside the part. */
  public PlanContext readPart(Access access) {
    return gather(
        access, Purpose.KEEP_CLUSTER, copy -> copy.state() != ClonedMachine.OriginalState.UNLISTED);
  }

  private PlanContext gather(Access access, Purpose purpose, Predicate<ClonedMachine> isLeftOut) {
    PlanContext reached = new GatherFacts(context, access, whole).gather(isLeftOut);
    context.hostOutcomes().markUnreachable(reached.unreachable());
    SettledSettings settled = context.runInputs().settled();
    settled.settle(
        context.components(KeepsRunningSettings.class),
        new PlanContext(whole, reached.facts(), Map.of()),
        purpose);
    Inventory part = settled.applyTo(reached.inventory());
    if (part.equals(reached.inventory())) {
      return reached;
    }
    return new GatherFacts(context, access, settled.applyTo(whole))
        .complete(new PlanContext(part, reached.facts(), Map.of(), reached.unreachable()));
  }

  /**
   * Reads for a command that plans, but changes nothing. It goes on with every reachable host, even
   * if other members of its clusters are unreachable. Unreachable hosts still count as members.
   *
   * @throws RunAbortedException if the run must end here; the reason has been reported
   */
  public ClusterReading forPlan(Access access) {
    return forPlan(access, Purpose.FOLLOW_INVENTORY);
  }

  /** Reads as {@link #forPlan} does, for a command that judges the cluster and not an install. */
  public ClusterReading forComparison(Access access) {
    return forPlan(access, Purpose.COMPARE);
  }

  private ClusterReading forPlan(Access access, Purpose purpose) {
    ResolveArchives archives = new ResolveArchives(context);
    PlanContext reached = new HungMembers(context, read(access, purpose)).find();
    if (!reached.facts().isEmpty()) {
      reached.unreachable().forEach(this::reportUnchecked);
    }
    PlanContext all = withArchives(reached, archives.finish(reached.facts().keySet()));
    return new ClusterReading(
        context,
        all,
        all,
        (hosts, lost) -> {
          lost.forEach(this::reportUnchecked);
          return hosts.withUnreachable(lost);
        });
  }

  /**
   * Reads for a command that changes hosts. It goes on only with the hosts that may change.
   *
   * @param absence what a cluster may do without its unreachable members
   * @throws RunAbortedException if the run must end here; the reason has been reported
   */
  public ClusterReading forChange(Access access, Absence absence) {
    return forChange(access, absence, Purpose.KEEP_CLUSTER);
  }

  private ClusterReading forChange(Access access, Absence absence, Purpose purpose) {
    ResolveArchives archives = new ResolveArchives(context);
    PlanContext reached = new HungMembers(context, read(access, purpose)).find();
    ChangeableHosts changeable =
        new ChangeableHosts(context, absence, access.toleratesFailedDisks());
    PlanContext hosts = changeable.select(reached, archives.finish(reached.facts().keySet()));
    changeable.reportAbsent(hosts.unreachable());
    return new ClusterReading(
        context, withArchives(reached, hosts.archives()), hosts, changeable::withoutLost);
  }

  /** Reads as {@link #forChange} does, for the one command that applies every edit. */
  public ClusterReading forInstall() {
    return forChange(Access.REPAIR, Absence.REPAIR, Purpose.FOLLOW_INVENTORY);
  }

  /** Gathers the facts of the same hosts again, because the run has changed them. */
  public PlanContext refresh(PlanContext planContext) {
    RunContext own = context.withInventory(planContext.inventory());
    return new HungMembers(own, new GatherFacts(own, Access.READ).refresh(planContext))
        .findAmong(planContext);
  }

  /** Continues with a host that has rebooted, over a new session, and takes its lock again. */
  public void reconnect(Host host, Session session) {
    new GatherFacts(context, Access.CHANGE).join(host, session);
  }

  /**
   * Resolves the archives for hosts that the run has read already. Every host without facts counts
   * as an unreachable member.
   */
  public PlanContext withArchives(Map<String, Facts> facts) {
    return withArchives(
        PlanContext.ofReached(context.runInputs().inventory(), facts),
        new ResolveArchives(context).finish(facts.keySet()));
  }

  private static PlanContext withArchives(PlanContext hosts, Map<String, ArchiveFile> archives) {
    return new PlanContext(hosts.inventory(), hosts.facts(), archives, hosts.unreachable());
  }

  private void reportUnchecked(String host) {
    String text =
        "not checked, because it "
            + (context.sessionPool().copyFailure(host).isPresent()
                ? "is a copy"
                : "cannot be reached")
            + "; its clusters are checked only through the other members";
    context.note(host, "", text);
  }
}
