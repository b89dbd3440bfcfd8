package io.groundwork.agent.damage;

import static io.groundwork.agent.damage.MemberFiles.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.damage.MemberFiles.Harm;
import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Fallback;
import io.groundwork.agent.query.DamagedFiles.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class KafkaFilesTest {
  private static final String LOG = "__cluster_metadata-0";
  private static final String SNAPSHOT = LOG + "/00000000000000000007-0000000001.checkpoint";
  private static final String OLD = "orders-0/00000000000000000000";
  private static final String NEW = "orders-0/00000000000000000020";
  private static final String REPLICA = ".kafka_cleanshutdown orders-0";
  private static final String META =
      "#\n#Mon Jan 05 10:00:00 UTC 2026\ncluster.id=5L6g3nShT-eMCtK--X86sw\ndirectory.id=vbzAkUPXTMqCPCSmSMKnLw\nnode.id=1\nversion=1\n";

  private MemberFiles files;

  @BeforeEach
  void writeALogDirectory(@TempDir Path directory) throws IOException {
    files = new MemberFiles(directory);
    files.write("meta.properties", META);
    for (String kind : List.of("recovery-point", "log-start", "replication", "cleaner")) {
      files.write(kind + "-offset-checkpoint", "0\n2\norders 0 20\norders 1 1234\n");
    }
    for (String partition : List.of("orders-0", LOG)) {
      files.write(
          partition + "/partition.metadata", "version: 0\ntopic_id: vbzAkUPXTMqCPCSmSMKnLw");
      files.write(partition + "/leader-epoch-checkpoint", "0\n3\n0 0\n2 10\n3 20\n");
    }
    for (String segment : List.of(OLD, NEW, LOG + "/00000000000000000000")) {
      files.write(segment + ".log", batch(false, "first"), batch(false, "and the second"));
      files.write(segment + ".timeindex", "twelve bytes");
    }
    for (String name : List.of(SNAPSHOT, "bootstrap.checkpoint")) {
      files.write(name, batch(true, "header"), batch(false, "records"), batch(true, "footer"));
    }
    files.write(LOG + "/quorum-state", "{\"leaderId\":3000,\"leaderEpoch\":1,\"data_version\":1}");
  }

  @Test
  void aBrokerThatAlsoVotesMissesItsSegmentsBeforeAStart(@TempDir Path root) throws IOException {
    MemberFiles host = new MemberFiles(root);
    host.write("data/meta.properties", "");
    host.write(
        "data/" + LOG + "/partition.metadata", "version: 0\ntopic_id: vbzAkUPXTMqCPCSmSMKnLw");
    var query =
        new DamagedFiles.Query(
            "kafka.service",
            List.of("/data"),
            Segments.NONE,
            null,
            60_000,
            DamagedFiles.Occasion.LOG_LOST);
    LiveView node = new LiveView(root, new SystemCommands());
    assertThat(DamagedFileSearch.answer(query, node)).isEqualTo(DamagedFiles.NONE);

    host.write(new QuorumLogs(query.unit()).file().substring(1), "format=1\n" + LOG + "/*.log\n");
    assertThat(((DamagedFiles) DamagedFileSearch.answer(query, node)).files())
        .extracting(DamagedFile::path)
        .contains("/data/" + LOG);

    host.write("data/" + LOG + "/00000000000000000000.log", "");
    assertThat(DamagedFileSearch.answer(query, node)).isEqualTo(DamagedFiles.NONE);
  }

  @Test
  void intactFilesPass() {
    assertThat(files.found("kafka", Segments.ALL)).isEmpty();
    assertThat(files.found("kafka-controller", Segments.NONE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "meta.properties, EMPTY ZERO CUT, meta.properties",
    "recovery-point-offset-checkpoint, ZERO CUT, recovery-point-offset-checkpoint",
    "log-start-offset-checkpoint, ZERO CUT, log-start-offset-checkpoint",
    "replication-offset-checkpoint, ZERO CUT, replication-offset-checkpoint",
    "cleaner-offset-checkpoint, ZERO CUT, cleaner-offset-checkpoint",
    "bootstrap.checkpoint, EMPTY ZERO CUT FLIP, bootstrap.checkpoint",
    "orders-0/partition.metadata, EMPTY ZERO CUT, " + REPLICA,
    "orders-0/leader-epoch-checkpoint, ZERO CUT, " + REPLICA,
    LOG + "/partition.metadata, EMPTY ZERO CUT, " + LOG + "/partition.metadata",
    LOG + "/quorum-state, EMPTY ZERO CUT, " + LOG + "/quorum-state",
    LOG + "/leader-epoch-checkpoint, ZERO CUT, " + LOG,
    SNAPSHOT + ", EMPTY ZERO CUT FLIP, " + LOG
  })
  void aFileThatStopsABrokerIsNamedWithItsPart(String name, String harms, String parts)
      throws IOException {
    byte[] intact = Files.readAllBytes(files.directory().resolve(name));
    for (String harm : harms.split(" ", -1)) {
      files.write(name, intact);
      files.harm(name, Harm.valueOf(harm));
      assertThat(files.found("kafka", Segments.NONE)).as(harm).containsExactly(name + ": " + parts);
    }
  }

  @Test
  void whatKafkaRepairsItselfIsNotNamed() throws IOException {
    files.harm("replication-offset-checkpoint", Harm.EMPTY);
    files.harm("orders-0/leader-epoch-checkpoint", Harm.EMPTY);
    files.harm(NEW + ".log", Harm.CUT);
    files.harm(LOG + "/00000000000000000000.log", Harm.ZERO);
    files.write(NEW + ".snapshot", "");
    files.write(LOG + "/00000000000000000001-0000000001.checkpoint", "");

    assertThat(files.found("kafka", Segments.FLUSHED)).isEmpty();
  }

  @Test
  void aMetaPropertiesThatIsCutAnywhereBeforeItsLastValueIsDamaged() {
    String endsWithCluster = "node.id=1\nversion=1\ncluster.id=5L6g3nShT-eMCtK--X86sw\n";
    for (String text : List.of(META, endsWithCluster)) {
      for (int length = 0; length < text.length() - 1; length++) {
        assertThat(KafkaTexts.isMetaProperties(text.substring(0, length)))
            .as("" + length)
            .isFalse();
      }
      assertThat(KafkaTexts.isMetaProperties(text.strip())).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    LOG + "/quorum-state, meta.properties " + LOG,
    SNAPSHOT + ", meta.properties " + LOG,
    "meta.properties, " + LOG + " meta.properties"
  })
  void aControllerLosesItsIdAndItsLogTogetherAndTheDamagedFileLast(String name, String parts)
      throws IOException {
    files.harm(name, Harm.EMPTY);

    assertThat(files.found("kafka-controller", Segments.NONE)).containsExactly(name + ": " + parts);
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedClosedSegmentIsFoundOnlyByItsChecksums(Harm harm) throws IOException {
    files.harm(OLD + ".log", harm);

    assertThat(files.found("kafka", Segments.NONE)).isEmpty();
    assertThat(files.found("kafka", Segments.FLUSHED)).containsExactly(OLD + ".log: " + REPLICA);
  }

  @Test
  void theNewestSegmentCountsAfterACleanStop() throws IOException {
    files.harm(NEW + ".log", Harm.FLIP);
    files.write(".kafka_cleanshutdown", "");

    assertThat(files.search("kafka", Segments.FLUSHED, 60_000).files())
        .extracting(DamagedFile::problem)
        .containsExactly("fails its checksum in the batch at byte 66");
  }

  @Test
  void aPreallocatedSegmentAndOneThatTheCleanerHasEmptiedPass() throws IOException {
    files.write(NEW + ".log", batch(false, "first"), new byte[20_000]);
    files.write(OLD + ".log", "");
    files.write(OLD + ".timeindex", "");

    assertThat(files.found("kafka", Segments.ALL)).isEmpty();
  }

  @Test
  void partitionsThatFindNoTimeAreListed() {
    assertThat(files.search("kafka", Segments.ALL, 0).unverified()).containsExactly("orders-0");
  }

  @Test
  void theIdOfATopicIsToBeTakenFromTheBrokersMetadata() throws IOException {
    files.harm("orders-0/partition.metadata", Harm.EMPTY);

    assertThat(files.search("kafka", Segments.NONE, 60_000).files())
        .extracting(DamagedFile::fallback)
        .singleElement()
        .isInstanceOfSatisfying(
            Fallback.TopicId.class, id -> assertThat(id.topic()).isEqualTo("orders"));
  }
}
