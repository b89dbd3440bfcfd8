package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.download.DownloadRetries;
import io.groundwork.agent.download.FastSite;
import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.download.HostDownloader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads from two sites, on this machine and as a host does. */
class FastSiteTest {
  private static final byte[] BYTES = SampleTarball.kafka().bytes();
  private static final String DIGEST = SampleTarball.sha512(BYTES);
  private static final String PATH = "/kafka/kafka.tgz";

  @TempDir Path folder;
  private final LoopbackMirror slow = new LoopbackMirror();
  private final LoopbackMirror fast = new LoopbackMirror();
  private final ArchiveUrl url = new ArchiveUrl(slow.url("/dist" + PATH), null);
  private final DownloadRetries retries =
      new DownloadRetries(3, 1, new FastSite(slow.url("/dist/"), fast.url("/")));
  private final List<Long> totals = new ArrayList<>();

  @AfterEach
  void stopSites() {
    slow.close();
    fast.close();
  }

  @Test
  void onlyApachesArchiveHasAFastSite() {
    assertThat(
            DownloadRetries.USUAL
                .fastSite()
                .copyOf(new ArchiveUrl("https://archive.apache.org/dist" + PATH, null)))
        .contains(new ArchiveUrl("https://dlcdn.apache.org" + PATH, null));
    assertThat(FastSite.APACHE.copyOf(url)).isEmpty();
  }

  @Test
  void aCurrentReleaseComesFromTheFastSiteAndIsCachedUnderItsOwnUrl() throws Exception {
    fast.files.put(PATH, BYTES);

    assertThat(here(retries)).hasBinaryContent(BYTES).isEqualTo(here(new DownloadRetries(1, 1)));
    assertThat(onHost()).isEqualTo(BYTES);
    assertThat(slow.requests).isEmpty();
  }

  @Test
  void anOlderReleaseComesFromTheSlowSite() throws Exception {
    assertFallsBack();
    assertThat(fast.requests).isNotEmpty();
  }

  @Test
  void aFastSiteThatIsDownIsPassedOver() throws Exception {
    fast.close();
    assertFallsBack();
  }

  @Test
  void aFastSiteWithOtherContentIsPassedOver() throws Exception {
    fast.files.put(PATH, new byte[100]);
    assertFallsBack();
  }

  @Test
  void ifBothFailTheErrorIsThatOfTheInventorysUrl() {
    fast.files.put(PATH, new byte[BYTES.length]);

    assertThatThrownBy(() -> here(retries)).hasMessageContainingAll(url.url(), "404");
    assertThatThrownBy(this::onHost).hasMessageContaining("404");
  }

  @Test
  void aDownloadOfUnknownLengthReportsItsEnd() throws Exception {
    fast.announcesLength = false;
    fast.files.put(PATH, BYTES);

    here(retries);

    assertThat(totals).startsWith(-1L).endsWith((long) BYTES.length);
  }

  private void assertFallsBack() throws Exception {
    slow.files.put("/dist" + PATH, BYTES);
    assertThat(here(retries)).hasBinaryContent(BYTES);
    assertThat(onHost()).isEqualTo(BYTES);
  }

  private Path here(DownloadRetries policy) throws InterruptedException {
    return new DownloadCache(
            folder, (name, got, of) -> totals.add(of), DownloadCache.requests(Map.of()), policy)
        .get(url, ExpectedDigest.sha512(DIGEST));
  }

  private byte[] onHost() throws IOException {
    HostDownloader host = new HostDownloader(folder, List.of(), retries);
    HostDownload download = new HostDownload(url, null, "sha512", DIGEST, (long) BYTES.length);
    host.tryFirstByte(url, null, download.size());
    try (InputStream in = host.open(download, DownloadListener.SILENT)) {
      return in.readAllBytes();
    }
  }
}
