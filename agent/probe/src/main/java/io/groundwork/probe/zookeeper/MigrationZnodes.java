package io.groundwork.probe.zookeeper;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Reads and changes the znodes that say who controls a Kafka cluster. */
public final class MigrationZnodes {
  /** What Kafka and ZooKeeper create in the root, if the cluster has no chroot. */
  private static final Set<String> OWN =
      Set.of(
          "admin",
          "brokers",
          "cluster",
          "config",
          "consumers",
          "controller",
          "controller_epoch",
          "delegation_token",
          "feature",
          "isr_change_notification",
          "kafka-acl",
          "kafka-acl-changes",
          "kafka-acl-extended",
          "kafka-acl-extended-changes",
          "latest_producer_id_block",
          "log_dir_event_notification",
          "migration");

  private static final int MOST_SEARCHED = 500;

  private final ZooKeeper zooKeeper;
  private final String chroot;

  /** Work with the znodes of a cluster. */
  public interface Work<A> {
    A run(MigrationZnodes znodes) throws KeeperException, IOException, InterruptedException;
  }

  private record Znode(String path, String text, Stat stat) {
    byte[] data() {
      return text.getBytes(StandardCharsets.UTF_8);
    }

    /** A broker holds its role with its session; controllers hold theirs for good. */
    boolean isHeldByBroker() {
      return stat.getEphemeralOwner() != 0;
    }
  }

  private MigrationZnodes(ZooKeeper zooKeeper, String chroot) {
    this.zooKeeper = zooKeeper;
    this.chroot = chroot;
  }

  /** Does the work in a session of its own. */
  @SuppressWarnings("try") // An interrupted close is passed on.
  public static <A> A in(String connect, String chroot, QueryDeadline deadline, Work<A> work)
      throws UnansweredException, InterruptedException {
    try (ZkClient client = new ZkClient(connect)) {
      ZooKeeper zooKeeper = client.awaitConnected(deadline);
      zooKeeper.sync("/", null, null);
      return work.run(new MigrationZnodes(zooKeeper, chroot));
    } catch (KeeperException | IOException e) {
      throw new UnansweredException(
          connect + ": " + ClientErrors.describe(e), e instanceof KeeperException.NoAuthException);
    }
  }

  public MigrationAnswer.ZooKeeperProgress read()
      throws KeeperException, IOException, InterruptedException {
    Znode migration = znode("/migration");
    return new MigrationAnswer.ZooKeeperProgress(
        migration == null ? null : KafkaZnodes.field(migration.data(), "kraft_metadata_offset"),
        String.join(",", children(chroot + "/brokers/ids")));
  }

  /** Looks for the chroot of the cluster, level by level, and names what is outside of it. */
  public Answer others(String clusterId) throws KeeperException, InterruptedException {
    List<String> paths = new ArrayList<>(List.of(chroot));
    for (int i = 0; i < Math.min(paths.size(), MOST_SEARCHED); i++) {
      String path = paths.get(i);
      Znode id = znode(path + "/cluster/id");
      if (id == null) {
        children(path.isEmpty() ? "/" : path).forEach(name -> paths.add(path + "/" + name));
      } else if (id.text().contains('"' + clusterId + '"')) {
        return new Answer.Text(String.join(",", new MigrationZnodes(zooKeeper, path).others()));
      } else if (path.isEmpty()) {
        children("/").stream()
            .filter(name -> !OWN.contains(name))
            .forEach(name -> paths.add("/" + name));
      }
    }
    return new Answer.Failure("it does not have the Kafka cluster " + clusterId, true);
  }

  /** Returns the znodes beside the chroot and beside each of its parents. */
  private List<String> others() throws KeeperException, InterruptedException {
    List<String> others = new ArrayList<>();
    String parent = "";
    for (String step :
        chroot.isEmpty() ? List.of("") : List.of(chroot.substring(1).split("/", -1))) {
      for (String name : children(parent.isEmpty() ? "/" : parent)) {
        if (chroot.isEmpty() ? !OWN.contains(name) : !name.equals(step)) {
          others.add(parent + "/" + name);
        }
      }
      parent += "/" + step;
    }
    others.remove("/zookeeper");
    return others;
  }

  public Answer moveController(int broker)
      throws KeeperException, IOException, InterruptedException {
    Znode controller = znode("/controller");
    if (controller == null) {
      return new Answer.Failure("the brokers are electing a controller", false);
    }
    int id = KafkaZnodes.controller(controller.data());
    if (id != broker || !controller.isHeldByBroker()) {
      return new Answer.Text("the controller is " + id);
    }
    zooKeeper.delete(controller.path(), controller.stat().getVersion());
    return new Answer.Failure(
        "broker " + broker + " was the controller; the brokers elect again", false);
  }

  /** Changes nothing behind the back of a broker that is the controller: it caches the versions. */
  public Answer.Text raiseEpochs(Map<String, Map<Integer, Integer>> epochs)
      throws KeeperException, InterruptedException {
    Znode controller = znode("/controller");
    return new Answer.Text(
        controller == null || controller.isHeldByBroker()
            ? "the controllers do not lead the cluster"
            : "partitions that were behind: " + PartitionVersions.raise(zooKeeper, chroot, epochs));
  }

  /**
   * Removes the controllers' znodes, and raises the brokers' epoch to theirs, in one transaction.
   * With a lower epoch, the next controller could not change any partition that they have written.
   */
  public Answer.Text returnController() throws KeeperException, IOException, InterruptedException {
    List<Op> operations = new ArrayList<>();
    long theirs = -1;
    Znode migration = znode("/migration");
    if (migration != null) {
      theirs = KafkaZnodes.field(migration.data(), "kraft_controller_epoch");
      operations.add(Op.delete(migration.path(), migration.stat().getVersion()));
    }
    Znode controller = znode("/controller");
    if (controller != null && !controller.isHeldByBroker()) {
      theirs = Math.max(theirs, KafkaZnodes.field(controller.data(), "kraftControllerEpoch"));
      operations.add(Op.delete(controller.path(), controller.stat().getVersion()));
      Znode epoch = znode("/controller_epoch");
      if (epoch != null && epoch(epoch) < theirs) {
        operations.add(
            0,
            Op.setData(
                epoch.path(),
                Long.toString(theirs).getBytes(StandardCharsets.UTF_8),
                epoch.stat().getVersion()));
      }
    }
    if (!operations.isEmpty()) {
      zooKeeper.multi(operations);
    }
    return new Answer.Text("the brokers elect their own controller");
  }

  private static long epoch(Znode znode) throws IOException {
    try {
      return Long.parseLong(znode.text().strip());
    } catch (NumberFormatException e) {
      throw new IOException(znode.path() + " is not a number", e);
    }
  }

  private @Nullable Znode znode(String path) throws KeeperException, InterruptedException {
    Stat stat = new Stat();
    try {
      byte[] data = zooKeeper.getData(chroot + path, false, stat);
      return new Znode(
          chroot + path, data == null ? "" : new String(data, StandardCharsets.UTF_8), stat);
    } catch (KeeperException.NoNodeException e) {
      return null;
    }
  }

  private SortedSet<String> children(String path) throws KeeperException, InterruptedException {
    try {
      return new TreeSet<>(zooKeeper.getChildren(path, false));
    } catch (KeeperException.NoNodeException e) {
      return new TreeSet<>();
    }
  }
}
