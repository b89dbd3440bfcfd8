package io.groundwork.controller.archive;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.failsafe.function.CheckedSupplier;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertPathBuilderException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Downloads archives into the cache, with one directory for each URL. An interrupted download is
 * resumed. A complete one gets its final name only after its digest has been verified.
 */
public final class DownloadCache {
  private static final long FIRST_WAIT_MILLIS = 200;
  private final Path directory;
  private final DownloadListener downloadListener;
  private final HttpRequests requests;
  private final long firstWaitMillis;

  /** Thrown if a complete download has the wrong digest. Retrying does not help. */
  private static final class WrongDigest extends IOException {
    private static final long serialVersionUID = 1L;
    private final String seen;

    WrongDigest(String seen) {
      super(seen);
      this.seen = seen;
    }
  }

  DownloadCache(Path directory, DownloadListener downloadListener) {
    this(directory, downloadListener, HttpRequests.of(System.getenv()), FIRST_WAIT_MILLIS);
  }

  DownloadCache(
      Path directory,
      DownloadListener downloadListener,
      HttpRequests requests,
      long firstWaitMillis) {
    this.requests = requests;
    this.directory = directory;
    this.downloadListener = downloadListener;
    this.firstWaitMillis = firstWaitMillis;
  }

  /**
   * Returns the archive at a URL, from the cache if it is there.
   *
   * @throws InvalidInputException if it cannot be downloaded, or does not match the digest
   */
  Path get(URI uri, ExpectedDigest digest) throws InterruptedException {
    String name = name(uri);
    Path place = place(uri);
    Path file = place.resolve(name);
    return attempt(uri, digest, () -> locked(uri, digest, place, file));
  }

  /**
   * Returns the digest that is published next to the archive as .sha512 or .sha256. The digest file
   * is cached, so that a cached archive can be used without the network.
   *
   * @param unknown creates the exception for the case that there is none
   */
  ExpectedDigest digestOf(URI uri, Supplier<InvalidInputException> unknown)
      throws InterruptedException {
    String name = name(uri);
    for (ExpectedDigest.Kind kind : List.of(ExpectedDigest.SHA512, ExpectedDigest.SHA256)) {
      Path kept = place(uri).resolve(name + "." + kind.algorithm());
      URI beside = URI.create(uri + "." + kind.algorithm());
      String text = attempt(beside, null, () -> text(beside, kept));
      Optional<ExpectedDigest> digest = kind.read(text, name);
      if (digest.isPresent()) {
        Path unused = attempt(beside, null, () -> keep(kept, text));
        return digest.get();
      }
    }
    throw unknown.get();
  }

  /**
   * Downloads the file under a lock, so that only one controller does. Others wait and then find
   * the file.
   */
  private Path locked(URI uri, ExpectedDigest digest, Path place, Path file) throws IOException {
    Files.createDirectories(place);
    try (FileChannel channel = open(place.resolve("lock"));
        FileLock lock = channel.lock()) {
      if (!lock.isValid() || !Files.isRegularFile(file)) {
        load(uri, digest, file);
      }
    }
    return file;
  }

  /** Created only when needed, because most runs download nothing. */
  private RetryPolicy<Object> retry() {
    return RetryPolicy.builder()
        .handle(IOException.class)
        .abortOn(HttpRequests.Refused.class, WrongDigest.class)
        .abortIf((result, failure) -> interrupted(failure))
        .withMaxRetries(4)
        .withBackoff(firstWaitMillis, firstWaitMillis * 20, ChronoUnit.MILLIS)
        .build();
  }

  /**
   * Checks whether the thread was interrupted. A read timeout is a subclass of the same exception,
   * but may be retried.
   */
  static boolean interrupted(@Nullable Throwable failure) {
    return failure instanceof InterruptedIOException
        && !(failure instanceof SocketTimeoutException);
  }

  private <T> T attempt(URI uri, @Nullable ExpectedDigest digest, CheckedSupplier<T> work)
      throws InterruptedException {
    try {
      return Failsafe.with(retry()).get(work);
    } catch (FailsafeException e) {
      Throwable cause = e.getCause();
      if (cause instanceof InterruptedException interrupted) {
        throw interrupted;
      }
      if (cause instanceof WrongDigest wrong && digest != null) {
        throw DigestVerifier.mismatch(uri.toString(), digest, wrong.seen);
      }
      throw new InvalidInputException(
          uri.toString(),
          HttpErrors.of(cause == null ? e : cause),
          "Check the URL and this machine's network (https_proxy, no_proxy), or download the archive and set its path.");
    }
  }

  private String text(URI uri, Path kept) throws IOException {
    return Files.isRegularFile(kept)
        ? Files.readString(kept, StandardCharsets.ISO_8859_1)
        : requests.text(uri, DigestFile.LONGEST);
  }

  private static Path keep(Path place, String text) throws IOException {
    Files.createDirectories(place.resolveSibling(".").normalize());
    return Files.writeString(place, text, StandardCharsets.ISO_8859_1);
  }

  private void load(URI uri, ExpectedDigest digest, Path file) throws IOException {
    Path part = file.resolveSibling("part");
    String seen =
        new ResumableDownload(requests, uri, part, digest.kind(), name(uri), downloadListener)
            .run();
    if (!seen.equals(digest.hex())) {
      Files.deleteIfExists(part);
      throw new WrongDigest(seen);
    }
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static FileChannel open(Path lock) throws IOException {
    return FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private Path place(URI uri) {
    byte[] text = uri.toString().getBytes(StandardCharsets.UTF_8);
    return directory.resolve(HexDigest.sha256(text).substring(0, 16));
  }

  private static String name(URI uri) {
    String path = uri.getPath() == null ? "" : uri.getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.isEmpty() ? "archive" : name;
  }

  /** Explains why a download failed. */
  static final class HttpErrors {
    private HttpErrors() {}

    static String of(Throwable cause) {
      String said = String.valueOf(cause.getMessage());
      if (cause instanceof HttpRequests.Refused refused) {
        return refused.why();
      }
      if (cause instanceof HttpRequests.ProxyFailure) {
        return said + ": " + of(Objects.requireNonNull(cause.getCause()));
      }
      if (Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
          .anyMatch(CertPathBuilderException.class::isInstance)) {
        return "the server's certificate is from an authority that this machine does not trust; add"
            + " it to the system's authorities, or name its file in SSL_CERT_FILE";
      }
      if (cause instanceof UnknownHostException) {
        return "the name " + said + " cannot be resolved on this machine";
      }
      if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
        return "the connection failed: " + said;
      }
      if (cause instanceof SocketTimeoutException) {
        return "the server did not respond: " + said;
      }
      if (cause instanceof SSLException) {
        return "the TLS connection failed: " + said;
      }
      if (cause instanceof AccessDeniedException denied) {
        return "cannot write to " + denied.getFile() + ": permission denied";
      }
      if (cause instanceof FileSystemException file && file.getReason() != null) {
        return "cannot write to " + file.getFile() + ": " + file.getReason();
      }
      return "the download failed: " + said;
    }
  }

  /** Receives the progress of downloads. */
  @FunctionalInterface
  public interface DownloadListener {

    /** Ignores all progress. */
    DownloadListener SILENT = (name, got, of) -> {};

    /**
     * Called when more bytes have arrived.
     *
     * @param name the file name, for messages
     * @param got the bytes received so far
     * @param of the total size in bytes, or -1 if unknown
     */
    void onProgress(String name, long got, long of);
  }
}
