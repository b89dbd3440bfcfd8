package io.groundwork.probe.zookeeper;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Reads znodes with all requests sent at once. All callbacks run in the single event thread of the
 * client. A sync precedes the reads, so that a server that lags behind does not return old data.
 */
public final class ZkTreeReader
    implements AsyncCallback.ChildrenCallback, AsyncCallback.DataCallback {
  /** Maximum number of znodes. Real queries read a few dozen. */
  private static final int MOST = 10_000;

  private final ZooKeeper zooKeeper;
  private final CompletableFuture<Map<String, String>> done = new CompletableFuture<>();
  private final Map<String, String> data = new TreeMap<>();
  private int asked;
  private int pending;

  private ZkTreeReader(ZooKeeper zooKeeper) {
    this.zooKeeper = zooKeeper;
  }

  public static ClusterAnswer.Znodes read(
      ZkSessions sessions, NodeQuery.ZkTree query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    ZkTreeReader reader = new ZkTreeReader(sessions.get(query.connect(), deadline));
    try {
      reader.start(query.roots(), query.depth());
      return new ClusterAnswer.Znodes(
          reader.done.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      String why = query.connect() + " took longer than " + deadline.totalMillis() + " ms";
      throw new UnansweredException(why, false);
    } catch (ExecutionException e) {
      throw new UnansweredException(query.connect() + ": " + ClientErrors.describe(e), false);
    }
  }

  private synchronized void start(List<String> roots, int depth) {
    zooKeeper.sync("/", null, null);
    for (String each : roots) {
      ask(each, depth);
    }
    finishIfNothingIsPending();
  }

  private void ask(String path, int depth) {
    if (++asked > MOST) {
      done.completeExceptionally(new IllegalStateException("more than " + MOST + " znodes"));
      return;
    }
    pending++;
    zooKeeper.getData(path, false, this, null);
    if (depth > 0) {
      pending++;
      zooKeeper.getChildren(path, false, this, depth);
    }
  }

  @Override
  public synchronized void processResult(
      int code, String path, Object context, byte @Nullable [] bytes, Stat stat) {
    if (isThere(code, path)) {
      data.put(path, bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8));
    }
    pending--;
    finishIfNothingIsPending();
  }

  @Override
  public synchronized void processResult(
      int code, String path, Object context, @Nullable List<String> children) {
    if (isThere(code, path) && children != null) {
      String parent = path.equals("/") ? path : path + "/";
      for (String each : children) {
        ask(parent + each, (Integer) context - 1);
      }
    }
    pending--;
    finishIfNothingIsPending();
  }

  /**
   * Returns whether the znode exists. A znode that does not exist, or was deleted meanwhile, is
   * left out.
   */
  private boolean isThere(int code, String path) {
    KeeperException.Code result = KeeperException.Code.get(code);
    if (result != KeeperException.Code.OK && result != KeeperException.Code.NONODE) {
      done.completeExceptionally(KeeperException.create(result, path));
    }
    return result == KeeperException.Code.OK;
  }

  private void finishIfNothingIsPending() {
    if (pending == 0) {
      done.complete(data);
    }
  }
}
