package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.command.generate.GeneratedFiles;
import io.groundwork.controller.command.reboot.RebootOrder;
import io.groundwork.controller.command.reinstall.ReinstallOptions.RoundChoice;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.ClusterKeys;
import io.groundwork.controller.component.security.KeyRetirement;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.HostProgress.State;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.component.shared.installed.ReinstallRecord;
import io.groundwork.controller.engine.HostOutcomes;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.apply.StageControl;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.engine.review.Target;
import io.groundwork.controller.report.Event;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives the selected machines a new operating system, one at a time. A host whose old system may be
 * gone comes back first, because the others cannot be reviewed without it. Old keys are locked out
 * once, when all members are done.
 */
public record ReinstallOperation(ReinstallOptions options, NewHostKeys keys) implements Operation {
  /** The name under which events of the round appear. */
  static final String COMPONENT = "reinstall";

  @Override
  public void run(RunContext context) {
    Inventory inventory = context.runInputs().inventory();
    keys.validate(inventory);
    Optional<Host> listed = new RecordSearch(context, keys, !options.dryRun()).findAway();
    PlanContext hosts = connect(context, listed.orElse(null));
    Host away = listed.map(Host::name).map(hosts.inventory().hosts()::get).orElse(null);
    ReinstallRecord found = ReinstallRecord.newest(hosts.facts(), context::refuse);
    requireUnchanged(context, hosts, found);
    RecordCopies copies = new RecordCopies(context, found);
    if (away != null && options.dryRun()) {
      var _ = reviewReturn(context, hosts, away);
      context.note(
          away.name(),
          COMPONENT,
          found.of(away).state().describe() + ". The other hosts are surveyed when it is back");
      context.report(change(away.name(), Event.Outcome.WOULD_CHANGE));
      return;
    }
    if (away != null) {
      hosts = resume(context, copies, hosts, away);
    }
    if (options.choice() == RoundChoice.ABANDON) {
      new RoundAbandonment(context, options, copies, keys).run(hosts);
      return;
    }
    List<Host> due = dueHosts(context, copies, found);
    ChangeReview review = new ChangeReview(context, ChangingCommand.REINSTALL);
    if (!due.isEmpty()) {
      hosts = reinstall(context, review, copies, hosts, due);
    } else {
      ReviewedChange<?> reviewed =
          review.require(hosts, all -> new IntendedChange.InCluster(all, false));
      if (!options.dryRun() && copies.record().lockOut() != null) {
        reviewed.confirm(options.consent());
      }
    }
    if (copies.record().lockOut() != null) {
      RoundEnd end = new RoundEnd(context, onAllHosts(context), options, copies, hosts);
      if (due.isEmpty() && away == null) {
        end.resume();
      } else if (!options.dryRun()) {
        end.run();
      }
    }
    if (!options.dryRun()) {
      new LiveCheckRunner(context).reportFailedTasks(hosts);
    }
  }

  /** Returns the selected hosts that are due, and names those that were done before this run. */
  private List<Host> dueHosts(RunContext context, RecordCopies copies, ReinstallRecord found) {
    String round = "round " + found.round().number();
    if (options.again() && !found.isOpenFor(copies.selected())) {
      return copies.selected();
    }
    if (found.round().abandoned()) {
      throw context.refuse(
          null,
          "no machine was reinstalled",
          round + " was abandoned",
          "Begin the next round with --again.");
    }
    for (Host host : copies.selected()) {
      if (!found.isDue(host)) {
        context.note(
            host.name(),
            COMPONENT,
            "left out: it has been reinstalled in "
                + round
                + ". After this round, or after --abandon, --again begins a new one");
        context.hostOutcomes().markComplete(host.name());
      }
    }
    return copies.selected().stream().filter(copies.record()::isDue).toList();
  }

  /** Connects to all other hosts. One that is missing might have the newest record. */
  private PlanContext connect(RunContext context, @Nullable Host away) {
    Inventory all = context.runInputs().inventory();
    ClusterReader reader =
        new ClusterReader(
            context, away == null ? all : all.filter(host -> !host.name().equals(away.name())));
    PlanContext reached = reader.read(options.dryRun() ? Access.VERIFY : Access.CHANGE);
    if (!reached.unreachable().isEmpty()) {
      throw context.refuse(
          null,
          "no machine was reinstalled",
          "all hosts keep the record of the round, but the run lacks "
              + String.join(", ", reached.unreachable()),
          "Run the command again when all answer. If another operator has reinstalled them, confirm one with --host-key HOST=FINGERPRINT; a dry run accepts no key.");
    }
    return new PlanContext(
        context.runInputs().inventory(),
        reached.facts(),
        reader.withArchives(reached.facts()).archives(),
        away == null ? Set.of() : Set.of(away.name()));
  }

