package io.groundwork.controller.engine.gate;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.diagnosis.RecognizedCause;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.UnreadableParts;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Looks for damaged files in the data directories of members that fail. */
public record DamageSearch(RunContext context) {

  /** Returns the directories in which a unit keeps its share of its cluster's data. */
  public List<String> directories(String name, String unit) {
    Inventory inventory = context.runInputs().inventory();
    Host host = inventory.hosts().get(name);
    String role = role(unit);
    Component component = context.runInputs().components().get(role);
    return host == null || component == null || !host.has(role)
        ? List.of()
        : component.requirements(inventory, host).declaredData().stream()
            .filter(each -> each.kind() == DataDirectory.Kind.MEMBER)
            .map(DataDirectory::path)
            .toList();
  }

  Optional<FileDamage> of(String host, String unit) {
    List<String> directories = directories(host, unit);
    return directories.stream().anyMatch(path -> context.sessionPool().isUnreadable(host, path))
        ? Optional.empty()
        : FileDamage.find(host, unit, directories, context.sessionPool());
  }

  /** Returns the error about a stopped voter that has lost a log. */
  public Optional<Finding> lostLog(PlanContext hosts, String host, String unit) {
    Facts facts = hosts.facts().getOrDefault(host, Facts.NONE);
    return QuorumLogs.UNITS.contains(unit)
        ? FileDamage.lostLog(
            host, facts, unit, readableDirectories(hosts, host, unit), context.sessionPool())
        : Optional.empty();
  }

  /** Returns the error about a running voter that has lost a log, or may have. */
  public Optional<Finding> ofRunning(PlanContext hosts, String host, String unit) {
    return ofRunning(hosts, host, unit, Level.ERROR);
  }

  Optional<Finding> ofRunning(PlanContext hosts, String host, String unit, Level ifUnchecked) {
    if (!QuorumLogs.CHECKED_WHILE_RUNNING.contains(unit)
        || !hosts.facts().getOrDefault(host, Facts.NONE).isListening(unit)) {
      return Optional.empty();
    }
    List<String> directories = readableDirectories(hosts, host, unit);
    return directories.isEmpty()
        ? Optional.empty()
        : FileDamage.lostWhileRunning(
            host,
            unit,
            !hasMajority(hosts, unit, other -> !other.equals(host)),
            ifUnchecked,
            directories,
            context.sessionPool());
  }

  /**
   * Returns the findings about members that stop and stay down. They are warnings if a majority has
   * all its logs: that starts without them, and can rebuild them.
   */
  public List<Finding> beforeStop(PlanContext hosts, Set<String> stopping, String unit) {
    List<Finding> lost =
        stopping.stream().flatMap(host -> ofRunning(hosts, host, unit).stream()).toList();
    Predicate<String> isIntact =
        host ->
            !readableDirectories(hosts, host, unit).isEmpty()
                && ofRunning(hosts, host, unit).isEmpty();
    return !lost.isEmpty() && hasMajority(hosts, unit, isIntact)
        ? lost.stream().map(each -> each.withLevel(Level.WARNING)).toList()
        : lost;
  }

  /** Checks whether the running members that pass a test are a majority. */
  private static boolean hasMajority(PlanContext hosts, String unit, Predicate<String> counts) {
    return Quorum.hasMajority(
        hosts.inventory().with(role(unit)),
        host ->
            hosts.facts().getOrDefault(host.name(), Facts.NONE).isListening(unit)
                && counts.test(host.name()));
  }

  /** A repair starts a member beside the dead disk of another one, so only its own paths count. */
  private List<String> readableDirectories(PlanContext hosts, String host, String unit) {
    return new UnreadableParts(context, hosts).on(host).contains(role(unit))
        ? List.of()
        : directories(host, unit);
  }

  private static String role(String unit) {
    return unit.replaceFirst("\\.service$", "");
  }

  /** Returns the files as the cause of a failure. A log often has only their consequences. */
  Optional<RecognizedCause> cause(String host, String unit, Optional<RecognizedCause> logged) {
    String next = FileDamage.repair(host).text();
    String line = logged.map(RecognizedCause::line).orElse("");
    return of(host, unit)
        .map(each ->
            new RecognizedCause(
                DiskChecklist.DAMAGED_FILE.id(), each.seen(), next, line, true, null, ""));
  }

  /** Returns the findings about the members of a component that do not serve. */
  public List<Finding> ofStopped(PlanContext hosts, String component) {
    String unit = component + ".service";
    return HostExecutor.awaitAll(
            hosts.hostsWith(component).stream()
                .filter(host -> hosts.facts(host).unreadable().isEmpty())
                .filter(host -> !hosts.facts(host).isListening(unit))
                .map(host -> context.executor().start(() -> of(host.name(), unit)))
                .toList())
        .stream()
        .flatMap(Optional::stream)
        .map(FileDamage::finding)
        .toList();
  }
}
