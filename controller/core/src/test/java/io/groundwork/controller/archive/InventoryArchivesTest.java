package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.archive.ArchiveMetadataCache.FileStamp;
import io.groundwork.controller.archive.InventoryArchives.UnusableArchivesException;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryArchivesTest {
  @TempDir Path directory;
  private InventoryArchives archives;
  private Path base;

  @BeforeEach
  void setUp() throws IOException {
    base = Files.createDirectories(directory.resolve("site"));
    archives =
        new InventoryArchives(base, directory.resolve("cache"), DownloadListener.SILENT, null);
  }

  private ArchiveSpec jdk(String location, String sha512) {
    return new ArchiveSpec("jdk", null, location, sha512, null, null);
  }

  private ArchiveSpec kafka(String location, String sha512, String sha256) {
    return new ArchiveSpec("kafka", "3.9.1", location, sha512, sha256, null);
  }

  private byte[] write(String name, SampleTarball tarball) throws IOException {
    byte[] bytes = tarball.bytes();
    Files.write(base.resolve(name), bytes);
    return bytes;
  }

  private Event.Failed failure(ArchiveSpec... specs) {
    UnusableArchivesException thrown =
        catchThrowableOfType(
            UnusableArchivesException.class, () -> archives.resolve(List.of(specs)));
    assertThat(thrown.all()).hasSize(1);
    return thrown.all().get(0);
  }

  @Test
  void relativePathsStartAtTheInventory() throws Exception {
    byte[] bytes = write("kafka.tgz", SampleTarball.kafka());
    ArchiveSpec spec = kafka("kafka.tgz", null, SampleTarball.sha256(bytes));
    ArchiveFile file = archives.resolve(List.of(spec)).get("kafka.tgz");
    assertThat(file.name()).isEqualTo("kafka.tgz");
    assertThat(file.algorithm()).isEqualTo("sha256");
    assertThat(file.size()).isEqualTo(bytes.length);
    assertThat(file.topDirectory()).isEqualTo("kafka_2.13-3.9.1");
    assertThat(file.unpackedBytes()).isBetween(300_000L, 320_000L);
    assertThat(file.release()).isEmpty();
    try (InputStream in = archives.open(file.digest())) {
      assertThat(in.readAllBytes()).isEqualTo(bytes);
    }
  }

  private static ArchiveSpec manifest(String location) {
    return new ArchiveSpec(
        "kubeadm",
        null,
        location,
        null,
        null,
        null,
        ArchiveInfo.Content.MANIFEST,
        DownloadPlace.HERE);
  }

  @Test
  void theManifestsInAFolderBecomeOneFileInTheOrderOfTheirNames() throws Exception {
    Path folder = Files.createDirectories(base.resolve("shop/old")).getParent();
    Files.writeString(folder.resolve("b.yml"), "kind: B\n");
    Files.writeString(folder.resolve("a.json"), "\uFEFF{\"kind\": \"A\"}");
    for (String other : List.of("README.md", ".hidden.yaml", "old/c.yaml")) {
      Files.writeString(folder.resolve(other), "kind: Other\n");
    }

    ArchiveFile file = archives.resolve(List.of(manifest("shop/"))).get("shop/");

    assertThat(file.text()).isEqualTo("---\n{\"kind\": \"A\"}\n---\nkind: B\n");
    try (InputStream in = archives.open(file.digest())) {
      byte[] bytes = in.readAllBytes();
      assertThat(bytes).asString().isEqualTo(file.text()).hasSize((int) file.size());
      assertThat(SampleTarball.sha256(bytes)).isEqualTo(file.digest());
    }
  }

  @Test
  void aPageOfHtmlIsNoManifest() throws Exception {
    Files.writeString(base.resolve("web.yaml"), "\n<!DOCTYPE html>\nkind: ConfigMap\n");
    assertThat(failure(manifest("web.yaml")).why()).isEqualTo("web.yaml is HTML, not a manifest");
  }

  private ArchiveSpec javaAgent(String name) throws Exception {
    String digest = SampleTarball.sha256(Files.readAllBytes(base.resolve(name)));
    return new ArchiveSpec(
        "metrics.jmx_agent",
        null,
        name,
        null,
        digest,
        null,
        ArchiveInfo.Content.JAVA_AGENT,
        DownloadPlace.HERE);
  }

  private ArchiveSpec jarWith(String attribute) throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue(attribute, "example.Exporter");
    manifest.getMainAttributes().putValue("Implementation-Version", "0.20.0");
    new JarOutputStream(Files.newOutputStream(base.resolve(attribute + ".jar")), manifest).close();
    return javaAgent(attribute + ".jar");
  }

  @Test
  void aJavaAgentMustBeAJarWithAPremainClass() throws Exception {
    assertThat(
            archives.resolve(List.of(jarWith("Premain-Class"))).get("Premain-Class.jar").release())
        .containsEntry(ArchiveInfo.AGENT_VERSION, "0.20.0");
    assertThat(failure(jarWith("Main-Class")).toString())
        .contains("no Java agent", "no Premain-Class", "components.metrics.jmx_agent.file");
    Files.writeString(base.resolve("page.jar"), "<html>Not found</html>");
    assertThat(failure(javaAgent("page.jar")).why()).contains("no Java agent");
  }

  @Test
  void theReleaseFileOfAJdkIsRead() throws Exception {
    byte[] bytes = write("jdk.tar.gz", SampleTarball.jdk());
    String url = base.resolve("jdk.tar.gz").toUri().toString();
    ArchiveFile file = archives.resolve(List.of(jdk(url, SampleTarball.sha512(bytes)))).get(url);
    assertThat(file.release()).isEqualTo(Map.of("JAVA_VERSION", "17.0.12", "OS_ARCH", "x86_64"));
  }

  @Test
  void theVersionOfTheZooKeeperInKafkasTarballIsRead() throws Exception {
    SampleTarball tarball =
        SampleTarball.kafka()
            .file("kafka_2.13-3.9.1/libs/zookeeper-3.8.4.jar", "x")
            .file("kafka_2.13-3.9.1/libs/zookeeper-jute-3.8.5.jar", "x");
    String digest = SampleTarball.sha512(write("kafka.tgz", tarball));
    ArchiveFile file = archives.resolve(List.of(kafka("kafka.tgz", digest, null))).get("kafka.tgz");
    assertThat(file.release()).isEqualTo(Map.of(ArchiveFile.ZOOKEEPER, "3.8.4"));
  }

  @Test
  void theDigestIsReadFromAFileNextToTheArchive() throws Exception {
    byte[] bytes = write("kafka.tgz", SampleTarball.kafka());
    Files.writeString(
        base.resolve("kafka.tgz.sha512"), SampleTarball.sha512(bytes) + "  kafka.tgz\n");
    ArchiveFile file = archives.resolve(List.of(kafka("kafka.tgz", null, null))).get("kafka.tgz");
    assertThat(file.digest()).isEqualTo(SampleTarball.sha512(bytes));
  }

  @Test
  void aDigestFileIsReadInUtf16AndRefusedInAnotherEncoding() throws Exception {
    String digest = SampleTarball.sha512(write("kafka.tgz", SampleTarball.kafka()));
    String text = digest + "\r\nCertUtil: ausgeführt.\r\n";
    Files.writeString(base.resolve("kafka.tgz.sha512"), text, StandardCharsets.ISO_8859_1);
    assertThat(failure(kafka("kafka.tgz", null, null)).why())
        .contains("kafka.tgz.sha512", "line 2", "save the file as UTF-8");

    Files.writeString(base.resolve("kafka.tgz.sha512"), text, StandardCharsets.UTF_16);
    ArchiveFile file = archives.resolve(List.of(kafka("kafka.tgz", null, null))).get("kafka.tgz");
    assertThat(file.digest()).isEqualTo(digest);
  }

  @Test
  void anArchiveWithoutDigestIsRejected() throws IOException {
    var _ = write("kafka.tgz", SampleTarball.kafka());
    Event.Failed failure = failure(kafka("kafka.tgz", null, null));
    assertThat(failure.why()).contains("neither in the inventory nor");
    assertThat(failure.nextStep()).contains("components.kafka.sha512");
  }

  @Test
  void aWrongDigestIsReportedAndTheArchiveKept() throws IOException {
    byte[] bytes = write("kafka.tgz", SampleTarball.kafka());
    String wrong = "0".repeat(128);
    Event.Failed failure = failure(kafka("kafka.tgz", wrong, null));
    assertThat(failure.why()).contains(wrong).contains(SampleTarball.sha512(bytes));
    assertThat(base.resolve("kafka.tgz")).exists();
  }

  @Test
  void allErrorsAreReportedAtOnce() {
    UnusableArchivesException thrown =
        catchThrowableOfType(
            UnusableArchivesException.class,
            () ->
                archives.resolve(
                    List.of(
                        jdk("no-jdk.tgz", "0".repeat(128)), kafka("no-kafka.tgz", null, null))));
    assertThat(thrown.all())
        .extracting(Event.Failed::what)
        .containsExactly("no-jdk.tgz", "no-kafka.tgz");
  }

  @Test
  void aTruncatedArchiveIsRejected() throws IOException {
    byte[] whole = SampleTarball.jdk().bytes();
    byte[] half = Arrays.copyOf(whole, whole.length / 2);
    Files.write(base.resolve("half.tgz"), half);
    assertThat(failure(jdk("half.tgz", SampleTarball.sha512(half))).why())
        .contains("not a complete .tar.gz")
        .contains("is incomplete");
  }

  @Test
  void aFileWithoutGzipHeaderIsRejected() throws IOException {
    byte[] page = "<html>Sorry, this mirror moved.</html>".getBytes(StandardCharsets.UTF_8);
    Files.write(base.resolve("page.tgz"), page);
    assertThat(failure(jdk("page.tgz", SampleTarball.sha512(page))).why())
        .endsWith("it is not compressed with gzip");
  }

  @Test
  void differentDigestsForOneArchiveAreRejected() throws IOException {
    byte[] bytes = write("kafka.tgz", SampleTarball.kafka());
    Event.Failed failure =
        failure(
            kafka("kafka.tgz", SampleTarball.sha512(bytes), null),
            kafka("kafka.tgz", null, SampleTarball.sha256(bytes)));
    assertThat(failure.why()).contains("different digests");
  }

  @Test
  void anArchiveIsVerifiedAgainOnlyAfterItChanged() throws Exception {
    byte[] bytes = write("kafka.tgz", SampleTarball.kafka());
    Path file = base.resolve("kafka.tgz");
    ExpectedDigest digest = ExpectedDigest.sha512(SampleTarball.sha512(bytes));
    ArchiveMetadataCache archiveMetadataCache =
        new ArchiveMetadataCache(directory.resolve("known"));
    FileStamp now = FileStamp.of(file);
    ArchiveInfo archiveInfo = ArchiveInfo.of(file, ArchiveInfo.Content.RELEASE);
    archiveMetadataCache.put(
        file, digest.kind(), now, new ArchiveMetadataCache.Entry(digest.hex(), archiveInfo));
    assertThat(archiveMetadataCache.get(file, digest.kind(), FileStamp.of(file)))
        .hasValue(new ArchiveMetadataCache.Entry(digest.hex(), archiveInfo));

    byte[] other = bytes.clone();
    other[100] ^= 1;
    FileTime time = Files.getLastModifiedTime(file);
    Files.write(file, other);
    Files.setLastModifiedTime(file, time);
    assertThat(archiveMetadataCache.get(file, digest.kind(), FileStamp.of(file))).isEmpty();
  }

  @Test
  void anInvalidCacheEntryIsIgnored() throws Exception {
    byte[] bytes = write("kafka.tgz", SampleTarball.kafka());
    ArchiveSpec spec = kafka("kafka.tgz", SampleTarball.sha512(bytes), null);
    var _ = archives.resolve(List.of(spec));
    Path known = Files.createDirectories(directory.resolve("cache/known"));
    try (var files = Files.list(known)) {
      for (Path one : files.toList()) {
        Files.writeString(one, "\\u00zz");
      }
    }
    assertThat(archives.resolve(List.of(spec))).containsKey("kafka.tgz");
  }

  @Test
  void aPasswordInAUrlIsNotShown() {
    Event.Failed failure = failure(kafka("http://me:hidden@mirror.invalid/k.tgz", null, null));
    assertThat(failure.what()).isEqualTo("http://mirror.invalid/k.tgz");
    assertThat(failure.what() + failure.why() + failure.nextStep()).doesNotContain("hidden");
  }
}
