package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes when the disks have room for the replicas of the next batch of moves. It waits only for
 * space that brokers are about to free, by deleting the replicas of earlier batches.
 */
public record SpaceAvailable(Brokers brokers, List<Arrival> arrivals) implements MetadataGate {
  /** The advice for a disk that is too small. */
  public static final String ACTION =
      "Free some space there, shorten the retention of topics, or add a log directory or a broker.";

  /** How full moves may make a disk. Above it, status asks for attention. */
  private static final double LIMIT = 0.94;

  /**
   * A replica that a broker will copy.
   *
   * @param directory where it is put; null if the broker chooses
   */
  public record Arrival(int broker, @Nullable String directory, long bytes) {}

  /** Returns the bytes that moves may still put on a disk; negative if it is fuller. */
  public static long room(Answer.Disk disk) {
    return (long) ((disk.used() + disk.free()) * LIMIT) - disk.used();
  }

  /** Returns the free bytes of the file systems of some directories, each counted once. */
  public static long free(List<Answer.Disk> disks) {
    return byMountPoint(disks).stream().mapToLong(same -> same.get(0).free()).sum();
  }

  private static Collection<List<Answer.Disk>> byMountPoint(List<Answer.Disk> disks) {
    return disks.stream()
        .collect(Collectors.groupingBy(Answer.Disk::mountPoint, TreeMap::new, Collectors.toList()))
        .values();
  }

  @Override
  public String name() {
    return "disks have room";
  }

  /** Kafka deletes a replica after one minute, unless file.delete.delay.ms is set. */
  @Override
  public Duration timeout() {
    return Duration.ofMinutes(5);
  }

  /** Empty, because no service explains a small disk. */
  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    Map<Integer, List<Arrival>> byBroker =
        arrivals.stream()
            .filter(arrival -> arrival.bytes() > 0)
            .collect(Collectors.groupingBy(Arrival::broker, TreeMap::new, Collectors.toList()));
    for (Map.Entry<Integer, List<Arrival>> each : byBroker.entrySet()) {
      Verdict closed = check(brokers.withId(each.getKey()), each.getValue(), nodeQueries);
      if (closed != null) {
        return closed;
      }
    }

    return new Verdict.Pass("room for " + Format.bytes(bytes(arrivals)));
  }

  /** Returns the verdict for a broker that lacks room; else null. */
  private static @Nullable Verdict check(Broker broker, List<Arrival> own, NodeQueries nodeQueries)
      throws UnreadableException {
    List<String> running = broker.process().directories();
    List<Answer.Disk> disks =
        BrokerDisks.disks(
            broker, running.isEmpty() ? broker.settings().logDirs() : running, nodeQueries);
    for (List<Answer.Disk> same : byMountPoint(disks)) {
      List<String> paths = same.stream().map(Answer.Disk::directory).toList();
      long needed =
          bytes(
              own.stream()
                  .filter(each -> each.directory() != null && paths.contains(each.directory()))
                  .toList());
      if (needed > 0 && needed > room(same.get(0))) {
        return shortage(broker, same, needed, room(same.get(0)), nodeQueries);
      }
    }
    return disks.isEmpty() || bytes(own) <= free(disks)
        ? null
        : shortage(broker, disks, bytes(own), free(disks), nodeQueries);
  }

  private static Verdict shortage(
      Broker broker, List<Answer.Disk> disks, long needed, long room, NodeQueries nodeQueries)
      throws UnreadableException {
    List<String> paths = disks.stream().map(Answer.Disk::directory).toList();
    long deleted =
        BrokerDisks.deletedBytes(broker, paths, nodeQueries).values().stream()
            .mapToLong(Long::longValue)
            .sum();
    String why =
        "%s: %s would overflow: the next moves need %s, and there is room for %s"
            .formatted(
                broker.name(),
                String.join(", ", paths),
                Format.bytes(needed),
                Format.bytes(Math.max(0, room)));
    return needed <= room + deleted
        ? new Verdict.NotYet(why + "; the broker is about to delete " + Format.bytes(deleted))
        : new Verdict.Never(why + ". These moves were not started. " + ACTION);
  }

  private static long bytes(List<Arrival> some) {
    return some.stream().mapToLong(Arrival::bytes).sum();
  }
}
