package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.download.DownloadRetries;
import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.download.HostDownloader;
import io.groundwork.controller.component.ArchiveSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Downloads as a host does. */
@Timeout(60)
class HostDownloaderTest {
  private static final byte[] BYTES = SampleTarball.kafka().bytes();

  @TempDir Path home;
  private final LoopbackMirror mirror = new LoopbackMirror();
  private HostDownloader downloader;

  @BeforeEach
  void offerArchive() {
    mirror.files.put("/kafka.tgz", BYTES);
    downloader = new HostDownloader(home, List.of(), new DownloadRetries(2, 1));
  }

  @AfterEach
  void stopMirror() {
    mirror.close();
  }

  private static HostDownload download(String url) {
    return new HostDownload(
        new ArchiveSpec("kafka", "3.9.1", url, null, null, null).url(),
        null,
        "sha512",
        SampleTarball.sha512(BYTES),
        (long) BYTES.length);
  }

  private byte[] fetch(String url) throws IOException {
    try (InputStream in = downloader.open(download(url), DownloadListener.SILENT)) {
      return in.readAllBytes();
    }
  }

  private String withLogin(String login, String path) {
    return mirror.url(path).replace("//", "//" + login + "@");
  }

  @Test
  void nothingOfADownloadStaysOnTheHost() throws IOException {
    assertThat(fetch(mirror.url("/kafka.tgz"))).isEqualTo(BYTES);
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void noByteIsHandedOutIfTheDigestIsWrong() {
    byte[] other = BYTES.clone();
    other[other.length - 1] ^= 1;
    mirror.files.put("/kafka.tgz", other);

    assertThatThrownBy(
            () -> downloader.open(download(mirror.url("/kafka.tgz")), DownloadListener.SILENT))
        .hasMessageContainingAll(SampleTarball.sha512(other), SampleTarball.sha512(BYTES));
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void aServerCannotSendMoreThanTheArchiveHas() {
    mirror.announcesLength = false;
    mirror.files.put("/kafka.tgz", new byte[3 * BYTES.length]);

    assertThatThrownBy(() -> fetch(mirror.url("/kafka.tgz")))
        .hasMessage("the server sends more than the archive's %d bytes", BYTES.length);
    assertThat(mirror.requests).hasSize(1);
  }

  @Test
  void anArchiveLargerThanTheFreeSpaceIsRefusedBeforehand() {
    mirror.announcesLength = false;

    assertThatThrownBy(() ->
            downloader.tryFirstByte(download(mirror.url("/kafka.tgz")).source(), null, 1L << 55))
        .hasMessageContainingAll("MB in " + home, "are free");
  }

  @Test
  void theLoginFollowsARedirectOnlyOnItsOwnServer() throws IOException {
    try (LoopbackMirror storage = new LoopbackMirror()) {
      storage.files.put("/blob", BYTES);
      mirror.login = "ci:p@ss/w+rd";
      mirror.redirects.put("/latest", "/moved");
      mirror.redirects.put("/moved", storage.url("/blob"));

      assertThat(fetch(withLogin("ci:p%40ss%2Fw+rd", "/latest"))).isEqualTo(BYTES);
      assertThat(mirror.requests).containsExactly("/latest ci:p@ss/w+rd", "/moved ci:p@ss/w+rd");
      assertThat(storage.requests).containsExactly("/blob");

      storage.login = mirror.login;
      assertThatThrownBy(() -> fetch(withLogin("ci:p%40ss%2Fw+rd", "/latest")))
          .hasMessageContainingAll(storage.url(""), "not sent to another server");
      assertThat(storage.requests).containsOnly("/blob");
    }
  }

  @Test
  void aWrongPasswordIsSentOnceAndNeverShown() {
    mirror.login = "ci:right";

    assertThatThrownBy(() -> fetch(withLogin("ci:hunter2", "/kafka.tgz")))
        .hasMessage(mirror.url("") + " responded with 401: it rejects the user and password");
    assertThat(mirror.requests).hasSize(1);
    assertThat(download(withLogin("ci:hunter2", "/kafka.tgz")).toString())
        .doesNotContain("hunter2");
    assertThatThrownBy(() -> fetch(mirror.url("/kafka.tgz")))
        .hasMessageContaining("USER:PASSWORD@");
  }

  @Test
  void theNextDownloadRemovesWhatAKilledAgentHasLeft() throws IOException {
    // Linux has no process ids beyond 2^22.
    Path killed = Files.createDirectory(home.resolve("download-99999999-1"));
    Files.writeString(killed.resolve("part"), "half");
    Path running = Files.createDirectory(home.resolve("download-1-1"));

    assertThat(fetch(mirror.url("/kafka.tgz"))).isEqualTo(BYTES);
    assertThat(killed).doesNotExist();
    assertThat(running).exists();
  }

  @Test
  void theEndOfTheRunEndsADownload() {
    assertThatThrownBy(() ->
            downloader.open(
                download(mirror.url("/kafka.tgz")), (name, got, of) -> downloader.close()))
        .hasMessage("the run has ended");
    assertThat(home).isEmptyDirectory();
  }
}
