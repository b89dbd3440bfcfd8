package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LogDirectories.LogDirectory;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The log directories of a running broker. The broker reports their replicas, and its host their
 * file systems.
 *
 * @param id of the broker
 * @param offline paths of the directories that the broker has stopped using
 */
public record BrokerDisks(int id, List<LogDisk> online, List<String> offline) {
  private static final int DISK_MILLIS = 30_000;

  /**
   * A log directory with its file system.
   *
   * @param deletedBytes the size of former replicas that the broker is about to delete there
   */
  public record LogDisk(LogDirectory directory, Answer.Disk disk, long deletedBytes) {}

  /** Reads the directories of a broker. */
  public static BrokerDisks read(Brokers brokers, Broker broker, NodeQueries nodeQueries)
      throws UnreadableException {
    List<LogDirectory> all = directories(brokers, broker.id(), nodeQueries);
    List<String> paths = all.stream().filter(d -> !d.isOffline()).map(LogDirectory::path).toList();
    Map<String, Long> deleted = deletedBytes(broker, paths, nodeQueries);
    List<LogDisk> online = new ArrayList<>();
    for (Answer.Disk disk : disks(broker, paths, nodeQueries)) {
      all.stream()
          .filter(each -> each.path().equals(disk.directory()))
          .forEach(
              each -> online.add(new LogDisk(each, disk, deleted.getOrDefault(each.path(), 0L))));
    }
    return new BrokerDisks(
        broker.id(),
        online,
        all.stream().filter(LogDirectory::isOffline).map(LogDirectory::path).toList());
  }

  static List<LogDirectory> directories(Brokers brokers, int id, NodeQueries nodeQueries)
      throws UnreadableException {
    return UnreadableException.expect(
            nodeQueries.ask(
                brokers.queryHost(),
                new ReplicaQuery.Directories(brokers.servers(), id, DISK_MILLIS)))
        .all();
  }

  /** Returns the file systems of those directories of a broker's host that exist. */
  public static List<Answer.Disk> disks(Broker broker, List<String> paths, NodeQueries nodeQueries)
      throws UnreadableException {
    return UnreadableException.expect(
            nodeQueries.ask(broker.name(), new NodeQuery.DiskUsage(paths, DISK_MILLIS)))
        .disks();
  }

  static Map<String, Long> deletedBytes(Broker broker, List<String> paths, NodeQueries nodeQueries)
      throws UnreadableException {
    return UnreadableException.expect(
            nodeQueries.ask(broker.name(), new NodeQuery.DeletedReplicas(paths, DISK_MILLIS)))
        .bytes();
  }
}
