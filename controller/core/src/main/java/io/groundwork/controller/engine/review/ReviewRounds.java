package io.groundwork.controller.engine.review;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.PendingStages;
import io.groundwork.controller.engine.apply.PendingTakeovers;
import io.groundwork.controller.engine.gate.ClockCorrect;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.ReviewCheck.Round;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.RunAbortedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the checks of a {@link ChangeReview}, and collects what they add to its question. */
final class ReviewRounds {
  private final RunContext context;
  private final ChangingCommand command;
  private final ClusterNameCheck names;
  private final DataReview dataReview;
  private final Map<String, Facts> identified;
  private final UnlistedHosts unlisted;
  private final UnansweredChecks unanswered;
  private final Set<Finding> warned = new HashSet<>();
  private final Set<Event> reportedWarnings = new HashSet<>();
  private final Set<String> losses = new LinkedHashSet<>();
  private final Set<String> outages = new LinkedHashSet<>();

  /**
   * @param identified the facts of the hosts that the review has seen, to which it adds
   */
  ReviewRounds(
      RunContext context,
      ChangingCommand command,
      ClusterNameCheck names,
      DataReview dataReview,
      Map<String, Facts> identified) {
    this.context = context;
    this.command = command;
    this.names = names;
    this.dataReview = dataReview;
    this.identified = identified;
    this.unlisted = new UnlistedHosts(context, command);
    this.unanswered = new UnansweredChecks(context);
  }

  UnansweredChecks unanswered() {
    return unanswered;
  }

  /** Reports the findings about a change, and returns whether it has no error. */
  boolean checkPlan(IntendedChange change, Target target, Predicate<Event> setsAside) {
    losses.clear();
    outages.clear();
    boolean passes = context.report(change.ownFindings());
    for (ReviewCheck check : checks(Round.PLAN)) {
      // A lost log belongs to a member that the change starts, so no repair can do without it.
      boolean isMet =
          report(
              run(check, change, target),
              event ->
                  !(check == ReviewCheck.DATA && LostLogs.isLostLog(event))
                      && setsAside.test(event));
      passes &= isMet;
      if (!isMet && check == ReviewCheck.DATA) {
        // The later checks would advise an install, which cannot bring data back.
        break;
      }
    }
    return passes;
  }

  /** Returns the sentences about the change that was checked last. */
  List<String> question() {
    return Stream.of(unlisted.question(), losses, outages).flatMap(Collection::stream).toList();
  }

  /** Runs a round that needs no plan, and ends the run at its first error. */
  void stopAtError(Round round, PlanContext hosts, Target target, Predicate<Event> setsAside) {
    for (ReviewCheck check : checks(round)) {
      if (!report(run(check, new IntendedChange.InCluster(hosts, false), target), setsAside)) {
        if (check == ReviewCheck.REQUIREMENTS
            && command == ChangingCommand.INSTALL
            && context.runInputs().settled().unstated().isEmpty()
            && hosts.facts().values().stream()
                .anyMatch(facts -> !new InstalledMachine(facts).isInstalled())) {
          // A new machine often has several obstacles, which should not cost one run each.
          context.report(
              new ComponentChecks(context.withInventory(hosts.inventory()))
                  .conditions(hosts, false, false));
        }
        throw new RunAbortedException("the review has found errors");
      }
    }
  }

  private boolean report(List<? extends Event> findings, Predicate<Event> setsAside) {
    return context.report(
        findings.stream().filter(setsAside.negate()).filter(this::isDue).toList());
  }

  /** A command may pass the review several times, but each warning is reported once. */
  private boolean isDue(Event event) {
    boolean isWarning = event instanceof Finding finding && finding.level() == Event.Level.WARNING;
    return !isWarning || reportedWarnings.add(event);
  }

  private List<ReviewCheck> checks(Round round) {
    return Stream.of(ReviewCheck.values())
        .filter(check -> check.round == round && command.isCheckedBy(check))
        .toList();
  }

