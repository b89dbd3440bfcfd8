package io.groundwork.agent.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.groundwork.agent.damage.MemberFiles.Harm;
import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Fallback;
import io.groundwork.agent.query.DamagedFiles.Segments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.Adler32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ZooKeeperFilesTest {
  private static final String EPOCHS = "version-2/currentEpoch version-2/acceptedEpoch";
  private static final String ALL = "myid version-2 version-2";
  private static final String OLD_SNAPSHOT = "version-2/snapshot.0";
  private static final String SNAPSHOT = "version-2/snapshot.c00000005";
  private static final String OLD_LOG = "version-2/log.100000001";
  private static final String LOG = "version-2/log.c00000001";

  private MemberFiles files;

  @BeforeEach
  void writeADataDirectory(@TempDir Path directory) throws IOException {
    files = new MemberFiles(directory);
    files.write("myid", "2\n");
    files.write("version-2/currentEpoch", "12");
    files.write("version-2/acceptedEpoch", "12");
    byte[] body = "ZKSN and the tree, or a transaction".getBytes(StandardCharsets.US_ASCII);
    Adler32 sum = new Adler32();
    sum.update(body);
    byte[] checksum = ByteBuffer.allocate(8).putLong(sum.getValue()).array();
    for (String name : List.of(OLD_SNAPSHOT, SNAPSHOT)) {
      files.write(name, body, checksum, new byte[] {0, 0, 0, 1, '/'});
    }
    for (String name : List.of(OLD_LOG, LOG)) {
      byte[] header = ByteBuffer.allocate(16).putInt(0x5a4b4c47).putInt(2).array();
      byte[] length = ByteBuffer.allocate(4).putInt(body.length).array();
      files.write(name, header, checksum, length, body, new byte[] {'B'}, new byte[14]);
    }
  }

  private List<String> found() {
    return files.found("zookeeper", Segments.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "myid, EMPTY, myid",
    "myid, ZERO, myid",
    "version-2/currentEpoch, EMPTY, " + EPOCHS,
    "version-2/acceptedEpoch, ZERO, " + EPOCHS,
    LOG + ", EMPTY, " + ALL,
    LOG + ", ZERO, " + ALL,
    LOG + ", FLIP, " + ALL
  })
  void aFileThatStopsAMemberIsNamedWithItsParts(String name, Harm harm, String parts)
      throws IOException {
    files.harm(name, harm);

    assertThat(found()).containsExactly(name + ": " + parts);
  }

  @ParameterizedTest
  @CsvSource({"version-2/currentEpoch", "version-2/acceptedEpoch"})
  void anEpochThatHasLostADigitIsNamed(String name) throws IOException {
    files.write(name, "1");

    assertThat(found()).containsExactly(name + ": " + EPOCHS);
  }

  @ParameterizedTest
  @EnumSource
  void snapshotsAreNamedOnlyIfNoneCanBeRead(Harm harm) throws IOException {
    files.harm(SNAPSHOT, harm);
    assertThat(found()).isEmpty();

    files.harm(OLD_SNAPSHOT, harm);
    assertThat(found()).containsExactly(SNAPSHOT + ": " + ALL, OLD_SNAPSHOT + ": " + ALL);
  }

  @Test
  void aLogThatWasNeededAtTheStopIsMissedUnlessAllAreGone(@TempDir Path root) throws IOException {
    MemberFiles host = new MemberFiles(root);
    QuorumLogs noted = new QuorumLogs("zookeeper.service");
    host.write(
        noted.file().substring(1),
        Files.readString(Path.of("src/test/resources/data-logs-1/data-logs.zookeeper.service")));
    host.write("data/version-2/log.1000000001", Files.readAllBytes(files.directory().resolve(LOG)));
    DataFiles data = new DataFiles(new LiveView(root, new SystemCommands()), Duration.ofMinutes(1));
    ZooKeeperFiles search = new ZooKeeperFiles(data, List.of("/data"), false);

    assertThat(search.find())
        .extracting(DamagedFile::path, DamagedFile::fallback)
        .containsExactly(
            tuple("/data/version-2/log.f00000001", new Fallback.Without(List.of(noted.file()))));

    assertThat(search.gaps()).contains("log.f00000001");

    Files.delete(root.resolve("data/version-2/log.1000000001"));
    assertThat(search.gaps()).isEmpty();
    assertThat(search.find()).isEmpty();
  }

  @Test
  void aCutLogAndOneBeforeTheSnapshotStopNothing() throws IOException {
    files.harm(LOG, Harm.CUT);
    files.harm(OLD_LOG, Harm.ZERO);

    assertThat(found()).isEmpty();
  }
}
