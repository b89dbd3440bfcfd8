package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.Facts.Listener;
import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows a member that is still to be taken over as if Groundwork's unit had started it, so that the
 * components check it like any other: its sockets belong to that unit, its data are at the
 * inventory's places, and the former unit's drop-ins are gone.
 */
record TakeoverFacts(List<FormerMember> members) {
  /** Adds to the components' requests those for the places where the data are now. */
  List<FactRequest<?>> requests(List<FactRequest<?>> requests) {
    List<FactRequest<?>> all = new ArrayList<>(requests);
    for (DataPlace place : moves()) {
      all.add(new PathState(place.former()));
      requests.forEach(each -> moved(each, place.wanted(), place.former()).ifPresent(all::add));
    }
    return all;
  }

  /** Returns the facts of the node with its members. */
  Facts of(Facts node) {
    Map<FactRequest<?>, FactAnswer> answers = new HashMap<>(node.answers());
    for (DataPlace place : moves()) {
      FileFact directory = node.file(place.former());
      if (directory != null && !directory.entries().isEmpty()) {
        node.answers()
            .forEach((request, answer) ->
                moved(request, place.former(), place.wanted())
                    .filter(wanted -> answer.file() != null)
                    .ifPresent(wanted -> answers.put(wanted, answer)));
      }
    }
    answers.replaceAll((request, answer) ->
        isFormerDropIn(request) && !(answer instanceof UnreadablePath)
            ? new FactAnswer.Absent()
            : answer);
    return node.with(node.listeners().stream().map(this::ofOurUnit).toList(), answers, members);
  }

  /** Returns the request for a path in one directory as that for its counterpart in another. */
  private static Optional<PathState> moved(FactRequest<?> request, String from, String to) {
    return request instanceof PathState state && PathFileSystem.isWithin(state.path(), from)
        ? Optional.of(new PathState(to + state.path().substring(from.length())))
        : Optional.empty();
  }

  private boolean isFormerDropIn(FactRequest<?> request) {
    return request instanceof FactRequest.OfPath<?> file
        && pending()
            .anyMatch(
                member -> PathFileSystem.isWithin(file.path(), UnitDropIns.place(member.unit())));
  }

  private Listener ofOurUnit(Listener socket) {
    return pending()
        .filter(member -> member.process() != null && member.process().pid() == socket.pid())
        .findFirst()
        .map(member ->
            new Listener(
                socket.address(), socket.port(), socket.pid(), socket.process(), member.unit()))
        .orElse(socket);
  }

  /** Returns the directories that move, outer ones first. */
  private List<DataPlace> moves() {
    return pending()
        .flatMap(member -> member.data().stream())
        .filter(DataPlace::moves)
        .sorted(Comparator.comparingInt(place -> place.wanted().length()))
        .toList();
  }

  private Stream<FormerMember> pending() {
    return members.stream().filter(FormerMember::isPending);
  }
}
