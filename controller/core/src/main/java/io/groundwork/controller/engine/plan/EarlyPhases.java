package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Group;
import io.groundwork.agent.resource.NfsMountTable;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.User;
import io.groundwork.controller.component.NamedPaths;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Moves the phases that precede the services to their place: after the preparation of the machine,
 * and after the services' users and the directories that they write to.
 */
record EarlyPhases(List<Phase> early) {
  static List<Phase> inOrder(List<Phase> phases, Predicate<Phase> preparesMachine) {
    List<Phase> early = phases.stream().filter(Phase::precedesServices).toList();
    if (early.isEmpty()) {
      return phases;
    }
    List<Phase> toMounts = new EarlyPhases(early).upToNeededMounts(phases);
    Predicate<Phase> isFirst = preparesMachine.or(toMounts::contains);
    List<Phase> ordered = new ArrayList<>(phases.stream().filter(isFirst).toList());
    List<Phase> later = new ArrayList<>();
    for (Phase phase : phases) {
      if (!phase.precedesServices() && !isFirst.test(phase)) {
        Map<String, List<Resource>> needed = new EarlyPhases(early).neededOf(phase);
        Map<String, List<Resource>> rest = new LinkedHashMap<>(phase.resourcesByHost());
        rest.replaceAll((host, all) ->
            all.stream()
                .filter(each -> !needed.getOrDefault(host, List.of()).contains(each))
                .toList());
        if (!needed.isEmpty()) {
          ordered.add(new Phase(phase.component(), phase.title(), needed).precedingServices());
        }
        later.add(phase.with(rest));
      }
    }
    ordered.addAll(early);
    ordered.addAll(later);
    return ordered;
  }

  /** Returns the phases up to that of the NFS mounts, if an early entry names a path on one. */
  private List<Phase> upToNeededMounts(List<Phase> phases) {
    for (Phase phase : phases) {
      for (Map.Entry<String, List<Resource>> host : phase.resourcesByHost().entrySet()) {
        for (Resource each : host.getValue()) {
          if (each instanceof NfsMountTable mounts
              && on(host.getKey()).anyMatch(first -> uses(first, mounts))) {
            return phases.subList(0, phases.indexOf(phase) + 1);
          }
        }
      }
    }
    return List.of();
  }

  private static boolean uses(Resource first, NfsMountTable mounts) {
    return Stream.concat(NamedPaths.createdBy(first).stream(), NamedPaths.in(first).all().stream())
        .anyMatch(path ->
            mounts.entries().stream().anyMatch(m -> PathFileSystem.isWithin(path, m.path())));
  }

  /** Takes nothing that waits for a member's turn, or that the early component itself left late. */
  private Map<String, List<Resource>> neededOf(Phase phase) {
    if (phase.waitsForRestart()
        || phase.rollingRestartPolicy() != null
        || early.stream().anyMatch(each -> each.component().equals(phase.component()))) {
      return Map.of();
    }
    Map<String, List<Resource>> needed = new LinkedHashMap<>(phase.resourcesByHost());
    needed.replaceAll((host, all) ->
        all.stream().filter(each -> on(host).anyMatch(first -> needs(first, each))).toList());
    needed.values().removeIf(List::isEmpty);
    return needed;
  }

  private Stream<Resource> on(String host) {
    return early.stream()
        .flatMap(each -> each.resourcesByHost().getOrDefault(host, List.of()).stream());
  }

  private static boolean needs(Resource first, Resource other) {
    if (!(other instanceof Directory directory)) {
      // All of them, because another new account could take the uid that owns their data.
      return other instanceof User || other instanceof Group;
    }
    Stream<String> paths = NamedPaths.createdBy(first).stream();
    if (first instanceof ConditionalCommand) {
      // The command may mount a data directory, which must get its owner afterwards.
      paths =
          directory.data()
              ? Stream.of()
              : Stream.concat(paths, NamedPaths.in(first).all().stream());
    }
    return paths.anyMatch(path -> PathFileSystem.isWithin(path, directory.path()));
  }
}