  private List<? extends Event> run(ReviewCheck check, IntendedChange change, Target target) {
    context.throwIfCancelled();
    if (check.round == Round.PLAN
        && change.isEmpty()
        && change.removal() == null
        && change.outage() == null
        && !change.deletesData()) {
      // An export or a volume can lose its data without any drift.
      return switch (check) {
        case DATA -> dataReview.check(change.plan(), List.of(), losses);
        case DELETION -> losses.isEmpty() ? List.of() : names.checkDeletion();
        // The run may leave out what an edit concerns. InCluster has no plan that could show it.
        case CHANGES ->
            change instanceof IntendedChange.InCluster
                ? List.of()
                : new ComponentRecords(context).check(command, change.plan());
        case PROTECTION -> new UnenforcedProtection(context).findings(change);
        default -> List.of();
      };
    }
    ClusterPlan plan = change.plan();
    PlanContext hosts = plan.planContext();
    RunContext own = context.withInventory(hosts.inventory());
    ComponentChecks components = new ComponentChecks(own);
    return switch (check) {
      case MACHINE -> new MachineIdentity(own).check(hosts);
      case CLUSTER -> names.check(hosts);
      case INSTALLED ->
          new InstalledCheck(context, command, target, identified)
              .findings(unlisted).stream().filter(warned::add).toList();
      case TAKEOVER_BEGUN ->
          PendingTakeovers.hasBegun(hosts) ? List.of() : PendingTakeovers.refusals(hosts);
      case TAKEOVER_FINISHED ->
          PendingTakeovers.hasBegun(hosts) ? PendingTakeovers.refusals(hosts) : List.of();
      case REINSTALL_PENDING -> new PendingReinstalls(own, hosts).findings(command, target);
      case FORMER_MEMBERS -> components.formerMembers(hosts);
      case REQUIREMENTS -> components.requirements(hosts);
      case QUORUM -> new QuorumChecks(context, hosts).absent(command, target);
      case EDITS -> components.edits(hosts);
      case MEMBERS -> components.members(hosts, unanswered);
      case STAGES -> new PendingStages(own, hosts).refusals();
      case REMOVAL -> components.removal(change);
      case DEPENDANTS -> new StorageDependants(context).check(change, outages);
      case TAKEOVERS -> PendingTakeovers.check(own, plan);
      case DATA ->
          Stream.concat(
                  dataReview
                      .check(plan, change.membersWithoutData(context.sessionPool()), losses)
                      .stream(),
                  new LostLogs(context, change).findings().stream())
              .toList();
      case FILES -> ChangedFiles.findings(change.inventoryPlan(), command);
      case CHANGES ->
          Stream.<Event>concat(
                  new ComponentRecords(own).check(command, plan).stream(),
                  components.changes(plan, losses).stream())
              .toList();
      case NEEDED_COMPONENTS -> new OmittedComponents(own, plan).findings();
      case PROTECTION -> new UnenforcedProtection(own).findings(change);
      case START -> components.start(change.inventoryPlan());
      case CONDITIONS ->
          Stream.concat(
                  components.conditions(hosts, false, true).stream(),
                  new DownloadChecks(own).of(plan).stream())
              .toList();
      case AVAILABILITY -> change.availability(context.sessionPool());
      case CLOCKS -> ClockCorrect.afterReboots(own, plan);
      case DELETION ->
          change.deletesData() || !losses.isEmpty() ? checkDeletion(change) : List.of();
    };
  }

  private List<Finding> checkDeletion(IntendedChange change) {
    List<Finding> findings = new ArrayList<>(names.checkDeletion());
    IntendedChange.Removal removal = change.removal();
    if (removal != null && change.deletesData()) {
      findings.addAll(dataReview.checkDeletion(removal));
      findings.addAll(new NestedDirectories(context, removal).findings());
    }
    return findings;
  }
}
