package io.groundwork.probe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryQuery;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the files that a real ZooKeeper server has written. */
class ZkDataFilesTest {
  @TempDir Path directory;

  /** The server writes a snapshot at its second start, and the rest into a new log. */
  @BeforeEach
  void writeASnapshotAndLaterTransactions() throws Exception {
    KafkaZnodeWriter kafka;
    try (ZkServer server = new ZkServer(directory, true)) {
      kafka = new KafkaZnodeWriter(server, "/kafka", 0, 1);
      kafka.topic("orders", 2, 2, 2, "");
      server.create("/kafka/cluster", "");
      server.create("/kafka/cluster/id", "{\"version\":\"1\",\"id\":\"ours\"}");
      server.flush();
    }
    try (ZkServer server = new ZkServer(directory, true)) {
      server.create("/kafka/latest_producer_id_block", "{\"block_end\":\"1999\"}");
      server.flush();
      server.set(kafka.state("orders", 1), "{\"leader_epoch\":32,\"isr\":[0]}");
    }
  }

  private MetadataCopy read(Path base) throws Exception {
    return ZkDataFiles.read(
        new RecoveryQuery.ZooKeeperData(base + "/snapshots", base + "/log", "/kafka", 1000));
  }

  private List<Path> files(String kind) throws IOException {
    try (Stream<Path> all = Files.list(directory.resolve(kind + "/version-2"))) {
      return all.sorted().toList();
    }
  }

  @Test
  void theTransactionsAreAppliedToTheSnapshot() throws Exception {
    MetadataCopy copy = read(directory);

    assertThat(copy.kafka().clusterId()).isEqualTo("ours");
    assertThat(copy.kafka().nextProducerId()).isEqualTo(2000);
    assertThat(copy.kafka().partitions())
        .isEqualTo(
            Map.of(
                "orders-0", new KnownPartition("", 31, List.of(0, 1)),
                "orders-1", new KnownPartition("", 32, List.of(0))));
  }

  @Test
  void aServerStartsFromTheListedPartsOfTheFiles(@TempDir Path other) throws Exception {
    for (Map.Entry<String, Long> file : read(directory).files().entrySet()) {
      Path target = other.resolve(directory.relativize(Path.of(file.getKey())));
      Files.createDirectories(target.getParent());
      try (InputStream in = Files.newInputStream(Path.of(file.getKey()))) {
        Files.write(target, in.readNBytes(file.getValue().intValue()));
      }
    }

    assertThat(read(other).end()).isEqualTo(read(directory).end());
    try (ZkServer server = new ZkServer(other, true)) {
      assertThat(
              server
                  .client()
                  .getData("/kafka/brokers/topics/orders/partitions/1/state", false, null))
          .asString()
          .contains("32");
    }
  }

  @Test
  void aDamagedSnapshotIsReplacedByAnOlderOneAndTheLogs() throws Exception {
    MetadataCopy whole = read(directory);
    Path newest = files("snapshots").get(1);
    byte[] bytes = Files.readAllBytes(newest);
    bytes[bytes.length / 2] ^= 1;
    Files.write(newest, bytes);

    assertThat(read(directory).files()).doesNotContainKey(newest.toString());
    assertThat(read(directory).kafka()).isEqualTo(whole.kafka());
  }

  @Test
  void transactionsAfterAMissingLogDoNotCount() throws Exception {
    Files.delete(files("snapshots").get(1));
    Files.delete(files("log").get(0));
    assertThat(read(directory).end()).isEqualTo(new LogEnd(0, 0));

    Files.delete(files("snapshots").get(0));
    assertThat(read(directory).problem()).endsWith("has no valid snapshot");
  }

  @ParameterizedTest
  @ValueSource(strings = {".gz", ".snappy"})
  void aCompressedSnapshotIsRead(String extension) throws Exception {
    MetadataCopy plain = read(directory);
    Path newest = files("snapshots").get(1);
    SnapStream.setStreamMode(SnapStream.getStreamMode(newest + extension));
    try (var out = SnapStream.getOutputStream(Path.of(newest + extension).toFile(), false)) {
      Files.copy(newest, out);
    } finally {
      SnapStream.setStreamMode(SnapStream.StreamMode.CHECKED);
    }
    Files.delete(newest);

    assertThat(read(directory).files()).containsKey(newest + extension);
    assertThat(read(directory).kafka()).isEqualTo(plain.kafka());
  }

  @ParameterizedTest
  @CsvSource({"-1, false", "0, true"})
  void theControllersLeadOnceTheyHaveWrittenTheirOffset(int offset, boolean isLed)
      throws Exception {
    try (ZkServer server = new ZkServer(directory, true)) {
      server.create("/kafka/migration", "{\"kraft_metadata_offset\":" + offset + "}");
      server.flush();
    }

    assertThat(read(directory).kafka().followsControllers()).isEqualTo(isLed);
  }
}
