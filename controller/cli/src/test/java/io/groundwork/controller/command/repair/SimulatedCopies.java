package io.groundwork.controller.command.repair;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RecoveryAnswer;
import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryAnswer.StoredReplica;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.agent.recovery.QuorumStateFile;
import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.MetadataReplaced;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The copies of the metadata on simulated hosts. A log file has its epoch and offset, and the
 * leader epoch that it knows of the one partition.
 */
final class SimulatedCopies {
  static final String PRESENT = "5 100 3";
  static final String METADATA_LOG = "/__cluster_metadata-0/" + "0".repeat(20) + ".log";
  static final String CLUSTER_ID = "aGFuZG1hZGUtY2x1c3Rlcg";

  /** The file of a host on which every copy says that controllers have taken over. */
  static final String MIGRATED = "/migrated";

  private static final int LEADER_EPOCH = 3;

  private SimulatedCopies() {}

  static String directoryId(String nodeId) {
    return "A".repeat(22 - nodeId.length()) + nodeId;
  }

  static @Nullable Answer answer(SimulatedKafka kafka, SimulatedHost host, NodeQuery<?> query) {
    return switch (query) {
      case RecoveryQuery.MetadataLog log -> copy(kafka, host, log.directory() + METADATA_LOG);
      case RecoveryQuery.ZooKeeperData data ->
          copy(kafka, host, data.logDirectory() + "/version-2/log.1");
      case MigrationQuery.Log log -> {
        boolean isCopied =
            host.files.containsKey(MIGRATED)
                && content(host, log.directory() + METADATA_LOG) != null;
        yield new MigrationAnswer.LogState(isCopied ? State.COPIED : null, -1);
      }
      case MigrationQuery.Znodes _ when host.files.containsKey(MIGRATED) ->
          new MigrationAnswer.ZooKeeperProgress(100L, "");
      case RecoveryQuery.Replicas _ -> {
        long end = kafka.messages(host.brokerId);
        var log = new HostAnswer.ReplicaEnd(new LogEnd(0, end), end, "");
        yield new RecoveryAnswer.Replicas(
            end == 0 ? Map.of() : Map.of("orders-0", new StoredReplica(log, LEADER_EPOCH, -1)));
      }
      case RecoveryQuery.ReadPiece piece ->
          new RecoveryAnswer.Piece(content(host, piece.path()).getBytes(StandardCharsets.UTF_8));
      case RecoveryQuery.StagePiece piece -> {
        host.files.put(
            RecoveryFiles.STAGED + "/" + piece.name(),
            new String(piece.piece().bytes(), StandardCharsets.UTF_8));
        yield new Answer.Text("staged");
      }
      default -> query instanceof DamagedFiles.Query asked ? host.damage.apply(asked) : null;
    };
  }

  /** Gives a host the disks of a cluster with static voters that was set up by hand. */
  static void formatStatic(SimulatedKafka kafka, SimulatedHost host) {
    String identity = "version=1\ncluster.id=" + CLUSTER_ID + "\nnode.id=";
    host.files.put(SimulatedHost.LOGS + "/meta.properties", identity + host.brokerId);
    host.files.put(kafka.voterData() + "/meta.properties", identity + kafka.voterId(host));
    host.files.put(kafka.voterData() + METADATA_LOG, "");
    host.files.put(
        kafka.voterData() + "/__cluster_metadata-0/quorum-state",
        QuorumStateFile.beforeElection(5, kafka.quorum.stream().map(kafka::voterId).toList()));
  }

  /** Returns null without a log. A broker with an identity has the present one unless it is set. */
  private static @Nullable String content(SimulatedHost host, String path) {
    boolean isOfBroker =
        path.startsWith(SimulatedHost.LOGS + "/")
            && host.list(SimulatedHost.LOGS).contains("meta.properties");
    String text =
        isOfBroker
            ? host.files.getOrDefault(path, "")
            : host.list(path.substring(0, path.lastIndexOf('/'))).isEmpty()
                ? null
                : host.files.get(path);
    return "".equals(text) ? PRESENT : text;
  }

  private static MetadataCopy copy(SimulatedKafka kafka, SimulatedHost host, String path) {
    String text = content(host, path);
    if (text == null) {
      return MetadataCopy.unusable(0, path + " is gone");
    }
    int[] numbers = Stream.of(text.split(" ")).mapToInt(Integer::parseInt).toArray();
    Map<Integer, String> voters = new TreeMap<>();
    if (path.endsWith(METADATA_LOG) && !kafka.isStatic) {
      kafka.quorum.forEach(
          each -> voters.put(3000 + each.brokerId, directoryId("300" + each.brokerId)));
    }
    Map<String, KnownPartition> partitions =
        numbers[2] < 0
            ? Map.of()
            : Map.of("orders-0", new KnownPartition("", numbers[2], kafka.inSync()));
    return new MetadataCopy(
        new LogEnd(numbers[0], numbers[1]),
        numbers[0],
        Map.of(path, (long) text.length()),
        voters,
        kafka.quorum.stream().map(kafka::voterId).toList(),
        new KafkaState(CLUSTER_ID, partitions, 0, host.files.containsKey(MIGRATED)),
        null);
  }

  /** Applies the resources of a recovery, whose effects the other commands do not need. */
  static void change(SimulatedHost host, Resource resource) {
    if (resource instanceof MetadataReplaced metadata) {
      for (DamagedFiles.Part part : metadata.replaced().parts()) {
        host.erase(part.path());
        host.files.remove(part.path());
      }
      for (DamagedFiles.Part folder : metadata.folders()) {
        for (String name : host.list(RecoveryFiles.STAGED)) {
          host.files.put(
              folder.path() + "/" + name, host.files.remove(RecoveryFiles.STAGED + "/" + name));
        }
      }
      host.files.putAll(metadata.files());
    } else if (resource instanceof Directory made && made.path().equals(RecoveryFiles.DIRECTORY)) {
      host.files.put(made.path() + "/.", "");
    } else if (resource instanceof Directory.Reverted gone && isMark(resource)) {
      host.erase(gone.path());
    } else if (resource instanceof File.Reverted gone && isMark(resource)) {
      host.files.remove(gone.path());
    } else if (resource instanceof Service service) {
      host.files.remove(new DataHold(service.unit()).paths().get(0));
    }
  }

  /** Marks come and go, so that having applied one before says nothing. */
  static boolean isMark(Resource resource) {
    return resource.id().contains(RecoveryFiles.DIRECTORY)
        || resource.id().contains("controller-only");
  }
}
