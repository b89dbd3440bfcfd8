package io.groundwork.controller.engine.gate;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.resource.FileCopy;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what a diagnosis must look at.
 *
 * @param phaseList the phases of the run, which show the files that a unit reads
 */
record DiagnosisRequests(RunContext context, PhaseList phaseList) {
  /** Returns the request for a gate's suspect, including the configuration files of its unit. */
  DiagnosisRequest of(Gate.Suspect suspect) {
    List<String> files =
        phaseList.hostPhases(suspect.host()).stream()
            .flatMap(hostPhase -> hostPhase.resources().stream())
            .filter(r -> r instanceof Service service && service.unit().equals(suspect.unit()))
            .flatMap(resource -> ((Service) resource).inputs().stream())
            .toList();
    return DiagnosisRequest.ofUnit(suspect.unit(), suspect.port(), paths(suspect))
        .with(withoutCopies(suspect.host(), files));
  }

  /**
   * Returns the request for a resource that failed. The port and the data directory of a service
   * are taken from the gates of its phase.
   */
  DiagnosisRequest of(HostPhase hostPhase, Resource resource) {
    if (!(resource instanceof Service service)) {
      return resource.diagnosis();
    }
    return hostPhase.phase().gates().stream()
        .flatMap(gate -> gate.suspects().stream())
        .filter(s -> s.host().equals(hostPhase.host()) && s.unit().equals(service.unit()))
        .findFirst()
        .map(s -> DiagnosisRequest.ofUnit(s.unit(), s.port(), paths(s)))
        .orElseGet(() -> DiagnosisRequest.ofUnit(service.unit(), 0, List.of()))
        .with(withoutCopies(hostPhase.host(), service.inputs()));
  }

  /** Copies are keystores and files with passwords, in formats that cannot be masked. */
  private List<String> withoutCopies(String host, List<String> files) {
    List<String> copies =
        phaseList.hostPhases(host).stream()
            .flatMap(hostPhase -> hostPhase.resources().stream())
            .filter(FileCopy.class::isInstance)
            .map(Resource::startupFile)
            .toList();
    return files.stream().filter(file -> !copies.contains(file)).toList();
  }

  /** Adds the log directory that the inventory sets. */
  private List<String> paths(Gate.Suspect suspect) {
    Stream<String> logs =
        Stream.ofNullable(context.runInputs().inventory().hosts().get(suspect.host()))
            .flatMap(host -> LogSettings.on(host).entrySet().stream())
            .filter(each -> suspect.unit().equals(each.getKey() + ".service"))
            .flatMap(each -> Stream.ofNullable(each.getValue().directory()));
    return Stream.concat(directories(suspect).stream(), logs).toList();
  }

  /** Returns all data directories of a service; its gates name only the first. */
  List<String> directories(Gate.Suspect suspect) {
    Inventory inventory = context.runInputs().inventory();
    Host host = inventory.hosts().get(suspect.host());
    Set<String> directories = new LinkedHashSet<>();
    if (!suspect.dataDir().isEmpty()) {
      directories.add(suspect.dataDir());
      for (Component component : context.components()) {
        String name = component.schema().name();
        if (host != null && host.has(name) && suspect.unit().equals(name + ".service")) {
          directories.addAll(component.requirements(inventory, host).writtenDirectories());
        }
      }
    }
    return List.copyOf(directories);
  }

  /** Returns the user of a unit of this run; null if it is not among them, or names none. */
  @Nullable String user(String host, String unit) {
    return phaseList.hostPhases(host).stream()
        .flatMap(hostPhase -> hostPhase.resources().stream())
        .filter(resource -> resource instanceof Unit own && own.name().equals(unit))
        .flatMap(resource -> ((Unit) resource).content().lines())
        .filter(line -> line.startsWith("User="))
        .map(line -> line.substring("User=".length()))
        .findFirst()
        .orElse(null);
  }
}
