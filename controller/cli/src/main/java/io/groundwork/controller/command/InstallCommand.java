package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.CurrentRun;
import io.groundwork.controller.command.recover.RecoveryMarks;
import io.groundwork.controller.command.status.ClientAccess;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.PendingTakeovers;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Preflight;
import io.groundwork.controller.engine.members.AbsentQuorums;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PlanEffects;
import io.groundwork.controller.engine.plan.PlanOverview;
import io.groundwork.controller.engine.plan.SavedPlan;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.ComponentRecords;
import io.groundwork.controller.engine.review.DataDecisions;
import io.groundwork.controller.report.ComponentChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.controller.report.RunAbortedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Installs and verifies the clusters: connects, plans, passes the review, and applies the plan with
 * all gates. If nothing has drifted, it only checks the gates that read or are due.
 */
@Command(
    name = "install",
    description = {
      "Installs what the inventory specifies, and verifies it.",
      "",
      "First checks whether the machines meet the requirements. Then applies only what differs:"
          + " a second run changes nothing.",
      "",
      "A higher kubeadm.version upgrades the Kubernetes cluster, node by node. Its certificates are"
          + " renewed in their last 30 days.",
      "",
      "At a terminal, asks before members of a running cluster restart, a password or key is retired, or a migration from ZooKeeper ends."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork install -i hosts.yaml",
      "  groundwork install -i hosts.yaml --limit node3 --only kafka",
      "  groundwork install upgrade.plan",
      "    applies a plan that was saved with 'groundwork plan --out upgrade.plan'"
    })
public final class InstallCommand extends HostCommand {
  private static final String PLAYBOOK = "playbook";

  @Parameters(
      arity = "0..1",
      paramLabel = "PLAN",
      description =
          "Apply this saved plan. Refuses if the hosts or the inventory have changed since.")
  private @Nullable Path planFile;

  @Option(
      names = "--yes",
      description = "Do not ask for confirmation. Scripts without a terminal are not asked.")
  private boolean yes;

  @Option(
      names = "--throttle",
      paramLabel = "RATE",
      converter = ByteRate.class,
      description =
          "Maximum rate at which each broker copies replicas. Default: "
              + ByteRate.THROTTLE
              + " for more replicas of a topic or to empty a log directory, and no limit after a dead disk.")
  private @Nullable Long throttle;

  @Option(
      names = "--renamed-from",
      paramLabel = "NAME",
      description = "The cluster was called NAME: record the inventory's name on its hosts.")
  @Nullable String renamedFrom;

  @Option(
      names = "--lose",
      paramLabel = "HOST:PATH",
      description = "Give up the data of this directory, which is gone. May be repeated.")
  private Set<String> lost = Set.of();

  @Option(
      names = "--moved",
      paramLabel = "HOST:PATH",
      description =
          "You have copied the data of this directory to the file system that it is on now. May be repeated.")
  private Set<String> moved = Set.of();

  @Option(
      names = "--reinstate",
      paramLabel = "USER",
      description =
          "Make this user's retired password valid again: the given one, or else the last computed one. May be repeated; --yes does not imply it.")
  private Set<String> reinstated = Set.of();

  private @Nullable SavedPlan savedPlan;
  private UserConsent consent;

  public InstallCommand() {
    this(UserConsent.GIVEN);
  }

  /**
   * @param consent is requested before members of a running cluster restart
   */
  InstallCommand(UserConsent consent) {
    this.consent = consent;
  }

  /** Creates the command with a plan that was reviewed. */
  InstallCommand(SavedPlan savedPlan) {
    this();
    this.savedPlan = savedPlan;
  }

  @Override
  CommandKind kind() {
    return CommandKind.INSTALL;
  }

  @Override
  public Integer call() {
    if (planFile != null) {
      try {
        usePlan(SavedPlan.read(planFile, CurrentRun.version()));
      } catch (InvalidInputException e) {
        return new CommandExecution(options, kind()).refuse(e);
      }
    }
    consent = consentAtTerminal(yes);
    options.copyRate = throttle;
    return super.call();
  }

  /** Takes over what the plan was made for. */
  private void usePlan(SavedPlan plan) {
    if (!options.limit.isEmpty() || !options.only.isEmpty()) {
      throw new InvalidInputException(
          "--limit and --only",
          "the saved plan says which hosts and components change",
          "Remove these options, or make a new plan with them.");
    }
    savedPlan = plan;
    options.limit = plan.limit();
    options.only = plan.only();
    options.inventory = options.inventory == null ? plan.inventory() : options.inventory;
  }

