package io.groundwork.probe.zookeeper;

import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

/** Keeps sessions open between queries, since gates poll. */
public final class ZkSessions {
  private final Map<String, ZkClient> open = new HashMap<>();
  private final Map<String, Boolean> together = new HashMap<>();

  ZooKeeper get(String connect, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    ZkClient client = client(connect);
    try {
      return client.awaitConnected(deadline);
    } catch (UnansweredException e) {
      drop(connect, client);
      throw e;
    }
  }

  /**
   * Returns whether the server supports requests that read several znodes, as ZooKeeper does since
   * 3.6. An older server closes the session after such a request, so a new one is opened then.
   */
  boolean supportsMultiRead(String connect, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Boolean known = knownMultiReadSupport(connect);
    if (known == null) {
      known = testMultiRead(connect, deadline);
      remember(connect, known);
      if (!known) {
        drop(List.of(connect));
      }
    }
    return known;
  }

  private static boolean isTogether(int code, @Nullable List<OpResult> results)
      throws KeeperException {
    if (results == null && code != Code.UNIMPLEMENTED.intValue()) {
      throw KeeperException.create(Code.get(code));
    }
    return results != null;
  }

  private boolean testMultiRead(String connect, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    get(connect, deadline)
        .multi(
            List.of(Op.getData("/")),
            (code, path, context, results) -> {
              try {
                answer.complete(isTogether(code, results));
              } catch (KeeperException e) {
                answer.completeExceptionally(e);
              }
            },
            null);
    try {
      return answer.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new UnansweredException(connect + ": " + ClientErrors.describe(e), false);
    } catch (TimeoutException e) {
      String why = connect + " took longer than " + deadline.totalMillis() + " ms";
      throw new UnansweredException(why, false);
    }
  }

  private synchronized @Nullable Boolean knownMultiReadSupport(String connect) {
    return together.get(connect);
  }

  private synchronized void remember(String connect, boolean reads) {
    together.put(connect, reads);
  }

  /** Forgets the result, since the next server at this address may have another version. */
  synchronized void forget(String connect) {
    together.remove(connect);
  }

  /** Starts all connections, so that they are established in parallel. */
  void start(List<String> connects) throws UnansweredException, InterruptedException {
    for (String each : connects) {
      client(each);
    }
  }

  /** Closes these sessions, which also deletes their ephemeral znodes. */
  synchronized void drop(Collection<String> connects) throws InterruptedException {
    List<ZkClient> dropped = new ArrayList<>();
    for (String each : connects) {
      ZkClient client = open.remove(each);
      if (client != null) {
        dropped.add(client);
      }
    }
    ZkClient.closeAll(dropped);
  }

  /** Closes all sessions. */
  public synchronized void dropAll() throws InterruptedException {
    drop(List.copyOf(open.keySet()));
  }

  private synchronized ZkClient client(String connect)
      throws UnansweredException, InterruptedException {
    ZkClient client = open.get(connect);
    if (client != null && client.wasConnected() && !client.usable()) {
      drop(connect, client);
      client = null;
    }
    if (client == null) {
      client = new ZkClient(connect);
      open.put(connect, client);
    }
    return client;
  }

  /**
   * Closes a failed session. The client would wait longer after each refused connection, while a
   * new one connects immediately.
   */
  private synchronized void drop(String connect, ZkClient client) throws InterruptedException {
    open.remove(connect, client);
    client.close();
  }
}
