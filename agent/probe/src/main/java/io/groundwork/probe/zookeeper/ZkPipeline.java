package io.groundwork.probe.zookeeper;

import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Reads many znodes with up to a hundred in each request, and several requests at a time. The
 * content of a znode can lead to further reads. All callbacks run in the single event thread of the
 * client. A sync precedes the reads, so that a server that lags behind does not return old data.
 */
final class ZkPipeline {
  /** Number of znodes in one request. For Kafka, this is about 20 kB. */
  private static final int BATCH_SIZE = 100;

  /**
   * Number of concurrent requests. It is far below ZooKeeper's globalOutstandingLimit (default
   * 1000), above which the server also delays other clients.
   */
  private static final int MAX_IN_FLIGHT = 4;

  /** Number of concurrent requests where each reads a single znode. */
  private static final int SINGLE_FLIGHT = 200;

  private final ZooKeeper zooKeeper;
  private final boolean isBatching;
  private final CompletableFuture<Boolean> done = new CompletableFuture<>();
  private final Deque<Read> waiting = new ArrayDeque<>();
  private boolean running;
  private int inFlight;
  private int asked;
  private int taken;

  /** Receives the result of a read; null if the znode does not exist. */
  interface ResultHandler<T> {
    void handle(@Nullable T found) throws UnansweredException;
  }

  private record Read(String path, ResultHandler<byte[]> resultHandler) {}

  /**
   * Starts with a sync.
   *
   * @param isBatching whether the server supports requests that read several znodes
   */
  ZkPipeline(ZooKeeper zooKeeper, boolean isBatching) {
    this.zooKeeper = zooKeeper;
    this.isBatching = isBatching;
    inFlight++;
    zooKeeper.sync("/", (code, path, context) -> onResponse(() -> found(code, path)), null);
  }

  /** Adds a read of the data of a znode. {@link #run} sends it. */
  synchronized void data(String path, ResultHandler<byte[]> resultHandler) {
    asked++;
    waiting.add(new Read(path, resultHandler));
  }

  /**
   * Reads the names of a znode's children. Sent immediately and without a limit, so use it only for
   * a few znodes.
   */
  synchronized void children(String path, ResultHandler<List<String>> resultHandler) {
    asked++;
    inFlight++;
    zooKeeper.getChildren(
        path,
        false,
        (code, at, context, names) ->
            onResponse(() -> deliver(resultHandler, found(code, path) ? names : null)),
        null);
  }

  /**
   * Executes all reads, including those that are added meanwhile.
   *
   * @param server name of the server, for messages
   * @throws UnansweredException if any read failed
   */
  void run(String server, QueryDeadline deadline) throws UnansweredException, InterruptedException {
    begin();
    try {
      done.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new UnansweredException(server + ": " + late(deadline), false);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnansweredException) {
        throw (UnansweredException) e.getCause();
      }
      throw new UnansweredException(server + ": " + ClientErrors.describe(e), false);
    } finally {
      end();
    }
  }

  private synchronized void begin() {
    running = true;
    send();
  }

  private synchronized String late(QueryDeadline deadline) {
    return "only "
        + taken
        + " of "
        + asked
        + " znodes or more were read within "
        + deadline.totalMillis()
        + " ms";
  }

  private synchronized void end() {
    waiting.clear();
  }

  /**
   * Sends waiting reads, and completes if none are left. Answers that arrive before {@link #run}
   * must not complete the pipeline.
   */
  private void send() {
    while (running
        && !waiting.isEmpty()
        && inFlight < (isBatching ? MAX_IN_FLIGHT : SINGLE_FLIGHT)) {
      inFlight++;
      if (isBatching) {
        sendSome();
      } else {
        send(waiting.remove());
      }
    }
    if (running && inFlight == 0) {
      if (taken == asked) {
        done.complete(true);
      } else {
        done.completeExceptionally(
            new IllegalStateException("only " + taken + " of " + asked + " znodes were read"));
      }
    }
  }

  private void send(Read read) {
    zooKeeper.getData(
        read.path(),
        false,
        (code, path, context, bytes, stat) ->
            onResponse(
                () -> deliver(read.resultHandler(), found(code, path) ? bytes(bytes) : null)),
        null);
  }

  private void sendSome() {
    List<Read> some = new ArrayList<>();
    List<Op> reads = new ArrayList<>();
    while (!waiting.isEmpty() && some.size() < BATCH_SIZE) {
      some.add(waiting.remove());
      reads.add(Op.getData(some.get(some.size() - 1).path()));
    }
    zooKeeper.multi(
        reads,
        (code, path, context, results) -> onResponse(() -> deliver(some, code, results)),
        null);
  }

  private void deliver(List<Read> some, int code, @Nullable List<OpResult> results)
      throws KeeperException, UnansweredException {
    if (results == null || results.size() != some.size()) {
      throw KeeperException.create(Code.get(code), some.get(0).path());
    }
    for (int i = 0; i < some.size(); i++) {
      Read read = some.get(i);
      OpResult result = results.get(i);
      if (result instanceof OpResult.GetDataResult data) {
        deliver(read.resultHandler(), bytes(data.getData()));
      } else {
        int error = ((OpResult.ErrorResult) result).getErr();
        deliver(read.resultHandler(), found(error, read.path()) ? new byte[0] : null);
      }
    }
  }

  private <T> void deliver(ResultHandler<T> resultHandler, @Nullable T found)
      throws UnansweredException {
    taken++;
    resultHandler.handle(found);
  }

  private static byte[] bytes(byte @Nullable [] bytes) {
    return bytes == null ? new byte[0] : bytes;
  }

  private static boolean found(int code, String path) throws KeeperException {
    Code result = Code.get(code);
    if (result != Code.OK && result != Code.NONODE) {
      throw KeeperException.create(result, path);
    }
    return result == Code.OK;
  }

  private interface ResponseHandler {
    void handle() throws KeeperException, UnansweredException;
  }

  private synchronized void onResponse(ResponseHandler responseHandler) {
    inFlight--;
    if (done.isDone()) {
      return;
    }
    try {
      responseHandler.handle();
      send();
    } catch (KeeperException | UnansweredException | RuntimeException e) {
      waiting.clear();
      done.completeExceptionally(e);
    }
  }
}
