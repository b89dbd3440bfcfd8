package io.groundwork.probe.zookeeper;

import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.Txn;
import org.jspecify.annotations.Nullable;

/** Keeps the znodes of Kafka that describe the brokers' data, while a member's files are read. */
final class StoredZnodes {
  private static final String TOPICS = "/brokers/topics/";
  private static final String CLUSTER = "/cluster/id";
  private static final String MIGRATION = "/migration";
  private static final String PRODUCER_IDS = "/latest_producer_id_block";

  private final String chroot;
  private final Map<String, byte[]> byPath = new HashMap<>();

  StoredZnodes(String chroot) {
    this.chroot = chroot;
  }

  void clear() {
    byPath.clear();
  }

  void put(String path, byte @Nullable [] data) {
    if (!path.startsWith(chroot + TOPICS)
        && !path.equals(chroot + CLUSTER)
        && !path.equals(chroot + MIGRATION)
        && !path.equals(chroot + PRODUCER_IDS)) {
      return;
    }
    if (data == null || data.length == 0) {
      byPath.remove(path);
    } else {
      byPath.put(path, data);
    }
  }

  /** A snapshot may have a transaction already, so applying it again must be harmless. */
  void apply(int type, BinaryInputArchive in) throws IOException {
    switch (type) {
      // These transactions begin with the path and the data.
      case OpCode.create, OpCode.create2, OpCode.setData ->
          put(in.readString(""), in.readBuffer(""));
      case OpCode.delete -> put(in.readString(""), null);
      case OpCode.multi -> {
        MultiTxn multi = new MultiTxn();
        multi.deserialize(in, "");
        if (multi.getTxns().stream().noneMatch(each -> each.getType() == OpCode.error)) {
          for (Txn each : multi.getTxns()) {
            apply(each.getType(), ZkDataFiles.archive(new ByteArrayInputStream(each.getData())));
          }
        }
      }
      default -> {}
    }
  }

  KafkaState state() throws IOException {
    KafkaZnodes parser = new KafkaZnodes();
    Map<String, KnownPartition> partitions = new TreeMap<>();
    String topics = chroot + TOPICS;
    for (Map.Entry<String, byte[]> topic : byPath.entrySet()) {
      String path = topic.getKey();
      if (!path.startsWith(topics) || path.indexOf('/', topics.length()) >= 0) {
        continue;
      }
      String id = KafkaZnodes.text(topic.getValue(), "topic_id");
      for (int number : parser.assignment(topic.getValue()).keySet()) {
        byte[] state = byPath.get(path + "/partitions/" + number + "/state");
        partitions.put(
            path.substring(topics.length()) + "-" + number,
            state == null
                ? new KnownPartition(id, -1, List.of())
                : new KnownPartition(
                    id, (int) KafkaZnodes.field(state, "leader_epoch"), parser.inSync(state)));
      }
    }
    String lastProducerId = text(PRODUCER_IDS, "block_end");
    return new KafkaState(
        text(CLUSTER, "id"),
        partitions,
        lastProducerId.matches("[0-9]{1,18}") ? Long.parseLong(lastProducerId) + 1 : 0,
        text(MIGRATION, "kraft_metadata_offset").matches("[0-9]+"));
  }

  private String text(String path, String field) throws IOException {
    byte[] data = byPath.get(chroot + path);
    return data == null ? "" : KafkaZnodes.text(data, field);
  }
}
