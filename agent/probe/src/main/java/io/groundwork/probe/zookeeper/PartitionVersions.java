package io.groundwork.probe.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Raises the versions of the partitions' state znodes to the controllers' partition epochs.
 *
 * <p>With ZooKeeper, that version is the epoch. But the controllers write several changes of a
 * partition to ZooKeeper as one, so the version falls behind. A leader that knows a higher epoch
 * would ignore its new controller, and could change its in-sync replicas only after a restart. A
 * version rises only by writing, so the same data are written once for each missing change.
 */
final class PartitionVersions {
  /** Reads at a time, and writes in one request: about 50 kB, where ZooKeeper takes 1 MB. */
  private static final int BATCH_SIZE = 200;

  private final ZooKeeper zooKeeper;
  private final List<CompletableFuture<State>> reads = new ArrayList<>();
  private final List<Op> writes = new ArrayList<>();
  private int raised;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record State(
      String path, int epoch, Code code, byte @Nullable [] data, @Nullable Stat stat) {}

  private PartitionVersions(ZooKeeper zooKeeper) {
    this.zooKeeper = zooKeeper;
  }

  /** Returns how many partitions were behind. */
  static int raise(ZooKeeper zooKeeper, String chroot, Map<String, Map<Integer, Integer>> epochs)
      throws KeeperException, InterruptedException {
    PartitionVersions versions = new PartitionVersions(zooKeeper);
    for (Map.Entry<String, Map<Integer, Integer>> topic : epochs.entrySet()) {
      String partitions = chroot + "/brokers/topics/" + topic.getKey() + "/partitions/";
      for (Map.Entry<Integer, Integer> partition : topic.getValue().entrySet()) {
        versions.read(partitions + partition.getKey() + "/state", partition.getValue());
      }
    }
    versions.compare();
    versions.write();
    return versions.raised;
  }

  private void read(String path, int epoch) throws KeeperException, InterruptedException {
    CompletableFuture<State> state = new CompletableFuture<>();
    zooKeeper.getData(
        path,
        false,
        (code, at, context, data, stat) ->
            state.complete(new State(path, epoch, Code.get(code), data, stat)),
        null);
    reads.add(state);
    if (reads.size() == BATCH_SIZE) {
      compare();
    }
  }

  /** A controller that lagged behind may know a topic that was deleted. */
  private void compare() throws KeeperException, InterruptedException {
    for (CompletableFuture<State> read : reads) {
      State state = read.join();
      if (state.code() != Code.OK && state.code() != Code.NONODE) {
        throw KeeperException.create(state.code(), state.path());
      }
      Stat stat = state.stat();
      if (state.code() == Code.OK && stat != null && stat.getVersion() < state.epoch()) {
        raised++;
        for (int version = stat.getVersion(); version < state.epoch(); version++) {
          writes.add(Op.setData(state.path(), state.data(), version));
          if (writes.size() == BATCH_SIZE) {
            write();
          }
        }
      }
    }
    reads.clear();
  }

  private void write() throws KeeperException, InterruptedException {
    if (!writes.isEmpty()) {
      zooKeeper.multi(writes);
      writes.clear();
    }
  }
}
