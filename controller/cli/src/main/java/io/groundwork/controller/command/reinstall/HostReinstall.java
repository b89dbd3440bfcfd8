package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.controller.command.reboot.Maintenance;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.rebuild.RebuildOperation.RebuildOptions;
import io.groundwork.controller.command.reinstall.SystemWaiter.NoLogin;
import io.groundwork.controller.command.reinstall.SystemWaiter.OldSystem;
import io.groundwork.controller.command.reinstall.SystemWaiter.Sighting;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.HostProgress.State;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.gate.ClockCorrect;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.Target;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.Issue;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The turn of one host: it leaves as for a reboot, the program runs, and it returns by a rebuild.
 * Each state is recorded before its work begins, and all work except the program may be repeated.
 */
record HostReinstall(
    RunContext context,
    ReinstallOptions options,
    RecordCopies copies,
    NewHostKeys keys,
    Host host) {

  /** Takes a host with its old system through its turn. Returns the services afterwards. */
  ClusterServices run(ClusterServices services) {
    return namingState(() -> {
      Map<String, String> environment = leave(services);
      context.sessionPool().session(name()).recordOutcome("reinstalling");
      context.sessionPool().disconnect(name());
      note("running the program");
      // Clears the progress lines, so that nothing overwrites what the program prints.
      context
          .runInputs()
          .inventory()
          .hosts()
          .keySet()
          .forEach(each -> context.report(new Event.HostActivity(each, "")));
      Optional<String> failure =
          context.measure(
              name(),
              Event.TimeSpent.Kind.SETTLE,
              ReinstallOperation.COMPONENT,
              "program",
              () ->
                  Objects.requireNonNull(options.installer())
                      .run(environment, options.bootTimeout(), context.cancellation()));
      context.throwIfCancelled();
      if (failure.isPresent()) {
        context.report(
            new Issue(
                    "the program failed",
                    failure.get(),
                    "Fix the cause, then run the same command again.")
                .failure(name()));
        if (await(Duration.ZERO) instanceof OldSystem) {
          startAgain(withHost());
        }
        throw new RunAbortedException("the program failed");
      }
      return bringBack();
    });
  }

  /** Continues after the program that an earlier run has started. */
  ClusterServices resume() {
    note("continuing its reinstall; the program does not run again");
    return namingState(this::bringBack);
  }

  /** Takes the host out of service, and returns the environment of the program. */
  private Map<String, String> leave(ClusterServices services) {
    PlanContext hosts = services.planContext();
    List<String> formerKeys = keys.presented(host);
    Maintenance maintenance = new Maintenance(context, services, Set.of(name()));
    maintenance.awaitGates(others());
    copies.advance(host, State.STOPPING);
    maintenance.drain("not reinstalled", name -> copies.advance(host, State.WAITING));
    services.stop(Set.of(name()));
    DataRestore.apply(
        context,
        host,
        "Stop",
        exporters(services).stream().map(each -> new ServiceStopped(each.unit())).toList());
    HostSurvey survey = HostSurvey.read(context, services, host);
    List<Gate> gates =
        RebuildOperation.recoveries(context, hosts, host).stream()
            .flatMap(each -> each.othersHealthyGates().stream())
            .toList();
    if (!services.gateRunner().findClosedGates(gates).isEmpty()
        || !context.report(
            new MissingData(context, new ClusterReader(context).refresh(hosts)).findings())
        || !context.report(new SurveyChecks(context, hosts, survey).losses())) {
      startAgain(hosts);
      throw context.refuse(
          name(),
          "not reinstalled",
          "it could not come back with all data, see above",
          "Fix the cause, then run the same command again.");
    }
    var _ =
        DataRestore.ask(
            context,
            host,
            new ReinstallQuery.Flush(HostSurvey.QUERY_MILLIS),
            "its disks were not synchronized");
    FormerSystem former = survey.formerSystem(context, hosts, resources(services, Resource.class));
    copies.writeElsewhere(host, new HostProgress(State.INSTALLING, former, formerKeys, null));
    return Map.of(
        "GROUNDWORK_HOST", name(),
        "GROUNDWORK_ADDRESS", host.address(),
        "GROUNDWORK_SYSTEM_DISK", String.join(" ", survey.layout().systemDisks()),
        "GROUNDWORK_KEEP_DISKS", String.join(" ", survey.layout().otherDisks()),
        "GROUNDWORK_HOST_KEY_FILE", keys.file(host, former).toString());
  }

  private ClusterServices bringBack() {
    Sighting seen = await(options.bootTimeout());
    String late = "no new system after " + Format.age(options.bootTimeout().toSeconds());
    if (seen instanceof NoLogin none) {
      throw context.refuse(
          new Event.Failed(
              name(),
              late,
              none.cause().what() + ": " + none.cause().why(),
              none.cause().nextStep() + " --boot-timeout allows more time.",
              ExitCodes.UNREACHABLE));
    }
    PlanContext hosts = withHost();
    if (seen instanceof OldSystem) {
      startAgain(hosts);
      if (options.choice() == ReinstallOptions.RoundChoice.ABANDON) {
        return new ClusterServices(context, new ClusterReader(context).refresh(hosts));
      }
      throw context.refuse(
          name(),
          late,
          "the old system still runs",
          "Make sure that no installation is pending, correct the program, and run the same command again.");
    }
    ChangeReview review =
        ChangeReview.inRound(context, ChangingCommand.REBUILD, Target.of(context, Set.of(name())));
    review.identify(hosts);
    FormerSystem former = copies.record().of(host).formerSystem();
    DataRestore restore = new DataRestore(context, host, former);
    if (copies.record().of(host).state() == State.RESTORING) {
      hosts = restore.run(hosts);
      review.identifyWithDisks(hosts);
      copies.advance(host, State.REBUILDING);
    }
    new GateRunner(context).requireOpen(List.of(new ClockCorrect(name(), others())));
    Host known = host;
    for (Map.Entry<String, Integer> id : former.memberIds().entrySet()) {
      known = host.has(id.getKey()) ? MemberIds.withId(known, id.getKey(), id.getValue()) : known;
    }
    RebuildOptions rebuild =
        new RebuildOptions(
            name(),
            null,
            Set.copyOf(former.emptyDirectories()),
            restore.unrelatedDisks(),
            false,
            UserConsent.GIVEN);
    new RebuildOperation(rebuild, keys.keys()).runInRound(context, review, hosts, known);
    ClusterServices services = rejoin(hosts);
    copies.advance(host, State.DONE);
    context.report(ReinstallOperation.change(name(), Event.Outcome.CHANGED));
    return services;
  }

  private Sighting await(Duration timeout) {
    Sighting seen = new SystemWaiter(context, copies, keys, host).await(timeout);
    if (seen instanceof SystemWaiter.NewSystem && !copies.record().of(host).hasNewSystem()) {
      copies.writeElsewhere(host, copies.record().of(host).at(State.RESTORING));
    }
    return seen;
  }

  /** Takes the lock of the host again, and returns all hosts with their present facts. */
  private PlanContext withHost() {
    ClusterReader reader = new ClusterReader(context);
    reader.reconnect(host, context.sessionPool().session(name()));
    Map<String, Facts> facts = new LinkedHashMap<>();
    context.runInputs().inventory().hosts().keySet().forEach(each -> facts.put(each, Facts.NONE));
    return reader.withArchives(
        reader.refresh(new PlanContext(context.runInputs().inventory(), facts, Map.of())).facts());
  }

  /** Puts the old system back into service. */
  void startAgain(PlanContext hosts) {
    copies.advance(host, State.STOPPING);
    new GateRunner(context).requireOpen(List.of(new ClockCorrect(name(), others())));
    DataRestore.apply(context, host, "Start", exporters(new ClusterServices(context, hosts)));
    var _ = rejoin(hosts);
    copies.advance(host, State.WAITING);
  }

  private ClusterServices rejoin(PlanContext hosts) {
    ClusterServices services =
        new ClusterServices(context, new ClusterReader(context).refresh(hosts));
    services.requireData(Set.of(name()));
    new Maintenance(context, services, Set.of(name())).rejoin();
    return services;
  }

  /**
   * Returns the servers of exports. A reboot leaves them to systemd, but a program may cut the
   * power.
   */
  private List<Service> exporters(ClusterServices services) {
    List<String> units =
        new MissingData(context, services.planContext())
            .declared(host).stream()
                .map(RecordedData.Declared::directory)
                .filter(each -> each.kind() == DataDirectory.Kind.EXPORT)
                .map(DataDirectory::unit)
                .toList();
    return resources(services, Service.class).stream()
        .filter(each -> units.contains(each.unit()))
        .toList();
  }

  private <R> List<R> resources(ClusterServices services, Class<R> type) {
    return services.installPhases().stream()
        .flatMap(phase -> phase.resourcesByHost().getOrDefault(name(), List.of()).stream())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private ClusterServices namingState(Supplier<ClusterServices> work) {
    try {
      return work.get();
    } catch (RunAbortedException | FailureException e) {
      note(copies.record().of(host).state().describe());
      throw e;
    }
  }

  private List<String> others() {
    return context.runInputs().inventory().hosts().keySet().stream()
        .filter(each -> !each.equals(name()))
        .toList();
  }

  private String name() {
    return host.name();
  }

  private void note(String text) {
    context.note(name(), ReinstallOperation.COMPONENT, text);
  }
}