  /** The search has read the record without the locks. */
  private static void requireUnchanged(
      RunContext context, PlanContext hosts, ReinstallRecord record) {
    for (Host host : hosts.inventory().hosts().values()) {
      if (record.of(host).mayBeReplaced(hosts.facts().get(host.name()))
          != hosts.unreachable().contains(host.name())) {
        throw context.refuse(
            host.name(),
            "no machine was reinstalled",
            "another run has just worked on this host",
            "Run the command again.");
      }
    }
  }

  private PlanContext resume(
      RunContext context, RecordCopies copies, PlanContext others, Host away) {
    if (!context.changeableHosts().contains(away.name())) {
      throw context.refuse(
          away.name(),
          "its reinstall is not finished",
          "no other machine may go before it is back",
          "Add it to --limit.");
    }
    ReviewedChange<?> reviewed = reviewReturn(context, others, away);
    UserConsent.ask(
        context, options.consent(), "The reinstall of " + away.name() + " will be finished first.");
    return reviewed.resume(() -> turn(context, copies, away, HostReinstall::resume)).planContext();
  }

  private static ReviewedChange<?> reviewReturn(RunContext context, PlanContext others, Host away) {
    return new ChangeReview(
            context, ChangingCommand.REBUILD, Target.of(context, Set.of(away.name())))
        .require(others, all -> new IntendedChange.InCluster(all, false));
  }

  private PlanContext reinstall(
      RunContext context,
      ChangeReview review,
      RecordCopies copies,
      PlanContext hosts,
      List<Host> due) {
    ReinstallRecord begun =
        copies.record().begin(due, context.runInputs().inventory().hosts().values());
    context.note(null, COMPONENT, "this is round " + begun.round().number());
    ReviewedChange<ReinstallRound> reviewed =
        review.require(
            hosts, all -> announce(context, copies, ReinstallRound.of(context, all, due)));
    ReinstallRound round = reviewed.change();
    if (options.dryRun()) {
      round.costs(context).forEach(sentence -> context.note(null, COMPONENT, sentence));
      return hosts;
    }
    keys.prepare();
    reviewed.confirm(options.consent(), round.costs(context));
    context.cancellation().onCancel(context.sessionPool()::stopGracefully);
    copies.write(begun);
    return new RebootOrder(context, round.preflight().services())
        .inTurns(
            round.names(),
            isOutOfService(copies, round),
            (services, waiting) ->
                turn(context, copies, host(hosts, waiting.remove(0)), each -> each.run(services)))
        .planContext();
  }

  /**
   * Reports the survey before the review judges it, so that a round that is refused has one, too.
   */
  private ReinstallRound announce(RunContext context, RecordCopies copies, ReinstallRound round) {
    List<String> order =
        new RebootOrder(context, round.preflight().services())
            .of(round.names(), isOutOfService(copies, round));
    context.note(null, COMPONENT, "one at a time, in this order: " + String.join(", ", order));
    for (String name : order) {
      HostSurvey survey = round.surveys().get(round.names().indexOf(name));
      survey.describe().forEach(line -> context.note(name, COMPONENT, line));
      List<String> packages = round.packages(name);
      if (!packages.isEmpty()) {
        context.note(
            name,
            COMPONENT,
            "its new system needs repositories with " + String.join(", ", packages));
      }
      String directory = options.kickstartDirectory();
      if (directory != null) {
        context.note(
            name,
            COMPONENT,
            "wrote " + GeneratedFiles.write(directory, name + ".ks", Kickstart.of(survey), false));
      }
      if (options.dryRun()) {
        context.report(change(name, Event.Outcome.WOULD_CHANGE));
      }
    }
    return round;
  }

  private static Predicate<String> isOutOfService(RecordCopies copies, ReinstallRound round) {
    return name ->
        round.stopped().containsKey(name)
            || copies.record().of(host(round.plan().planContext(), name)).state() == State.STOPPING;
  }

  private ClusterServices turn(
      RunContext context,
      RecordCopies copies,
      Host host,
      Function<HostReinstall, ClusterServices> work) {
    try {
      ClusterServices services =
          work.apply(new HostReinstall(onAllHosts(context), options, copies, keys, host));
      context.hostOutcomes().markComplete(host.name());
      return services;
    } finally {
      if (!copies.record().of(host).equals(HostProgress.DUE)) {
        context.hostOutcomes().markChanged(host.name());
      }
    }
  }

