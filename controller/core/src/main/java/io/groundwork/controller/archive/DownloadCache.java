package io.groundwork.controller.archive;

import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.download.DownloadRetries;
import io.groundwork.agent.download.HttpErrors;
import io.groundwork.agent.download.HttpRequests;
import io.groundwork.agent.download.ResumableDownload;
import io.groundwork.agent.download.SystemAuthorities;
import io.groundwork.agent.download.WrongDigestException;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Downloads archives into the cache, with one directory for each URL. An interrupted download is
 * resumed. A complete one gets its final name only after its digest has been verified.
 */
final class DownloadCache {
  private static final List<ExpectedDigest.Kind> KINDS =
      List.of(ExpectedDigest.SHA512, ExpectedDigest.SHA256);
  private final Path directory;
  private final DownloadListener downloadListener;
  private final HttpRequests requests;
  private final DownloadRetries retries;

  /** Downloads a digest file. Returns an empty text if it does not exist. */
  @FunctionalInterface
  interface DigestSource {
    String text(ArchiveUrl url) throws InterruptedException;
  }

  DownloadCache(Path directory, DownloadListener downloadListener) {
    this(directory, downloadListener, requests(System.getenv()), DownloadRetries.USUAL);
  }

  DownloadCache(
      Path directory,
      DownloadListener downloadListener,
      HttpRequests requests,
      DownloadRetries retries) {
    this.requests = requests;
    this.directory = directory;
    this.downloadListener = downloadListener;
    this.retries = retries;
  }

  /** Returns requests with the proxies and authorities of a machine with these variables. */
  static HttpRequests requests(Map<String, String> environment) {
    return new HttpRequests(
        new ProxyVariables(environment),
        new SystemAuthorities(environment, SystemAuthorities.BUNDLES, true));
  }

  /**
   * Returns the archive at a URL, from the cache if it is there.
   *
   * @throws InvalidInputException if it cannot be downloaded, or does not match the digest
   */
  Path get(ArchiveUrl url, ExpectedDigest digest) throws InterruptedException {
    try {
      return retries.runFastSiteFirst(url, site -> locked(url, site, digest));
    } catch (WrongDigestException e) {
      throw mismatch(url, digest, e.seen());
    } catch (IOException e) {
      throw failure(url, e);
    }
  }

  /**
   * Returns the error for a download with another digest, and deletes the cached digest files. They
   * may be what is wrong, and the server may correct them.
   */
  InvalidInputException mismatch(ArchiveUrl url, ExpectedDigest digest, String seen) {
    try {
      for (ExpectedDigest.Kind kind : KINDS) {
        Files.deleteIfExists(keptFile(url, kind));
      }
    } catch (IOException e) {
      return failure(url, e);
    }
    return DigestVerifier.mismatch(url.toString(), digest, seen);
  }

  /** Downloads a digest file on this machine. */
  String digestFile(ArchiveUrl url) throws InterruptedException {
    return attempt(url, () -> requests.text(url, DigestFile.LONGEST));
  }

  /**
   * Returns the digest that is published next to the archive as .sha512 or .sha256. The digest file
   * is cached, so that a known archive can be used without the network.
   */
  Optional<ExpectedDigest> digestOf(ArchiveUrl url, DigestSource source)
      throws InterruptedException {
    for (ExpectedDigest.Kind kind : KINDS) {
      Optional<ExpectedDigest> kept = parse(url, kind, attempt(url, () -> kept(url, kind)));
      if (kept.isPresent()) {
        return kept;
      }
    }
    for (ExpectedDigest.Kind kind : KINDS) {
      String text = source.text(url.withExtension(kind.algorithm()));
      Optional<ExpectedDigest> digest = parse(url, kind, text);
      if (digest.isPresent()) {
        Path _ = attempt(url, () -> keep(url, kind, text));
        return digest;
      }
    }
    return Optional.empty();
  }

  /** Reads a downloaded digest file, which has one character for each byte. */
  private static Optional<ExpectedDigest> parse(
      ArchiveUrl url, ExpectedDigest.Kind kind, String bytes) {
    try {
      return kind.read(
          TextFile.decode(bytes.getBytes(StandardCharsets.ISO_8859_1)).text(), url.name());
    } catch (TextFile.UnknownEncoding e) {
      throw new InvalidInputException(
          url.withExtension(kind.algorithm()).toString(),
          e.why(),
          "Set the archive's sha512 in the inventory, or publish the file as UTF-8.");
    }
  }

  /**
   * Downloads the file under a lock, so that only one controller does. Others wait and then find
   * the file.
   */
  private Path locked(ArchiveUrl url, ArchiveUrl site, ExpectedDigest digest) throws IOException {
    Path place = Files.createDirectories(place(url));
    Path file = place.resolve(url.name());
    try (FileChannel channel = open(place.resolve("lock"));
        FileLock lock = channel.lock()) {
      if (!lock.isValid() || !Files.isRegularFile(file)) {
        load(site, digest, file);
      }
    }
    return file;
  }

  private <T> T attempt(ArchiveUrl url, DownloadRetries.Attempt<T> work)
      throws InterruptedException {
    try {
      return retries.run(work);
    } catch (IOException e) {
      throw failure(url, e);
    }
  }

  private static InvalidInputException failure(ArchiveUrl url, IOException e) {
    return new InvalidInputException(
        url.toString(),
        HttpErrors.HERE.of(e),
        "Check the URL and this machine's network (https_proxy, no_proxy), or download the archive and set its path.");
  }

  private String kept(ArchiveUrl url, ExpectedDigest.Kind kind) throws IOException {
    Path file = keptFile(url, kind);
    return Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
  }

  private Path keep(ArchiveUrl url, ExpectedDigest.Kind kind, String text) throws IOException {
    Files.createDirectories(place(url));
    return Files.writeString(keptFile(url, kind), text, StandardCharsets.ISO_8859_1);
  }

  private Path keptFile(ArchiveUrl url, ExpectedDigest.Kind kind) {
    return place(url).resolve(url.name() + "." + kind.algorithm());
  }

  private void load(ArchiveUrl url, ExpectedDigest digest, Path file) throws IOException {
    Path part = file.resolveSibling("part");
    new ResumableDownload(requests, url, part, digest.kind().algorithm(), downloadListener)
        .run(digest.hex());
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static FileChannel open(Path lock) throws IOException {
    return FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private Path place(ArchiveUrl url) {
    byte[] text = url.url().getBytes(StandardCharsets.UTF_8);
    return directory.resolve(HexDigest.sha256(text).substring(0, 16));
  }
}
