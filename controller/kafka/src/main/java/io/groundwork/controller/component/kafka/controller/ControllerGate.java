package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import java.util.List;
import java.util.function.Function;

/** Common defaults for the read-only gates of the controllers. */
interface ControllerGate extends Gate {

  /**
   * A controller that had the newest metadata within this time has caught up. An idle controller
   * fetches twice a second. The time is shorter than a restart, since the active controller does
   * not notice one: it only knows when the others last asked.
   */
  long CAUGHT_UP_MILLIS = 1500;

  int CONNECT_MILLIS = 2000;

  Controllers controllers();

  @Override
  default String component() {
    return controllers().separate().isEmpty() ? Broker.NAME : Controllers.NAME;
  }

  @Override
  default List<String> probeHosts() {
    return List.of(controllers().queryHost());
  }

  /** Returns every reachable controller, or the gate's own suspect if it has one. */
  @Override
  default List<Suspect> suspects() {
    Suspect one = suspect();
    return one == null
        ? controllers().reachable().stream().map(Controller::suspect).toList()
        : List.of(one);
  }

  /** Reads the state of the controllers and evaluates it. All gates send the same query. */
  static Verdict evaluate(
      Controllers controllers, NodeQueries nodeQueries, Function<Answer.Quorum, Verdict> judge) {
    QueryResult<Answer.Quorum> quorum = controllers.quorum(nodeQueries);
    return quorum.isAnswered()
        ? judge.apply(quorum.answer())
        : new AbsentControllers(controllers).explain(Verdict.closed(quorum), nodeQueries);
  }

  /**
   * Returns why a controller's port does not accept connections; empty if it does. Checked in
   * addition to its progress, because a process that has just ended may still count as caught up.
   */
  static String silence(Controller controller, NodeQueries nodeQueries) {
    return ServiceAddress.connect(
            controller.addresses(), controller.name(), CONNECT_MILLIS, nodeQueries)
        .why();
  }

  /** Checks whether a controller has the newest metadata. */
  static boolean hasCaughtUp(QuorumMember member) {
    return member.millisBehind() >= 0 && member.millisBehind() <= CAUGHT_UP_MILLIS;
  }
}
