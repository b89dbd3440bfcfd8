package io.groundwork.agent.download;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.Optional;

/**
 * Repeats a request that has failed for a reason that may pass. Each pause is twice as long as the
 * one before.
 */
public record DownloadRetries(int attempts, long firstPauseMillis, FastSite fastSite) {
  /** Five attempts, with three seconds of pauses. */
  public static final DownloadRetries USUAL = new DownloadRetries(5, 200);

  public DownloadRetries(int attempts, long firstPauseMillis) {
    this(attempts, firstPauseMillis, FastSite.APACHE);
  }

  /** One attempt at one of the sites that may have a file. */
  @FunctionalInterface
  public interface SiteAttempt<T> {
    T run(ArchiveUrl site) throws IOException;
  }

  /** One attempt. */
  @FunctionalInterface
  public interface Attempt<T> {
    T run() throws IOException;
  }

  /**
   * Returns the result of the first attempt that succeeds.
   *
   * @throws IOException that of the last attempt, or the first {@link HttpRequests.Refused}
   */
  public <T> T run(Attempt<T> attempt) throws IOException, InterruptedException {
    for (int failed = 0; ; failed++) {
      try {
        return attempt.run();
      } catch (IOException e) {
        if (failed + 1 >= attempts || !mayPass(e)) {
          throw e;
        }
      }
      Thread.sleep(firstPauseMillis << failed);
    }
  }

  /**
   * Tries the fast site, if the file has one, and after any failure there the URL itself.
   *
   * @throws IOException the failure of the URL itself
   */
  public <T> T runFastSiteFirst(ArchiveUrl source, SiteAttempt<T> attempt)
      throws IOException, InterruptedException {
    Optional<ArchiveUrl> copy = fastSite.copyOf(source);
    if (copy.isPresent()) {
      try {
        return twice().run(() -> attempt.run(copy.get()));
      } catch (IOException e) {
        if (isInterruption(e)) {
          throw e;
        }
      }
    }
    return run(() -> attempt.run(source));
  }

  /** Returns two attempts, for a server that a firewall may hide: each waits for its timeout. */
  DownloadRetries twice() {
    return new DownloadRetries(2, firstPauseMillis, fastSite);
  }

  static boolean mayPass(IOException failure) {
    return !(failure instanceof HttpRequests.Refused
        || failure instanceof WrongDigestException
        || isInterruption(failure));
  }

  /** A read timeout is a subclass of the exception for an interruption. */
  private static boolean isInterruption(IOException failure) {
    return failure instanceof InterruptedIOException
        && !(failure instanceof SocketTimeoutException);
  }
}
