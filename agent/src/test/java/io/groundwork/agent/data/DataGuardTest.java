package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.node.LiveView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script of the guard on real directories, and compares it with the record's verdict. */
class DataGuardTest {
  private static final String NFS = "nfs-server.service";
  private static final String ZOOKEEPER = "zookeeper.service";
  private static final String UNIT = "own.service";

  @TempDir Path root;
  private Path data;
  private Path exports;

  @BeforeEach
  void createData() throws IOException {
    data = Files.createDirectory(root.resolve("data"));
    Files.createFile(data.resolve("file"));
    exports = root.resolve("exports");
    Path exportfs = Files.createDirectory(root.resolve("bin")).resolve("exportfs");
    Files.writeString(exportfs, "#!/bin/sh\ncp " + exports + " " + root.resolve("served") + "\n");
    assertThat(exportfs.toFile().setExecutable(true)).isTrue();
  }

  /** The temporary directory may be in memory, so what is expected is set here. */
  private RecordedDirectory entry(Kind kind, String unit, FileSystemId fileSystem)
      throws IOException {
    return new RecordedDirectory(
        "own",
        new DataDirectory(data.toString(), kind, unit),
        true,
        fileSystem,
        kind.staysFilled()
            ? RecordedDirectory.Expected.FILES
            : RecordedDirectory.Expected.SAME_DIRECTORY,
        new LiveView().directoryState(data.toString()).inode());
  }

  private FileSystemId fileSystem(String event) throws IOException {
    return event.equals("unmounted")
        ? new FileSystemId(data.toString(), "xfs", "6f0c1c0e")
        : new LiveView().directoryState(data.toString()).fileSystem();
  }

  private void happen(String event) throws IOException {
    if (event.equals("moved") || event.equals("replaced")) {
      Files.move(data, root.resolve("away"));
    }
    if (event.equals("replaced")) {
      Files.createFile(Files.createDirectories(data.resolve("lost+found")).resolve("#12"));
      Files.createDirectories(data.resolve("made/by a pod"));
    }
    if (event.equals("nested")) {
      Files.move(
          data.resolve("file"), Files.createDirectories(data.resolve("a/b")).resolve("file"));
    }
    if (event.equals("emptied")) {
      Files.move(data.resolve("file"), data.resolve(DirectoryState.RESERVE + 1));
    }
  }

