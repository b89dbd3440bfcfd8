package io.groundwork.login;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the public keys of an OAuth provider up to date, in a thread of its own. While the provider
 * is away, the last keys stay in force, also after a start of the broker.
 */
final class ProviderKeys implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);

  private static final Duration BETWEEN_DOWNLOADS = Duration.ofMinutes(1);

  /** After a failure, and between downloads that unknown keys in tokens cause. */
  private static final Duration SHORT_PAUSE = Duration.ofSeconds(5);

  private static final Duration WAIT_AT_START = Duration.ofSeconds(10);

  /** Other connections share the thread that waits. */
  private static final Duration WAIT_AT_LOGIN = Duration.ofSeconds(1);

  private static final int LONGEST_PROBLEM = 300;

  private final KeyDownload download;
  private final StoredKeys stored;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(ProviderKeys::daemon);
  private final AtomicLong nextRequest = new AtomicLong(System.nanoTime());
  private volatile List<JsonWebKey> keys = Collections.emptyList();
  private volatile boolean isAway;
  private long nextDownload = System.nanoTime();

  private ProviderKeys(KeyDownload download, Path file) {
    this.download = download;
    this.stored = new StoredKeys(file, download.issuer());
    String last = stored.keys();
    try {
      keys = last == null ? keys : parse(last);
    } catch (JoseException e) {
      LOG.warn("the keys in {} are damaged: {}", file, e.toString());
    }
  }

  /** Returns after the first download has succeeded or failed. */
  static ProviderKeys start(KeyDownload download, Path file) {
    ProviderKeys started = new ProviderKeys(download, file);
    await(started.thread.submit(started::download), WAIT_AT_START);
    long pause = SHORT_PAUSE.toMillis();
    Future<?> unused =
        started.thread.scheduleWithFixedDelay(
            started::downloadIfDue, pause, pause, TimeUnit.MILLISECONDS);
    return started;
  }

  private static Thread daemon(Runnable work) {
    Thread daemon = new Thread(work, "groundwork-oauth-keys");
    daemon.setDaemon(true);
    return daemon;
  }

  /** Returns the present keys; none if the provider has never answered. */
  List<JsonWebKey> keys() {
    return keys;
  }

  /** Asks for new keys, because a token names one that is unknown, and waits a moment for them. */
  void requestNewKeys() {
    long now = System.nanoTime();
    long allowed = nextRequest.get();
    if (!isAway
        && now - allowed >= 0
        && nextRequest.compareAndSet(allowed, now + SHORT_PAUSE.toNanos())) {
      await(thread.submit(this::download), WAIT_AT_LOGIN);
    }
  }

  private static void await(Future<?> download, Duration limit) {
    try {
      download.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("going on without new keys of the OAuth provider: {}", e.toString());
    }
  }

  private void downloadIfDue() {
    if (isAway || System.nanoTime() - nextDownload >= 0) {
      download();
    }
  }

  private void download() {
    nextDownload = System.nanoTime() + BETWEEN_DOWNLOADS.toNanos();
    try {
      String text = download.keys();
      keys = parse(text);
      stored.received(text, keys.size());
      if (isAway) {
        LOG.info("{} answers again", download.issuer());
      }
      isAway = false;
    } catch (IOException | GeneralSecurityException | JoseException | RuntimeException e) {
      String problem = e.getClass().getSimpleName() + ": " + e.getMessage();
      problem = problem.substring(0, Math.min(problem.length(), LONGEST_PROBLEM));
      if (!isAway) {
        LOG.warn("{} sends no keys; keeping {}: {}", download.issuer(), keys.size(), problem);
      }
      isAway = true;
      stored.failed(problem, keys.size());
    }
  }

  private static List<JsonWebKey> parse(String text) throws JoseException {
    List<JsonWebKey> found = new JsonWebKeySet(text).getJsonWebKeys();
    if (found.isEmpty()) {
      throw new JoseException("the list of keys is empty");
    }
    return found;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
