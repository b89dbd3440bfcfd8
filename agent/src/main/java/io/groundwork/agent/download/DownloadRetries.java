package io.groundwork.agent.download;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;

/**
 * Repeats a request that has failed for a reason that may pass. Each pause is twice as long as the
 * one before.
 */
public record DownloadRetries(int attempts, long firstPauseMillis) {
  /** Five attempts, with three seconds of pauses. */
  public static final DownloadRetries USUAL = new DownloadRetries(5, 200);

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

  /** A read timeout is a subclass of the exception for an interruption, but may pass. */
  static boolean mayPass(IOException failure) {
    return failure instanceof SocketTimeoutException
        || !(failure instanceof HttpRequests.Refused || failure instanceof InterruptedIOException);
  }
}
