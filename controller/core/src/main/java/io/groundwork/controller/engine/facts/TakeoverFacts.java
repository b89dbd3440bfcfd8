package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.Facts.Listener;
import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Shows a member that is still to be taken over as if Groundwork's unit had started it, so that the
 * components check it like any other: its sockets belong to that unit, its data are at the
 * inventory's places, and the former unit's drop-ins are gone.
 */
record TakeoverFacts(List<FormerMember> members) {
  /** Returns the paths to read: those that the components ask for, also where the data are now. */
  List<String> evidence(List<String> paths) {
    Set<String> all = new LinkedHashSet<>(paths);
    for (DataPlace place : moves()) {
      all.add(place.former());
      paths.stream()
          .filter(path -> PathFileSystem.isWithin(path, place.wanted()))
          .forEach(path -> all.add(place.former() + path.substring(place.wanted().length())));
    }
    return List.copyOf(all);
  }

  /** Returns the facts of the node with its members. */
  Facts of(Facts node) {
    Map<String, FileFact> files = new TreeMap<>(node.files());
    for (DataPlace place : moves()) {
      FileFact directory = node.files().get(place.former());
      if (directory != null && !directory.entries().isEmpty()) {
        node.files()
            .forEach(
                (path, file) -> {
                  if (PathFileSystem.isWithin(path, place.former())) {
                    files.put(place.wanted() + path.substring(place.former().length()), file);
                  }
                });
      }
    }
    pending()
        .forEach(
            member ->
                files
                    .keySet()
                    .removeIf(
                        path -> PathFileSystem.isWithin(path, UnitDropIns.place(member.unit()))));
    return node.with(node.listeners().stream().map(this::ofOurUnit).toList(), files, members);
  }

  private Listener ofOurUnit(Listener socket) {
    return pending()
        .filter(member -> member.process() != null && member.process().pid() == socket.pid())
        .findFirst()
        .map(
            member ->
                new Listener(
                    socket.address(), socket.port(), socket.pid(), socket.process(), member.unit()))
        .orElse(socket);
  }

  /** Returns the directories that move, outer ones first. */
  private List<DataPlace> moves() {
    return pending()
        .flatMap(member -> member.data().stream())
        .filter(DataPlace::moves)
        .sorted(Comparator.comparing(place -> place.wanted().length()))
        .toList();
  }

  private Stream<FormerMember> pending() {
    return members.stream().filter(FormerMember::isPending);
  }
}
