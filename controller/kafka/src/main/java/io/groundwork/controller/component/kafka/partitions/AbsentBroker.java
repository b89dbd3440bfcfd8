package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;

/**
 * Decides whether moves wait for a broker that is away. They do while it restarts, but not if it
 * stays stopped or its machine is lost.
 */
final class AbsentBroker {
  private static final int SYSTEMD_MILLIS = 10_000;

  /** Longer than systemd waits before it starts a broker again. */
  private static final int STOPPED_SECONDS = 30;

  private AbsentBroker() {}

  /**
   * @param seen how its absence shows
   */
  static Verdict verdict(Broker broker, String seen, NodeQueries nodeQueries) {
    QueryResult<HostAnswer.UnitActivity> unit =
        nodeQueries.ask(broker.name(), new NodeQuery.UnitWork(Broker.UNIT, SYSTEMD_MILLIS));
    boolean staysAway =
        unit.mapOrElse(
            state -> state.downSeconds() != null && state.downSeconds() >= STOPPED_SECONDS,
            unit.isFailed());
    String why = "broker " + broker.id() + " on " + broker.name() + " is away: " + seen;
    return staysAway
        ? new Verdict.Never(why + ". Bring it back, then run the same command again.")
        : new Verdict.NotYet(why);
  }
}