  @Override
  public void run(RunContext context) {
    install(context.withInventory(context.runInputs().inventory().reinstating(reinstated)));
  }

  private void install(RunContext context) {
    Preflight preflight = new Preflight(context);
    ChangeReview review =
        new ChangeReview(
            context, ChangingCommand.INSTALL, renamedFrom, new DataDecisions(lost, moved));
    Preflight.PreparedHosts prepared = preflight.prepareInstall();
    new AbsentQuorums(context, prepared.reached()).reportIfLeftOut(prepared.changeable());
    PlanContext reached = withSavedValues(prepared.changeable());
    preflight.reportVulnerabilities(reached);
    if (savedPlan == null) {
      reached = SpaceRelief.announce(context, reached).apply(consent);
    }
    InstallChange change =
        preflight.observe(reached, hosts -> review.require(hosts, fit -> plan(context, fit)));
    review.confirm(consent, announce(context, change));
    try {
      new StageRunner(context).install(change.plan(), change.stages());
    } catch (RunAbortedException e) {
      noteWaitingPlaybook(context, change.plan());
      throw e;
    }
    review.recordData();
    RecoveryMarks.clearAfterInstall(context, change.plan().planContext());
    endpoints(context, change.plan().planContext());
  }

  /** A playbook follows the gates of all components, but it may be what opens one. */
  private static void noteWaitingPlaybook(RunContext context, ClusterPlan plan) {
    if (context.passedGates().hasClosedGate() && !plan.drifted(PLAYBOOK).isEmpty()) {
      context.note(
          null,
          PLAYBOOK,
          "the playbook waits for the closed gate. If it is the repair, first run: groundwork install --only playbook");
    }
  }

  private PlanContext withSavedValues(PlanContext hosts) {
    return savedPlan == null ? hosts : savedPlan.withSavedRandomValues(hosts);
  }

  /** Reports what will change, and returns the sentences that need consent. */
  private List<String> announce(RunContext context, InstallChange change) {
    ClusterPlan plan = change.plan();
    change.stages().report();
    if (!plan.hasDrift()) {
      return List.of();
    }
    PlanEffects planEffects = new PlanEffects(plan, context.sessionPool(), Map.of());
    ResultEvent.PlannedChanges changes =
        new PlanOverview(plan, planEffects, RestartTimes.of(context))
            .report(context.runInputs().events());
    CorrectedPasswords.report(plan, context.runInputs().events());
    PendingTakeovers.announce(context, plan);
    List<String> question = new ArrayList<>(change.stages().consequences());
    question.addAll(new ComponentRecords(context).announce(plan));
    question.addAll(new ForgottenStorage(context).announce(plan));
    if (changes.components().stream().anyMatch(ComponentChange::oneAtATime)
        || change.stages().expects(Timing.TRANSITION)
        || change.stages().expects(Timing.MAINTENANCE)) {
      question.add(0, "Members of a running cluster will restart.");
    }
    return savedPlan == null ? question : List.of();
  }

  /** Plans the changes, and refuses them if they are not those of the saved plan. */
  private InstallChange plan(RunContext context, PlanContext hosts) {
    InstallChange change =
        InstallChange.of(context, hosts, throttle == null ? ByteRate.DEFAULT : throttle);
    // The review plans again if this is no repair.
    if (savedPlan != null && (!hosts.isRepair() || change.isRepair())) {
      savedPlan.requireSame(context, change.plan());
    }
    return change;
  }

  /** Reports the addresses of the selected components; others may not be installed yet. */
  static void endpoints(RunContext context, PlanContext planContext) {
    for (Component component : context.runInputs().components().values()) {
      String name = component.schema().name();
      if (context.scope().selectedComponents().contains(name)
          && !planContext.hostsWith(name).isEmpty()) {
        for (String text : component.endpoints(planContext)) {
          context.report(new Event.Endpoint(name, text));
        }
      }
    }
    // Scripts read the endpoints of a product as its addresses, so these have another component.
    ClientAccess.lines(context, planContext)
        .forEach(line -> context.report(new Event.Endpoint("baseline", line.text(), line.level())));
  }
}