  /**
   * A rebuild writes records on all members, and would count those that are still due as complete.
   */
  private static RunContext onAllHosts(RunContext context) {
    Set<String> all = context.runInputs().inventory().hosts().keySet();
    return new RunContext(
        context.runInputs(),
        context.scope().withHosts(all),
        context.executor(),
        context.sessionPool(),
        new HostOutcomes(all),
        context.passedGates(),
        context.cancellation());
  }

  private static Host host(PlanContext hosts, String name) {
    return Objects.requireNonNull(hosts.inventory().hosts().get(name));
  }

  static Event change(String host, Event.Outcome outcome) {
    return new Event.ResourceDone(
        host, COMPONENT, "Reinstall", "machine", outcome, List.of(), 0, null);
  }

  /** Ends a round before all hosts are done, and leaves none of them out of service. */
  private record RoundAbandonment(
      RunContext context, ReinstallOptions options, RecordCopies copies, NewHostKeys keys) {
    void run(PlanContext hosts) {
      ReviewedChange<?> reviewed =
          new ChangeReview(context, ChangingCommand.REINSTALL)
              .require(hosts, all -> new IntendedChange.InCluster(all, false));
      ReinstallRecord record = copies.record();
      List<Host> left = copies.selected().stream().filter(record::awaits).toList();
      if (left.isEmpty()) {
        note(
            "no round has a machine left"
                + (record.lockOut() == null
                    ? ""
                    : ". The interrupted command, without --abandon, locks the old keys out"));
        return;
      }
      String kept = "not reinstalled: " + String.join(", ", left.stream().map(Host::name).toList());
      int number = record.round().number();
      reviewed.confirm(
          options.consent(),
          List.of(
              "Round " + number + " will be abandoned; " + kept + ".",
              "Make sure that no installation is pending: the record of their disks is dropped."));
      for (Host host : left) {
        if (record.of(host).state() == HostProgress.State.STOPPING) {
          new HostReinstall(context, options, copies, keys, host).startAgain(hosts);
        }
      }
      copies.write(copies.record().abandon());
      copies.selected().forEach(host -> context.hostOutcomes().markComplete(host.name()));
      note("round " + number + " is abandoned; " + kept + ". --again begins the next one");
      if (SecuritySettings.wanted(hosts.inventory()).isEncrypted()) {
        note("run install to lock out the old keys of the machines that were reinstalled");
      }
    }

    private void note(String text) {
      context.note(null, COMPONENT, text);
    }
  }

  /**
   * Locks the old keys out once the selected hosts are done, and closes the round. With members
   * left, the limits of the run stay, and the retirement only warns.
   *
   * @param onAllHosts the run without its limit
   */
  private record RoundEnd(
      RunContext context,
      RunContext onAllHosts,
      ReinstallOptions options,
      RecordCopies copies,
      PlanContext hosts) {
    void run() {
      retirement().lockOut(hosts);
      close();
    }

    /** Ends a round that was interrupted here. An install may have done the rest since. */
    void resume() {
      boolean isOver = ClusterKeys.of(hosts).due() == null;
      if (!options.dryRun()) {
        if (hasSameInventory()) {
          retirement().resumeLockOut(hosts);
          close();
        } else {
          run();
        }
      }
      if (options.again() && isOver) {
        // The command may be the interrupted one, which must not wipe anything twice, or a new one.
        throw context.refuse(
            null,
            "no new round has begun",
            "the former one has reinstalled all its machines, but was interrupted at its end",
            options.dryRun()
                ? "Close it first: run reinstall without --again and --dry-run."
                : "It is closed now. To reinstall the machines once more, run the command again.");
      }
    }

    /**
     * Checks whether the round ran with this inventory, and no other was installed since. Only then
     * is all drift of the members left by the interrupted restarts.
     */
    private boolean hasSameInventory() {
      String digest = InventoryHistory.digest(hosts.inventory());
      return digest.equals(copies.record().lockOut())
          && InstalledCluster.of(hosts).inventories().after(digest).isEmpty();
    }

    private KeyRetirement retirement() {
      boolean isLast =
          ClusterKeys.of(hosts).members().stream()
              .map(name -> Objects.requireNonNull(hosts.inventory().hosts().get(name)))
              .allMatch(copies.record()::isDone);
      return new KeyRetirement(new StageControl(isLast ? onAllHosts : context));
    }

    private void close() {
      copies.write(copies.record().withLockOut(null));
    }
  }
}
