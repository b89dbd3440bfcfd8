package io.groundwork.agent.query;

import io.groundwork.agent.former.FormerProcess;
import java.util.List;

/**
 * The processes of Kafka and ZooKeeper on a node.
 *
 * @param processes those that another installation has started, by ascending pid
 * @param ownUnits the units of those that Groundwork has started
 * @param contained the pids of those that run in containers
 */
public record FormerProcesses(
    List<FormerProcess> processes, List<String> ownUnits, List<Integer> contained)
    implements Answer {

  /** Finds the processes. */
  public record Query(int timeoutMillis)
      implements NodeQuery<FormerProcesses>, NodeQuery.ReadOnly<FormerProcesses> {}
}
