package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.controller.component.kafka.moves.DiskSpace.Volume;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The moves that even out how full the disks are.
 *
 * @param partitions the number of all partitions
 * @param after the log directories after the moves
 */
record BytePlan(List<PlannedMove> steps, int partitions, List<Volume> after) {

  /**
   * @param racks the racks of all brokers, by id
   */
  static BytePlan of(Answer.Layout layout, List<BrokerDisks> disks, Map<Integer, String> racks) {
    DiskSpace space = new DiskSpace(disks);
    List<PlannedMove> steps = new ByteBalancer(layout.partitions(), space, racks).balance();
    return new BytePlan(steps, layout.partitions().size(), space.volumes());
  }

  /** Returns the moves between the directories of a broker that are in progress. */
  static List<PlannedMove> movesInProgress(Answer.Layout layout, List<BrokerDisks> disks) {
    Map<String, Map<Integer, String>> arriving = new HashMap<>();
    for (BrokerDisks broker : disks) {
      for (BrokerDisks.LogDisk each : broker.online()) {
        each.directory().replicas().stream()
            .filter(StoredReplica::isArriving)
            .forEach(replica ->
                arriving
                    .computeIfAbsent(replica.partition(), name -> new TreeMap<>())
                    .put(broker.id(), each.directory().path()));
      }
    }
    return layout.partitions().stream()
        .filter(each -> arriving.containsKey(each.toString()))
        .map(each -> PlannedMove.within(each, arriving.getOrDefault(each.toString(), Map.of())))
        .toList();
  }

  /** Returns a summary for the user: the cost, and each directory before and after. */
  List<String> lines(long bytesPerSecond, Map<Integer, String> hosts) {
    List<String> lines = new ArrayList<>();
    lines.add(ReassignmentPlan.cost(steps, partitions, bytesPerSecond));
    for (Volume volume : after) {
      lines.add(
          "broker %d (%s), %s: replicas of %s -> %s, disk %s -> %s full"
              .formatted(
                  volume.broker(),
                  hosts.get(volume.broker()),
                  volume.path(),
                  Format.bytes(volume.measured().directory().bytes()),
                  Format.bytes(volume.bytes()),
                  percent(volume, 0),
                  percent(volume, growth(volume))));
    }
    if (ByteBalancer.isUneven(after)) {
      lines.add(
          "the disks stay uneven: the partitions are too large to even them out, or the emptier"
              + " brokers and their racks have replicas of them already");
    }
    return lines;
  }

  /** Returns how the moves change the file system of a directory, in bytes. */
  private long growth(Volume volume) {
    String mountPoint = volume.measured().disk().mountPoint();
    return after.stream()
        .filter(other -> other.broker() == volume.broker())
        .filter(other -> other.measured().disk().mountPoint().equals(mountPoint))
        .mapToLong(other ->
            other.bytes() - other.measured().directory().bytes() - other.measured().deletedBytes())
        .sum();
  }

  private static String percent(Volume volume, long growth) {
    Answer.Disk disk = volume.measured().disk();
    double size = Math.max(1, disk.used() + disk.free());
    return String.format(Locale.ROOT, "%.0f %%", Math.ceil(100 * (disk.used() + growth) / size));
  }
}
