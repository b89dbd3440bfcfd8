package io.groundwork.agent.download;

import io.groundwork.agent.download.HttpRequests.Refused;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.agent.resource.archive.TarEntries;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Downloads archives on a host, with its certificate authorities. An archive goes into a temporary
 * file, and is read only after its digest has been verified. Nothing of it stays.
 */
public final class HostDownloader implements AutoCloseable {
  /** A download must leave this many bytes free, because Kafka may write to the same disk. */
  private static final long SPARE = 64L << 20;

  private final DownloadDirectories directories;
  private final SystemAuthorities authorities;
  private final DownloadRetries retries;
  private volatile boolean hasDownloaded;
  private volatile boolean isClosed;

  /**
   * @param home Groundwork's directory on the host
   */
  public HostDownloader(Path home) {
    this(home, SystemAuthorities.BUNDLES, DownloadRetries.USUAL);
  }

  /**
   * @param bundles the files with the host's authorities
   */
  public HostDownloader(Path home, List<Path> bundles, DownloadRetries retries) {
    this.directories = new DownloadDirectories(home);
    this.authorities = new SystemAuthorities(Map.of(), bundles, false);
    this.retries = retries;
  }

  /** Thrown if a download has its digest, but is not an archive of the expected kind. */
  public static final class DamagedArchiveException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedArchiveException(IOException cause) {
      super(TarEntries.describe(cause), cause);
    }
  }

  /** A verified archive's size in bytes, and what it contains. */
  public record Contents(long size, ArchiveInfo info) {}

  /** Downloads and verifies an archive, and opens it. Closing the stream frees its space. */
  public InputStream open(HostDownload download, DownloadListener listener) throws IOException {
    Path directory = createDirectory();
    try {
      return Files.newInputStream(load(download, directory, listener));
    } finally {
      DownloadDirectories.remove(directory);
    }
  }

  /** Downloads and verifies an archive, and reads what planning needs. */
  public Contents read(HostDownload download, ArchiveInfo.Content content) throws IOException {
    Path directory = createDirectory();
    try {
      return contents(load(download, directory, DownloadListener.SILENT), content);
    } finally {
      DownloadDirectories.remove(directory);
    }
  }

  private static Contents contents(Path file, ArchiveInfo.Content content) throws IOException {
    long size = Files.size(file);
    try {
      return new Contents(size, ArchiveInfo.of(file, content));
    } catch (IOException e) {
      throw new DamagedArchiveException(e);
    }
  }

  /**
   * Asks the server for the first byte of an archive.
   *
   * @param size in bytes, if it is known
   * @throws IOException if the download would fail
   */
  public void tryFirstByte(ArchiveUrl source, @Nullable HttpProxy proxy, @Nullable Long size)
      throws IOException {
    HttpRequests requests = requests(proxy);
    long offered =
        runFastSiteFirst(
            retries.twice(),
            source,
            site -> {
              long bytes = offeredBytes(requests, site);
              if (size != null && bytes >= 0 && bytes != size) {
                throw new Refused(
                    "the server offers " + bytes + " bytes, but the archive has " + size);
              }
              return bytes;
            });
    requireSpace(size == null ? offered : size, directories.free());
  }

  /** Returns the size of the file on the server, or -1 if the server does not say it. */
  private static long offeredBytes(HttpRequests requests, ArchiveUrl source) throws IOException {
    HttpURLConnection http = requests.get(source, Map.of("Range", "bytes=0-0"));
    try {
      if (HttpRequests.status(http) == HttpURLConnection.HTTP_OK) {
        return http.getContentLengthLong();
      }
      String total = String.valueOf(http.getHeaderField("Content-Range")).replaceFirst(".*/", "");
      return total.matches("[0-9]{1,18}") ? Long.parseLong(total) : -1;
    } finally {
      http.disconnect();
    }
  }

  /** Downloads a small text; see {@link HttpRequests#text}. */
  public String text(ArchiveUrl source, @Nullable HttpProxy proxy, int longest) throws IOException {
    HttpRequests requests = requests(proxy);
    requireOpen();
    try {
      return retries.run(() -> requests.text(source, longest));
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private Path createDirectory() throws IOException {
    hasDownloaded = true;
    return directories.create();
  }

  private Path load(HostDownload download, Path directory, DownloadListener listener)
      throws IOException {
    Path file = directory.resolve("part");
    HttpRequests requests = requests(download.proxy());
    long free = directories.free();
    DownloadListener limited =
        (name, got, of) -> {
          requireOpen();
          Long size = download.size();
          if (size != null && Math.max(got, of) > size) {
            throw new Refused("the server sends more than the archive's " + size + " bytes");
          }
          requireSpace(Math.max(got, of), free);
          listener.onProgress(name, got, of);
        };
    return runFastSiteFirst(
        retries,
        download.source(),
        site -> {
          new ResumableDownload(requests, site, file, download.algorithm(), limited)
              .run(download.digest());
          return file;
        });
  }

  private void requireSpace(long bytes, long free) throws Refused {
    if (bytes + SPARE > free) {
      throw new Refused(
          "the download needs "
              + (bytes + SPARE) / 1_000_000
              + " MB in "
              + directories.home()
              + ", but only "
              + free / 1_000_000
              + " MB are free");
    }
  }

  private HttpRequests requests(@Nullable HttpProxy proxy) {
    return new HttpRequests(
        url -> Optional.ofNullable(proxy).filter(p -> p.serves(url)), authorities);
  }

  private <T> T runFastSiteFirst(
      DownloadRetries policy, ArchiveUrl source, DownloadRetries.SiteAttempt<T> attempt)
      throws IOException {
    try {
      return policy.runFastSiteFirst(
          source,
          site -> {
            requireOpen();
            return attempt.run(site);
          });
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  private void requireOpen() throws Refused {
    if (isClosed) {
      throw new Refused("the run has ended");
    }
  }

  /** Ends the downloads that are under way, and removes their files. */
  @Override
  public void close() {
    isClosed = true;
    try {
      if (hasDownloaded) {
        directories.removeOwn();
      }
    } catch (IOException e) {
      System.err.println("a download stays until the next one: " + e);
    }
  }
}
