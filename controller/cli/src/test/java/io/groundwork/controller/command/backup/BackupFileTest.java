package io.groundwork.controller.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFileTest {
  private static final Path FROZEN = Path.of("src/test/resources/backup-1/prod.tar.gpg");

  private final Backup backup = SampleBackup.create();
  @TempDir private Path folder;

  private BackupFile file() {
    return new BackupFile(folder.resolve("prod.tar.gpg"), SampleBackup.PASSPHRASE);
  }

  /** Writes a file whose key is cheap, so that a test can open it often. */
  private byte[] encrypt(OpenPgp.Writer plain) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new OpenPgp(SampleBackup.PASSPHRASE, 0).encrypt(out, plain);
    Files.write(file().path(), out.toByteArray());
    return out.toByteArray();
  }

  private byte[] write(Backup content) throws IOException {
    return encrypt(
        plain -> BackupTar.write(content, out -> out.write(SampleBackup.SNAPSHOT), plain));
  }

  private void assertSample(Backup read) {
    assertThat(read.kafka()).isEqualTo(backup.kafka());
    assertThat(read.etcd()).isEqualTo(backup.etcd());
    assertThat(read.folder()).usingRecursiveComparison().isEqualTo(backup.folder());
    assertThat(read.describe()).isEqualTo(backup.describe());
  }

  private String run(String... command) throws Exception {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private void gpg(String arguments) throws Exception {
    Files.writeString(folder.resolve("passphrase"), SampleBackup.PASSPHRASE.reveal());
    run(
        ("gpg --homedir . --batch --no-autostart --pinentry-mode loopback --passphrase-file passphrase "
                + arguments)
            .split(" ", -1));
  }

  @Test
  void theSampleOfFormat1Opens() {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();

    assertSample(new BackupFile(FROZEN, SampleBackup.PASSPHRASE).read(snapshot));
    assertThat(snapshot.toByteArray()).isEqualTo(SampleBackup.SNAPSHOT);
  }

  @Test
  void theSampleOfFormat2SaysThatItIsIncomplete() {
    var frozen =
        new BackupFile(
            Path.of("src/test/resources/backup-2/prod.incomplete.tar.gpg"),
            SampleBackup.PASSPHRASE);

    Backup read = frozen.read();

    assertThat(read.kafka()).isEqualTo(backup.kafka());
    assertThat(read.describe().get(0)).startsWith("incomplete backup of prod");
    assertThat(read.warnings()).map(Event.Finding::seen).containsExactly("it lacks groups");
  }

  @Test
  void aBackupOfFormat1IsSetAsideWhenItsFilesHaveVanished() throws IOException {
    Files.copy(FROZEN, file().path());
    Path aside = new BackupSiblings(file().path()).dated(backup.created());
    Files.copy(FROZEN, new BackupSiblings(file().path()).dated(backup.created().minusSeconds(60)));
    List<Event> events = new ArrayList<>();

    new BackupRotation(file(), "prod", 1, events::add)
        .write(SampleBackup.withFiles(), out -> out.write(SampleBackup.SNAPSHOT), false);

    assertThat(aside).hasSameBinaryContentAs(FROZEN);
    assertThat(events.toString()).contains("3 files vanished", aside + " --files DIR");
  }

  @Test
  void gpgAndTarOpenABackupThatOnlyItsOwnerCanRead() throws Exception {
    file().write(backup, out -> out.write(SampleBackup.SNAPSHOT));

    gpg("--output plain.tar --decrypt prod.tar.gpg");
    run("tar", "-xf", "plain.tar");

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file().path())))
        .isEqualTo("rw-------");
    assertThat(folder.resolve("files/prod-authority/authority.key")).hasContent("a key");
    assertThat(folder.resolve("etcd.db")).hasBinaryContent(SampleBackup.SNAPSHOT);
    assertThat(Files.readString(folder.resolve("kafka/topics.jsonl")))
        .contains("\"name\":\"orders\"");
  }

  @Test
  void aBackupThatGpgHasEncryptedAgainOpens() throws Exception {
    write(backup);
    gpg("--output plain.tar --decrypt prod.tar.gpg");

    gpg("--yes --s2k-count 65536 --cipher-algo AES256 --output prod.tar.gpg --symmetric plain.tar");

    assertThat(BackupFile.existing(file().path().toString())).isEqualTo(file().path());
    assertSample(file().read());
  }

  @Test
  void aWrongPassphraseIsNamed() throws IOException {
    write(backup);

    assertThatThrownBy(new BackupFile(file().path(), new Secret("another"))::read)
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("the passphrase is wrong");
  }

  @Test
  void aWrongPassphraseIsNamedForAFileThatGnuPgHasEncrypted() throws IOException {
    // From gpg --symmetric, which stores no session key whose cipher would give the mistake away.
    String message =
        "jA0ECQMIkQUym0Y57Mpg0jYB5KOvQFacxDpBtDg5ADe/yCJsM710vnWh"
            + "M5nIFW1Ho56KOMm9q82CPuotm9FStL2L1cvvPIE=";
    Files.write(file().path(), Base64.getDecoder().decode(message));

    assertThatThrownBy(new BackupFile(file().path(), new Secret("another"))::read)
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("the passphrase is wrong");
  }

  @Test
  void aFileThatEndsEarlyIsCalledTruncated() throws IOException {
    byte[] whole = write(backup);

    for (int length = 1;
        length < whole.length;
        length += length < 50 || length > whole.length - 60 ? 1 : 37) {
      Files.write(file().path(), Arrays.copyOf(whole, length));
      assertThatThrownBy(file()::read, "%d of %d bytes", length, whole.length)
          .isInstanceOf(InvalidInputException.class)
          .hasMessageContaining("truncated or damaged");
    }
  }

  @Test
  void aChangedByteIsNoticed() throws IOException {
    byte[] whole = write(backup);

    for (int at = whole.length - 1; at > 0; at -= 23) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      Files.write(file().path(), changed);
      assertThatThrownBy(file()::read, "byte %d", at).isInstanceOf(InvalidInputException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"../.profile", "a/../../b", "/etc/passwd", "."})
  void aNameThatLeadsOutOfTheFolderIsRefused(String name) throws IOException {
    write(SampleBackup.withFiles(SampleBackup.file(name, "text")));

    assertThatThrownBy(file()::read).hasMessageContaining("leads out of the archive");
  }

  @Test
  void aNewerFormatIsNamed() throws IOException {
    byte[] manifest = "{\"format\":3}".getBytes(StandardCharsets.UTF_8);
    encrypt(plain -> {
      TarArchiveOutputStream tar = new TarArchiveOutputStream(plain);
      TarArchiveEntry entry = new TarArchiveEntry("backup.json");
      entry.setSize(manifest.length);
      tar.putArchiveEntry(entry);
      tar.write(manifest);
      tar.closeArchiveEntry();
      tar.finish();
    });

    assertThatThrownBy(file()::read)
        .hasMessageContaining(
            "it has format 3, and this version of Groundwork reads up to format 2");
  }

  @Test
  void aBackupThatDoesNotReadBackLeavesTheEarlierOneAndNoOtherFile() throws IOException {
    byte[] earlier = write(backup);
    Path killed = Files.createFile(folder.resolve(".groundwork-backup-1.part"));
    Files.setLastModifiedTime(killed, FileTime.from(Instant.now().minus(Duration.ofDays(1))));

    assertThatThrownBy(
            () -> file().write(backup, out -> out.write(new byte[SampleBackup.SNAPSHOT.length])))
        .hasMessageContaining("does not have its digest");

    assertThat(file().path()).hasBinaryContent(earlier);
    assertThat(folder.toFile().list()).containsExactly("prod.tar.gpg");
  }

  @Test
  void onlyTheSameClustersBackupIsReplaced() throws IOException {
    file().requireEarlierBackupOf("staging");
    write(backup);
    file().requireEarlierBackupOf(backup.cluster());

    assertThatThrownBy(() -> file().requireEarlierBackupOf("staging"))
        .hasMessageContaining("it is the backup of " + backup.cluster());
    Files.writeString(file().path(), "Änderungen");
    assertThatThrownBy(() -> file().requireEarlierBackupOf(backup.cluster()))
        .hasMessageContaining("no whole backup");
  }

  @Test
  void anotherKindOfFileIsNeitherReadNorReplaced() throws IOException {
    String inventory = Files.writeString(folder.resolve("hosts.yaml"), "cluster: prod").toString();

    assertThatThrownBy(() -> BackupFile.existing(inventory)).hasMessageContaining("not a backup");
    assertThatThrownBy(() -> BackupFile.existing(inventory + "x"))
        .hasMessageContaining("no such file");
    assertThatThrownBy(() -> BackupFile.replaceable(inventory))
        .hasMessageContaining("not an earlier backup");
    assertThatThrownBy(() -> BackupFile.replaceable(folder.toString()))
        .hasMessageContaining("not an earlier backup");
    assertThatThrownBy(() -> BackupFile.replaceable(folder + "/a/b"))
        .hasMessageContaining("not a folder that you can write");
  }

  private Backup with(Backup.Kafka kafka, Backup.Etcd etcd) {
    return new Backup(
        "prod", Instant.EPOCH, "", Backup.Folder.NONE, kafka, etcd, List.of(), List.of());
  }

  private static Backup.Kafka newKafka(Group... groups) {
    return new Backup.Kafka(
        "new",
        List.of(),
        List.of(),
        Set.of(),
        Set.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(groups));
  }

  @Test
  void theBackupOfAFormerClusterWithTheSameNameMustBeMovedAway() throws IOException {
    write(backup);
    BackupIndex earlier = file().requireEarlierBackupOf("prod");
    var authority = new EtcdAnswer.NodeFile("/etc/kubernetes/pki/ca.crt", 0644, "bmV3", "");
    var newEtcd =
        new Backup.Etcd(
            backup.etcd().snapshot(), Map.of("cp1", new EtcdAnswer.NodeFiles(List.of(authority))));

    file().requireSameClusters(earlier, backup);
    for (Backup next :
        List.of(
            with(newKafka(), backup.etcd()),
            with(backup.kafka(), newEtcd),
            with(backup.kafka(), null))) {
      assertThatThrownBy(() -> file().requireSameClusters(earlier, next))
          .hasMessageContaining("Move that file away");
    }

    Files.move(file().path(), folder.resolve("former.tar.gpg"));
    assertThat(file().requireEarlierBackupOf("prod")).isNull();
  }

  @Test
  void theLeaderEpochsOfOffsetsAreKept() throws IOException {
    Group group =
        new Group(
            "billing", Map.of("orders", Map.of(0, 7L)), Map.of(), Map.of("orders", Map.of(0, 4L)));

    write(with(newKafka(group), null));

    assertThat(file().read().kafka().groups()).containsExactly(group);
    var frozen = new BackupFile(FROZEN.resolveSibling("epochs.tar.gpg"), SampleBackup.PASSPHRASE);
    assertThat(frozen.read().kafka().groups()).containsExactly(group);
  }

  @Test
  void aPassphraseThatTheLocaleHasGarbledIsRefused() {
    byte[] typed = SampleBackup.PASSPHRASE.reveal().getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> Passphrase.checked(new String(typed, StandardCharsets.US_ASCII), ""))
        .hasMessageContaining("Set LC_ALL");
    assertThat(Passphrase.checked(new String(typed, StandardCharsets.UTF_8), "").reveal())
        .isEqualTo(SampleBackup.PASSPHRASE.reveal());
  }
}