  private int guard(RecordedDirectory entry, String... arguments) throws Exception {
    DataRecord record = new DataRecord(List.of(entry));
    Path script = root.resolve("guard");
    Files.writeString(script, new DataGuard(record).files().get(DataGuard.PROGRAM));
    Path file = Files.writeString(root.resolve("record"), record.text());
    List<String> command = new ArrayList<>(List.of("sh", script.toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of(file.toString(), exports.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(root.resolve("errors").toFile());
    builder.environment().merge("PATH", root + "/bin", (old, own) -> own + ":" + old);
    return builder.start().waitFor();
  }

  @ParameterizedTest
  @CsvSource({
    "MEMBER, nothing, , 0",
    "MEMBER, nested, , 0",
    "MEMBER, moved, is gone, 1",
    "MEMBER, emptied, is empty, 1",
    "MEMBER, unmounted, lies on another file system, 1",
    "STORE, moved, is gone, 1",
    "POD_STORE, emptied, is empty, 1",
    "POD_STORE, moved, is gone, 0",
    "VOLUME, moved, is gone, 0",
    "VOLUME, emptied, , 0",
    "VOLUME, replaced, was replaced by an empty directory, 1",
    "VOLUME, unmounted, lies on another file system, 1"
  })
  void aUnitStartsOnlyIfNothingCanTakeAnEmptyDirectoryForTheData(
      Kind kind, String event, String difference, int exit) throws Exception {
    RecordedDirectory entry = entry(kind, UNIT, fileSystem(event));
    happen(event);

    assertThat(guard(entry, "other.service")).isZero();
    assertThat(guard(entry, UNIT)).isEqualTo(exit);
    String errors = Files.readString(root.resolve("errors"));
    assertThat(errors)
        .matches(exit == 0 ? "" : "(?s)data-gone: \\Q" + data + " " + difference + ";\\E.*");
    assertThat(
            entry
                .difference(new LiveView().directoryState(data.toString()))
                .map(text -> text.substring(data.toString().length() + 1).split("[,;]", -1)[0])
                .orElse(null))
        .isEqualTo(difference);
  }

  /** The test writes the record just before each start, so the identity is given another age. */
  @ParameterizedTest
  @CsvSource({"true, -60, 0", "false, -60, 1", "false, 60, 0"})
  void aControllerWithoutItsLogStartsOnlyIfItWasJustFormatted(boolean hasLog, int seconds, int exit)
      throws Exception {
    String unit = "kafka-controller.service";
    Files.setLastModifiedTime(
        Files.createFile(data.resolve("meta.properties")),
        FileTime.from(Instant.now().plusSeconds(seconds)));
    Path log = Files.createDirectory(data.resolve("__cluster_metadata-0"));
    Files.createFile(log.resolve(hasLog ? "00000000000000000000.log" : "quorum-state"));

    assertThat(guard(entry(Kind.MEMBER, unit, fileSystem("nothing")), unit)).isEqualTo(exit);
    assertThat(Files.readString(root.resolve("errors")))
        .matches(exit == 0 ? "" : "(?s)data-gone: .*/meta.properties has no metadata log.*");
  }

  private RecordedDirectory zooKeeperWith(String... names) throws IOException {
    Files.createDirectory(data.resolve("version-2"));
    for (String name : names) {
      Files.writeString(data.resolve("version-2/" + name), "data");
    }
    return entry(Kind.MEMBER, ZOOKEEPER, fileSystem("nothing"));
  }

  @ParameterizedTest
  @CsvSource({"log.100000001, 0", "log.f00000001, 1", "log.1000000001, 1"})
  void zooKeeperStartsOnlyWithTheLogsThatItNeededAtItsStop(String deleted, int exit)
      throws Exception {
    RecordedDirectory entry =
        zooKeeperWith(
            "snapshot.0", "log.100000001", "log.f00000001", "snapshot.f00000005", "log.1000000001");
    assertThat(guard(entry, "--stopped", ZOOKEEPER)).isZero();
    Path noted = root.resolve("record-logs." + ZOOKEEPER);
    Path sample = Path.of("src/test/resources/data-logs-1/data-logs." + ZOOKEEPER);
    assertThat(noted).hasSameTextualContentAs(sample);

    Files.delete(data.resolve("version-2/" + deleted));

    assertThat(guard(entry, ZOOKEEPER)).isEqualTo(exit);
    assertThat(guard(entry, "--stopped", ZOOKEEPER)).isZero();
    assertThat(noted).hasSameTextualContentAs(sample);
    assertThat(root.resolve("record-offsets")).doesNotExist();
  }

  @Test
  void zooKeeperMayPurgeLogsWhileItRunsButNotLoseAllOnceItHadOne() throws Exception {
    RecordedDirectory entry = zooKeeperWith("snapshot.100000005");
    assertThat(guard(entry, "--stopped", ZOOKEEPER)).isZero();
    assertThat(guard(entry, ZOOKEEPER)).isZero();

    Path log = Files.createFile(data.resolve("version-2/log.100000006"));
    assertThat(guard(entry, "--stopped", ZOOKEEPER)).isZero();
    assertThat(guard(entry, ZOOKEEPER)).isZero();
    log = Files.move(log, log.resolveSibling("log.200000001"));
    Files.move(log.resolveSibling("snapshot.100000005"), log.resolveSibling("snapshot.200000003"));
    assertThat(guard(entry, ZOOKEEPER)).isZero();

    Files.delete(log);
    assertThat(guard(entry, "--stopped", ZOOKEEPER)).isZero();
    assertThat(guard(entry, ZOOKEEPER)).isOne();
    assertThat(root.resolve("errors")).content().contains("has lost the log version-2/log.*");
  }

  @ParameterizedTest
  @CsvSource({"'broker,controller', 1", "broker, 0"})
  void aBrokerNeedsItsMetadataLogOnlyIfItAlsoVotes(String roles, int exit) throws Exception {
    String unit = OffsetsAtStop.UNIT;
    Path started = Files.createDirectories(root.resolve("started/" + unit + "/etc/kafka"));
    Files.writeString(started.resolve("server.properties"), "process.roles=" + roles + "\n");
    Path log = Files.createDirectory(data.resolve("__cluster_metadata-0")).resolve("0.log");
    RecordedDirectory entry = entry(Kind.MEMBER, unit, fileSystem("nothing"));
    Files.createFile(log);
    assertThat(guard(entry, "--running", unit)).isZero();

    Files.delete(log);

    assertThat(guard(entry, unit)).isEqualTo(exit);
  }

  @ParameterizedTest
  @CsvSource({
    "MEMBER, emptied, 1",
    "MEMBER, moved, 1",
    "MEMBER, unmounted, 0",
    "STORE, emptied, 0"
  })
  void theFirstFileOfARestoreDoesNotStartAMemberButALateMountDoes(Kind kind, String event, int exit)
      throws Exception {
    RecordedDirectory entry = entry(kind, UNIT, fileSystem(event));
    happen(event);
    assertThat(guard(entry, UNIT)).isOne();

    Files.createFile(Files.createDirectories(data).resolve("meta.properties"));
    assertThat(guard(entry(kind, UNIT, fileSystem("nothing")), UNIT)).isEqualTo(exit);
    assertThat(guard(entry, "other.service")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "12, true", "1020, false", "10485756, false"})
  void aStopThatLeftATimeIndexOpenDoesNotCountAsClean(int bytes, boolean isClean) throws Exception {
    byte[] oneEntry = ByteBuffer.allocate(12).putLong(1_700_000_000_000L).array();
    Path partition = Files.createDirectory(data.resolve("orders-0"));
    Files.write(partition.resolve("0.timeindex"), oneEntry);
    Files.write(partition.resolve("9.timeindex"), Arrays.copyOf(oneEntry, bytes));
    Path marker = Files.createFile(data.resolve(".kafka_cleanshutdown"));
    assertThat(guard(entry(Kind.MEMBER, UNIT, fileSystem("nothing")), UNIT)).isZero();
    assertThat(Files.exists(marker)).isEqualTo(isClean);
  }

  @ParameterizedTest
  @CsvSource({"orders-0, false", "__cluster_metadata-0, true"})
  void kafkaRecoversASegmentThatHasChangedSinceItsCleanStop(String partition, boolean isClean)
      throws Exception {
    Files.setLastModifiedTime(
        Files.createFile(data.resolve(".kafka_cleanshutdown")), FileTime.fromMillis(1000));
    SegmentFiles.write(data.resolve(partition), 0, 1);

    assertThat(guard(entry(Kind.MEMBER, UNIT, fileSystem("nothing")), UNIT)).isZero();

    assertThat(Files.exists(data.resolve(".kafka_cleanshutdown"))).isEqualTo(isClean);
  }

  @Test
  void aTimeIndexOfZerosGoesWithItsOffsetIndexSoThatKafkaBuildsBothAgain() throws Exception {
    Path partition = data.resolve("orders-0");
    SegmentFiles.write(partition, 0, 1);
    SegmentFiles.write(partition, 10, 2);
    Files.write(partition.resolve("00000000000000000000.timeindex"), new byte[24]);

    assertThat(guard(entry(Kind.MEMBER, UNIT, fileSystem("nothing")), UNIT)).isZero();

    assertThat(partition.toFile().list())
        .containsExactlyInAnyOrder(
            "00000000000000000000.log",
            "00000000000000000010.log",
            "00000000000000000010.index",
            "00000000000000000010.timeindex");
  }

  @ParameterizedTest
  @CsvSource({"team, team", "our team, our\\040team"})
  void onlyTheExportThatIsGoneIsWithheldUntilItIsBack(String name, String escaped)
      throws Exception {
    data = Files.move(data, root.resolve(name));
    Path written = root.resolve(escaped);
    String other = written + "2 a(rw)\n";
    String own = written + " a(rw)\n" + written + " *(ro)\n";
    Files.writeString(exports, "# head\n" + own + other);
    RecordedDirectory entry = entry(Kind.EXPORT, NFS, fileSystem("nothing"));
    happen("moved");

    assertThat(guard(entry, NFS)).isZero();
    assertThat(guard(entry, NFS)).isZero();
    assertThat(root.resolve("served"))
        .hasContent("# head\n" + own.replaceAll("(?m)^/", "# data gone: /") + other);

    Files.move(root.resolve("away"), data);
    assertThat(guard(entry, NFS)).isZero();
    assertThat(root.resolve("served")).hasContent("# head\n" + own + other);
  }

  @Test
  void aUnitStartsAfterTheDiskOfItsData() throws IOException {
    FileSystemId disk = new FileSystemId("/srv/old-1 ä", "xfs", "6f0c1c0e");

    assertThat(new DataGuard(new DataRecord(List.of(entry(Kind.EXPORT, NFS, disk)))).files())
        .extractingByKey("/etc/systemd/system/" + NFS + ".d/" + DataGuard.DROP_IN)
        .asString()
        .contains(
            "[Unit]\nAfter=srv-old\\x2d1\\x20\\xc3\\xa4.mount\nWants=groundwork-disk-wait@nfs-server.service\n[Service]");
  }

  @Test
  void aWorkerWaitsForItsLateDiskButIsNotGuarded() throws IOException {
    String unit = "kafka-connect.service";
    var onDisk = entry(Kind.SCRATCH, unit, new FileSystemId("/data", "xfs", ""));
    var onRoot = entry(Kind.SCRATCH, unit, new FileSystemId("/", "xfs", ""));

    assertThat(new DataGuard(new DataRecord(List.of(onRoot))).files())
        .containsOnlyKeys(DiskWait.PROGRAM, DiskWait.TEMPLATE);
    assertThat(new DataGuard(new DataRecord(List.of(onDisk))).files())
        .containsKeys(DiskWait.PROGRAM, DiskWait.TEMPLATE)
        .extractingByKey("/etc/systemd/system/" + unit + ".d/" + DataGuard.DROP_IN)
        .asString()
        .endsWith("After=data.mount\nWants=groundwork-disk-wait@kafka-connect.service\n");
  }

  @Test
  void theNfsServerDoesNotWaitForAnNfsMount() throws IOException {
    RecordedDirectory export = entry(Kind.EXPORT, NFS, new FileSystemId("/mnt", "nfs4", ""));

    assertThat(new DataGuard(new DataRecord(List.of(export))).files().values())
        .noneMatch(text -> text.contains("After="));
  }

  @Test
  void anExportThatWaitsForItsMountPointIsLeftToTheServer() throws Exception {
    String waiting = data + " a(rw,mountpoint=" + data + ")\n";
    Files.writeString(exports, waiting + data + " b(rw)\n");

    assertThat(guard(entry(Kind.EXPORT, NFS, fileSystem("unmounted")), NFS)).isZero();

    assertThat(exports).hasContent(waiting + "# data gone: " + data + " b(rw)\n");
  }

  @ParameterizedTest
  @CsvSource({
    "orders 0 600, 0",
    "orders 0 700, 0",
    "orders 0 99, 1",
    "other 0 600, 1",
    "damaged, 0"
  })
  void aBrokerDoesNotStartWithLessThanItStoppedWith(String line, int exit) throws Exception {
    String unit = OffsetsAtStop.UNIT;
    RecordedDirectory entry = entry(Kind.MEMBER, unit, fileSystem("nothing"));
    Path checkpoint =
        Files.writeString(data.resolve("replication-offset-checkpoint"), "0\n1\norders 0 600\n");
    assertThat(guard(entry, "--stopped", unit)).isZero();
    assertThat(root.resolve("record-offsets")).hasContent("format=1\norders-0 600 " + data);

    Files.writeString(checkpoint, "0\n1\n" + line + "\n");
    Files.setLastModifiedTime(checkpoint, FileTime.fromMillis(1000));
    assertThat(guard(entry, "--stopped", unit)).isZero();

    assertThat(guard(entry, unit)).isEqualTo(exit);
    assertThat(Files.exists(root.resolve("record-offsets"))).isEqualTo(exit == 1);
    assertThat(Files.exists(root.resolve("record-held." + unit))).isEqualTo(exit == 1);
  }

  @Test
  void aBrokerWithoutAQuorumOutlastsKafkasWaitOfFiveMinutes() throws IOException {
    RecordedDirectory logs = entry(Kind.MEMBER, "kafka.service", new FileSystemId("/", "xfs", ""));

    assertThat(new DataGuard(new DataRecord(List.of(logs))).files())
        .extractingByKey(BrokerStopLimit.PATH)
        .asString()
        .contains("[Service]\nTimeoutStopSec=540\n");
  }
}
