package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.query.PortResults;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes when these controllers can stop while the others keep the quorum: the voters without them
 * that have caught up are still a majority. Checked right before they are stopped.
 *
 * <p>One or two voters have no majority without one. A restart is allowed all the same, because
 * brokers keep serving while the metadata stands still for some seconds.
 *
 * @param stopping host names of the controllers to stop
 * @param restarts whether they start again at once, with their data
 */
public record ControllersCanStop(Controllers controllers, Set<String> stopping, boolean restarts)
    implements ControllerGate {
  /** Twice this time outlasts the garbage collection of a busy controller. */
  private static final int FROZEN_MILLIS = 4000;

  @Override
  public String name() {
    return stopping.size() == 1 ? "controller may go now" : "controllers may go now";
  }

  /** Returns the host if the gate is about a single controller. */
  @Override
  public @Nullable String host() {
    return stopping.size() == 1 ? stopping.iterator().next() : null;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    List<Controller> serving =
        controllers.reachable().stream()
            .filter(controller -> stopping.contains(controller.name()))
            .filter(controller -> ControllerGate.silence(controller, nodeQueries).isEmpty())
            .toList();
    if (serving.isEmpty()) {
      return new Verdict.Pass("not serving");
    }
    Set<Integer> silent =
        controllers.reachable().stream()
            .filter(controller -> !stopping.contains(controller.name()))
            .filter(controller -> !ControllerGate.silence(controller, nodeQueries).isEmpty())
            .map(Controller::id)
            .collect(Collectors.toSet());
    var quorum = controllers.quorum(nodeQueries);
    if (quorum.isAnswered()) {
      return evaluate(quorum.answer(), serving, silent);
    }
    return !restarts && serving.stream().allMatch(each -> isFrozen(each, nodeQueries))
        ? new Verdict.Pass("not serving")
        : new AbsentControllers(controllers).explain(Verdict.closed(quorum), nodeQueries);
  }

  /** Checks whether no listener answers. The kernel still accepts connections for it. */
  private static boolean isFrozen(Controller controller, NodeQueries nodeQueries) {
    var targets =
        new KeptListeners(controller.process().properties().values()).targets(controller.host());
    return !targets.isEmpty()
        && nodeQueries
            .ask(controller.name(), new PortResults.Query(targets, FROZEN_MILLIS))
            .matches(ports ->
                ports.all().stream()
                    .noneMatch(each -> each.outcome() == PortResults.Outcome.ANSWERED));
  }

  private Verdict evaluate(Answer.Quorum quorum, List<Controller> serving, Set<Integer> silent) {
    Set<Integer> leaving = serving.stream().map(Controller::id).collect(Collectors.toSet());
    int voters = quorum.voters().size();
    int majority = new Quorum(voters).majority();
    Set<Integer> left = new TreeSet<>();
    Set<Integer> behind = new TreeSet<>();
    for (QuorumMember voter : quorum.voters()) {
      if (!leaving.contains(voter.id())) {
        boolean serves =
            ControllerGate.hasCaughtUp(voter)
                && !silent.contains(voter.id())
                && !hasNewDirectory(voter, quorum);
        (serves ? left : behind).add(voter.id());
      }
    }
    if (left.size() >= majority || left.size() == voters) {
      return new Verdict.Pass("quorum of the others: " + left + " of " + voters + " voters");
    }
    if (left.size() + behind.size() >= majority) {
      return new Verdict.NotYet("the controllers " + behind + " have not caught up");
    }
    Set<Integer> joining =
        controllers.all().stream()
            .map(Controller::id)
            .collect(Collectors.toCollection(TreeSet::new));
    joining.removeAll(leaving);
    quorum.voters().forEach(voter -> joining.remove(voter.id()));
    if (!joining.isEmpty()) {
      return new Verdict.NotYet("the controllers " + joining + " are not voters yet");
    }
    if (new Quorum(voters).spare() == 0 && restarts) {
      return behind.isEmpty()
          ? new Verdict.Pass("no majority without it: the metadata stand still while it restarts")
          : new Verdict.NotYet("the controllers " + behind + " have not caught up");
    }
    return new Verdict.Never(
        "only "
            + (left.size() + behind.size())
            + " of "
            + voters
            + " controllers would remain, which is not a majority");
  }

  /**
   * Checks whether a controller now runs with another directory than the one that has its vote. It
   * then follows as an observer, until it joins again.
   */
  private static boolean hasNewDirectory(QuorumMember voter, Answer.Quorum quorum) {
    return quorum.observers().stream()
        .filter(observer -> observer.id() == voter.id() && observer.millisBehind() >= 0)
        .anyMatch(observer -> observer.millisBehind() < voter.millisBehind());
  }
}
