package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.migration.MigrationRecords.ControllerLog;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Passes when ZooKeeper has every change of the controllers, before they stop for the way back, and
 * again afterwards. With older lists of in-sync replicas, a broker without all messages could lead.
 */
record ZooKeeperUpToDate(Brokers brokers, MigrationRecords records) implements MetadataGate {

  @Override
  public String name() {
    return "ZooKeeper up to date";
  }

  /** Short, because the cluster has no controller once they have stopped. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(30);
  }

  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    List<ControllerLog> logs = records.logs(nodeQueries);
    if (logs.stream().anyMatch(log -> log.state() == State.FINISHED)) {
      return new Verdict.Never(
          "the migration has ended, so there is no way back. Set kafka.metadata: kraft");
    }
    OptionalLong offset = records.zookeeper(nodeQueries).offset();
    if (offset.orElse(-1) < 0) {
      return new Verdict.Pass("no controller writes to it");
    }
    Verdict verdict = compare(logs, offset);
    return verdict instanceof Verdict.Pass
        ? verdict
        : new Verdict.NotYet(
            verdict.why()
                + ". If the controllers are stopped, run 'systemctl start kafka-controller' on their hosts, then install again");
  }

  /** Compares logs with the offset that ZooKeeper has reached since they were read. */
  static Verdict compare(List<ControllerLog> logs, OptionalLong offset) {
    long last = logs.stream().mapToLong(ControllerLog::lastChange).max().orElse(-1);
    long reached = offset.orElse(-1);
    if (reached < 0) {
      return new Verdict.NotYet("the controllers do not write to ZooKeeper yet");
    }
    return reached >= last
        ? new Verdict.Pass("ZooKeeper has all changes of the controllers")
        : new Verdict.NotYet(
            "ZooKeeper is " + (last - reached) + " records behind the controllers");
  }
}
