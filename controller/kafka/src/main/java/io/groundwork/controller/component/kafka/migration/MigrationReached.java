package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.migration.MigrationRecords.ControllerLog;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes when the controllers' logs, and ZooKeeper where it counts, show a point of the migration.
 */
record MigrationReached(Brokers brokers, MigrationRecords records, Point point)
    implements MetadataGate {

  /** The points at which a run waits. */
  enum Point {
    /** The controllers know that they are to migrate. */
    PREPARED("controllers ready to migrate"),
    /** They have copied the metadata, and ZooKeeper has their changes. */
    COPIED("metadata in controllers and ZooKeeper"),
    /** They no longer write to ZooKeeper, or never did. */
    FINISHED("metadata only in controllers");

    private final String gate;

    Point(String gate) {
      this.gate = gate;
    }

    boolean isShownBy(State state) {
      return switch (state) {
        case WAITING -> this == PREPARED;
        case COPIED -> this != FINISHED;
        case NONE, FINISHED -> this == FINISHED;
      };
    }
  }

  @Override
  public String name() {
    return point.gate;
  }

  /** The controllers copy some hundred records a second, one or two for each partition. */
  @Override
  public Duration timeout() {
    return Duration.ofMinutes(point == Point.COPIED ? 10 : 2);
  }

  @Override
  public List<Suspect> suspects() {
    return records.controllers().stream().map(Controller::suspect).toList();
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    List<ControllerLog> logs = records.logs(nodeQueries);
    for (ControllerLog log : logs) {
      State state = log.state();
      if (state == null || !point.isShownBy(state)) {
        String seen = "controller " + log.controller().id() + " " + describe(state);
        return state != null && Point.FINISHED.isShownBy(state)
            ? new Verdict.Never(
                seen
                    + ". If it was started by hand for a new cluster, go back with kafka.metadata: zookeeper; else set kafka.metadata: kraft")
            : new Verdict.NotYet(seen);
      }
    }
    return point == Point.COPIED
        ? ZooKeeperUpToDate.compare(logs, records.zookeeper(nodeQueries).offset())
        : new Verdict.Pass(
            "every controller " + describe(logs.isEmpty() ? null : logs.get(0).state()));
  }

  static String describe(@Nullable State state) {
    if (state == null) {
      return "has no metadata yet";
    }
    return switch (state) {
      case NONE -> "began without ZooKeeper";
      case WAITING -> "waits for all brokers, or copies the metadata";
      case COPIED -> "writes to ZooKeeper";
      case FINISHED -> "has ended the migration";
    };
  }
}
