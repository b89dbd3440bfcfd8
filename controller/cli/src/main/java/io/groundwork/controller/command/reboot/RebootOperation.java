package io.groundwork.controller.command.reboot;

import io.groundwork.agent.query.RebootQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.ComponentHooks;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.RestartGroup;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.IntendedChange.OfServices;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reboots the selected machines one after the other, or a group at a time, while their clusters
 * keep serving. Each machine records how far the round got there, so a run with the same options
 * leaves out those that are done. The records are removed when all machines are done.
 *
 * <p>Machines that are already out of service go first, and together: no gate would let another one
 * go before they are back.
 */
public final class RebootOperation implements Operation {
  private final RebootOptions options;

  public RebootOperation(RebootOptions options) {
    this.options = options;
  }

  @Override
  public void run(RunContext context) {
    ReviewedChange<RebootRound> reviewed =
        new ChangeReview(context, ChangingCommand.REBOOT)
            .require(connect(context), hosts -> plan(context, hosts));
    RebootRound round = reviewed.change();
    if (!round.waiting().isEmpty()) {
      rebootAll(context, reviewed);
    } else if (!options.dryRun()) {
      reviewed.confirm(UserConsent.GIVEN);
    }
    if (!options.dryRun()) {
      context.throwIfCancelled();
      HostExecutor.awaitAll(
          Stream.concat(round.hosts().stream(), doneElsewhere(context, round.services()).stream())
              .map(host -> context.executor().start(host::removeRecord))
              .toList());
      new LiveCheckRunner(context).reportFailedTasks(round.services().planContext());
    }
  }

  private RebootRound plan(RunContext context, PlanContext planContext) {
    ClusterServices services = new ClusterServices(context, planContext);
    List<Host> selected =
        context.runInputs().inventory().hosts().values().stream()
            .filter(host -> context.changeableHosts().contains(host.name()))
            .toList();
    List<RebootHost> hosts =
        onAll(context, selected, h -> RebootHost.read(context, h, options.digest()));
    Map<String, RebootHost> waiting = new TreeMap<>();
    List<Boolean> due = onAll(context, hosts, this::isDue);
    for (int i = 0; i < hosts.size(); i++) {
      if (due.get(i)) {
        waiting.put(hosts.get(i).name(), hosts.get(i));
      } else {
        context.hostOutcomes().markComplete(hosts.get(i).name());
      }
    }
    OfServices start = OfServices.of(context, planContext, (host, service) -> service);
    return new RebootRound(
        start.plan(),
        start.inventoryPlan(),
        new RebootPreflight(context, services),
        hosts,
        waiting,
        services.stopped(planContext.facts().keySet()));
  }

  /**
   * Returns the hosts outside of --limit that an earlier run of this round has done, unless another
   * host is still in the round. With their records, the next round would leave them out.
   */
  private List<RebootHost> doneElsewhere(RunContext context, ClusterServices services) {
    List<Host> others =
        context.runInputs().inventory().hosts().values().stream()
            .filter(host -> !context.changeableHosts().contains(host.name()))
            .filter(host -> services.planContext().facts().containsKey(host.name()))
            .toList();
    List<RebootHost> hosts =
        onAll(context, others, h -> RebootHost.read(context, h, options.digest()));
    return hosts.stream().anyMatch(host -> host.isInRound() && !host.isDone())
        ? List.of()
        : hosts.stream().filter(RebootHost::isDone).toList();
  }

  /** Connects, and refuses if a selected machine does not answer. */
  private PlanContext connect(RunContext context) {
    BootWaiter waiter = new BootWaiter(context, options.bootTimeout());
    PlanContext planContext =
        new ClusterReader(context.withConnector(waiter::open))
            .forChange(options.dryRun() ? Access.VERIFY : Access.CHANGE, Absence.PLANNED_CHANGE)
            .hosts();
    Set<String> missing = new TreeSet<>(context.changeableHosts());
    missing.removeAll(planContext.facts().keySet());
    if (!missing.isEmpty()) {
      throw context.refuse(
          null,
          "no machine was rebooted",
          "the run cannot work on " + String.join(", ", missing),
          "Run the command again when all machines answer. --limit '!NAME' leaves one out.");
    }

    return planContext;
  }

  /** Checks whether there is work on the host, and reports why if there is none. */
  private boolean isDue(RebootHost host) {
    if (host.isDone()) {
      host.note(
          "left out: it was done at "
              + host.record().began().truncatedTo(ChronoUnit.SECONDS)
              + ", in the round that this run continues. To repeat it, delete "
              + RebootQuery.RECORD);
      return false;
    }
    if (host.hasRebooted()) {
      host.note(
          "only checked and started: it has rebooted in the round that this run continues, since "
              + host.record().began().truncatedTo(ChronoUnit.SECONDS)
              + ". To repeat it, delete "
              + RebootQuery.RECORD);
    }
    if (host.isUnfinished() || !options.ifNeeded() || options.command() != null) {
      return true;
    }
    boolean isNeeded = host.rebootReason() != null;
    if (!isNeeded) {
      host.note("needs no reboot");
    }
    return isNeeded;
  }

