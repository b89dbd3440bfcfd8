package io.groundwork.controller.engine.facts;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds what its cluster needs to the failure of a host that a run cannot use. Before the first
 * installation, only the settings of SSH can be at fault.
 */
record AbsenceReport(RunContext context, PlanContext reached) {
  /** Below this size, a cluster lacks a spare replica or vote. */
  private static final int FEWEST_MEMBERS = 3;

  void report(Map<String, SessionException> failures) {
    for (Host host : reached.inventory().hosts().values()) {
      SessionException cause = failures.get(host.name());
      if (cause != null) {
        context.report(of(host, cause));
      }
    }
  }

  private Event.Failed of(Host host, SessionException cause) {
    Event.Failed failure = cause.failure();
    boolean isInstalled = !InstalledCluster.of(reached).host(host).isBlank();
    if (cause instanceof SessionException.HostKeyException && isInstalled) {
      // Its text says so already, and warns of an attack.
      Advice rebuild =
          Advice.when(Premise.REINSTALLED, AdviceStep.run("rebuild", "--host", host.name()));
      return failure.withNextStep(failure.nextStep(), rebuild);
    }
    Optional<Advice> advice = Optional.empty();
    if (cause instanceof SessionException.NoAnswerException && isInstalled) {
      advice = Optional.of(forMachine(host));
    } else if (cause instanceof SessionException.DiskException disk
        && disk.path().map(UnreadablePath::isFaultOfFileSystem).orElse(true)) {
      advice = Optional.of(forDisk(host, disk));
    }
    return advice
        .map(each -> failure.withNextStep(failure.nextStep().strip() + " " + each.text(), each))
        .orElse(failure);
  }

  private Advice forMachine(Host host) {
    String name = host.name();
    Advice advice =
        Advice.when(Premise.MACHINE_DOWN, HostTask.SWITCH_ON.on(name), AdviceStep.again())
            .or(
                Premise.MACHINE_LOST,
                HostTask.REPLACE_MACHINE.on(name),
                AdviceStep.run("rebuild", "--host", name));
    List<String> roles =
        host.roles().stream()
            .filter(
                role -> context.runInputs().components().get(role) instanceof ClusteredComponent)
            .toList();
    boolean isSpare =
        !roles.isEmpty()
            && roles.stream()
                .allMatch(role -> reached.inventory().with(role).size() > FEWEST_MEMBERS);
    return isSpare
        ? advice.or(
            Premise.MACHINE_NOT_REPLACED, AdviceStep.run("remove", "--host", name, "--gone"))
        : advice;
  }

  private Advice forDisk(Host host, SessionException.DiskException disk) {
    String name = host.name();
    String path = disk.path().map(UnreadablePath::path).orElse(RecordStore.FOLDER);
    Advice repair =
        Advice.when(
            Premise.DISK_REPAIRABLE,
            HostTask.REPAIR_FILE_SYSTEM.on(name, path),
            AdviceStep.again());
    return new MissingData(context, reached)
        .declared(host).stream()
            .map(RecordedData.Declared::directory)
            .filter(each ->
                each.kind() == DataDirectory.Kind.MEMBER
                    && PathFileSystem.isWithin(path, each.path()))
            .findFirst()
            .map(each ->
                repair.or(
                    Premise.DISK_DEAD,
                    HostTask.STOP_UNIT.on(name, each.unit()),
                    HostTask.REPLACE_DISK.on(name, each.path()),
                    AdviceStep.run("rebuild", "--host", name)))
            .orElse(repair);
  }
}
