package io.groundwork.probe.zookeeper;

import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/** A ZooKeeper session. */
@SuppressWarnings("try") // ZooKeeper's own close can be interrupted.
final class ZkClient implements Watcher, AutoCloseable {
  /**
   * The requested session timeout. Servers limit it with their own settings. It matters only if the
   * connection is lost.
   */
  private static final int SESSION_MILLIS = 15_000;

  /**
   * Maximum size of an answer in bytes, such as the names of all topics. Same value as in Kafka's
   * own client; ZooKeeper's default is only 1 MiB since version 3.6.
   */
  private static final int ANSWER = 4 << 20;

  private final String connect;
  private final CountDownLatch connected = new CountDownLatch(1);
  private final ZooKeeperAdmin zooKeeper;

  /**
   * Starts to connect, and returns immediately.
   *
   * @param connect in the format of {@link io.groundwork.agent.query.NodeQuery.ZkTree}
   */
  ZkClient(String connect) throws UnansweredException {
    this.connect = connect;
    try {
      ZKClientConfig config = new ZKClientConfig();
      config.setProperty(ZKConfig.JUTE_MAXBUFFER, String.valueOf(ANSWER));
      if (connect.contains(EnsembleIdentity.ENCRYPTED)) {
        encrypt(config, EnsembleIdentity.ofThisHost());
      }
      String servers = connect.replace(EnsembleIdentity.ENCRYPTED, "");
      this.zooKeeper = new ZooKeeperAdmin(servers, SESSION_MILLIS, this, config);
    } catch (IOException | IllegalArgumentException e) {
      throw new UnansweredException(connect + ": " + ClientErrors.describe(e), true);
    }
  }

  /** Only the client that uses Netty can encrypt connections. */
  static void encrypt(ZKClientConfig config, EnsembleIdentity identity) {
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    // The client's default is TLS 1.3 alone, for which ZooKeeper 3.8.4 has no cipher suite.
    config.setProperty("zookeeper.ssl.enabledProtocols", "TLSv1.2,TLSv1.3");
    config.setProperty("zookeeper.ssl.keyStore.type", "PEM");
    config.setProperty("zookeeper.ssl.keyStore.location", identity.keyPath());
    config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
    config.setProperty("zookeeper.ssl.trustStore.location", identity.authorityPath());
  }

  /** Returns the session after it is connected. */
  ZooKeeperAdmin awaitConnected(QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    if (!connected.await(deadline.remainingMillis(), TimeUnit.MILLISECONDS)) {
      throw new UnansweredException(
          "no ZooKeeper server at "
              + connect
              + " accepted a session within "
              + deadline.totalMillis()
              + " ms",
          false);
    }
    return zooKeeper;
  }

  boolean wasConnected() {
    return connected.getCount() == 0;
  }

  /** Returns whether the session can be used for the next query. */
  boolean usable() {
    return zooKeeper.getState().isConnected();
  }

  @Override
  public void process(WatchedEvent event) {
    if (event.getState() == Event.KeeperState.SyncConnected) {
      connected.countDown();
    }
  }

  /** Closes the sessions in parallel, since closing each takes a tenth of a second. */
  static void closeAll(List<ZkClient> clients) throws InterruptedException {
    List<Thread> closing = new ArrayList<>();
    for (ZkClient each : clients) {
      Thread thread = new Thread(each::closeQuietly, "close");
      thread.start();
      closing.add(thread);
    }
    for (Thread each : closing) {
      each.join();
    }
  }

  private void closeQuietly() {
    try {
      close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Closes the session without waiting for the server. A session that the server does not close now
   * is closed when it expires.
   */
  @Override
  public void close() throws InterruptedException {
    zooKeeper.close(1);
  }
}