  private void rebootAll(RunContext context, ReviewedChange<RebootRound> reviewed) {
    RebootRound round = reviewed.change();
    ClusterServices before = round.services();
    Map<String, RebootHost> waiting = new TreeMap<>(round.waiting());
    ComponentHooks hooks = new ComponentHooks(context, before.planContext());
    Predicate<RebootHost> isDown = h -> round.stopped().containsKey(h.name()) || h.hasRebooted();
    List<RebootHost> outOfService =
        waiting.values().stream()
            .filter(isDown.or(host -> host.isUnfinished() && hooks.isLeftInRound(host.name())))
            .toList();
    Set<String> reasons = announce(context, before, waiting, outOfService);
    if (options.dryRun()) {
      waiting.keySet().forEach(host -> context.report(wouldChange(host)));
      return;
    }
    reviewed.confirm(
        options.consent(),
        List.of("Up to " + Format.count(waiting.size(), "machine") + " will reboot."));
    context.cancellation().onCancel(context.sessionPool()::stopGracefully);

    ClusterServices services = before;
    if (!outOfService.isEmpty()) {
      services = new GroupReboot(context, options, services, outOfService).run();
      outOfService.forEach(host -> waiting.remove(host.name()));
    }
    var _ =
        new RebootOrder(context, services)
            .inTurns(
                waiting.keySet(),
                isUnfinished(waiting),
                (present, order) -> {
                  RestartGroup group =
                      RestartGroup.first(List.copyOf(order), new RebootOrder(context, present));
                  group.reasons().stream()
                      .filter(reasons::add)
                      .forEach(reason -> note(context, reason));
                  List<RebootHost> next =
                      group.hosts().stream()
                          .map(waiting::get)
                          .map(Objects::requireNonNull)
                          .toList();
                  order.removeAll(group.hosts());
                  return new GroupReboot(context, options, present, next).run();
                });
  }

  private static Predicate<String> isUnfinished(Map<String, RebootHost> waiting) {
    return host -> Objects.requireNonNull(waiting.get(host)).isUnfinished();
  }

  /** Reports the order of the machines. Returns the reported reasons why groups are split. */
  private Set<String> announce(
      RunContext context,
      ClusterServices services,
      Map<String, RebootHost> waiting,
      List<RebootHost> outOfService) {
    List<String> first = outOfService.stream().map(RebootHost::name).toList();
    RebootOrder order = new RebootOrder(context, services);
    List<String> rest = order.of(waiting.keySet(), isUnfinished(waiting));
    rest.removeAll(first);
    List<RestartGroup> groups = new ArrayList<>(RestartGroup.all(rest, order));
    if (!first.isEmpty()) {
      groups.add(0, new RestartGroup(first, List.of()));
    }
    note(
        context,
        (options.command() == null ? "" : "runs the command and ")
            + (options.ifNeeded() ? "reboots where needed" : "reboots")
            + ", in this order: "
            + RestartGroup.describe(groups));
    Set<String> reasons = new TreeSet<>();
    groups.forEach(group -> reasons.addAll(group.reasons()));
    reasons.forEach(reason -> note(context, reason));
    return reasons;
  }

  private static Event wouldChange(String host) {
    return new Event.ResourceDone(
        host,
        RebootHost.COMPONENT,
        "Reboot",
        "machine",
        Event.Outcome.WOULD_CHANGE,
        List.of(),
        0,
        null);
  }

  /** Does the work for several hosts in parallel, and returns the results in their order. */
  public static <T, R> List<R> onAll(RunContext context, Collection<T> all, Function<T, R> work) {
    HostExecutor executor = context.executor();
    return HostExecutor.awaitAll(
        all.stream()
            .map(each -> executor.start(() -> executor.runWithHostLimit(() -> work.apply(each))))
            .toList());
  }

  private static void note(RunContext context, String text) {
    context.note(null, RebootHost.COMPONENT, text);
  }

  /**
   * A round of reboots, before its first change.
   *
   * @param plan the services, of which the round starts those that are stopped
   * @param hosts the selected machines
   * @param waiting those of them that have work left, by name
   * @param stopped the components whose service does not run, by host
   */
  private record RebootRound(
      ClusterPlan plan,
      ClusterPlan inventoryPlan,
      RebootPreflight preflight,
      List<RebootHost> hosts,
      Map<String, RebootHost> waiting,
      Map<String, List<String>> stopped)
      implements IntendedChange {
    ClusterServices services() {
      return preflight.services();
    }

    @Override
    public boolean isEmpty() {
      return waiting.isEmpty() && !inventoryPlan.hasDrift();
    }

    @Override
    public List<Finding> ownFindings() {
      if (waiting.isEmpty()) {
        return List.of();
      }
      List<Finding> findings = new ArrayList<>(preflight.check(waiting.values(), stopped));
      List<RebootHost> due = waiting.values().stream().filter(h -> !h.hasRebooted()).toList();
      onAll(preflight.context(), due, host -> preflight.checkNextBoot(host, inventoryPlan))
          .forEach(findings::addAll);
      return findings;
    }

    @Override
    public List<Finding> availabilityRisks(NodeQueries nodeQueries) {
      return preflight.availabilityRisks(List.copyOf(waiting.keySet()), stopped);
    }

    @Override
    public @Nullable Outage outage() {
      return waiting.isEmpty()
          ? null
          : Outage.of(Outage.Kind.REBOOT, waiting.values().stream().map(RebootHost::host).toList());
    }
  }
}
