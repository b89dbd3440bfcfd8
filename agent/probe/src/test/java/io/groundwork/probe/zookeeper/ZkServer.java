package io.groundwork.probe.zookeeper;

import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor.RequestProcessorException;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.UnimplementedRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServer;

/** Runs a real ZooKeeper server in this process, and creates znodes in it as Kafka does. */
final class ZkServer implements AutoCloseable {
  /**
   * Maximum number of operations in one transaction, which must stay below the server's limit of 1
   * MiB.
   */
  private static final int TRANSACTION = 500;

  private final ServerCnxnFactory factory;
  private final String connect;
  private final AtomicInteger refused = new AtomicInteger();
  private final ZkSessions sessions = new ZkSessions();
  private final List<Op> queued = new ArrayList<>();

  /**
   * Starts the server.
   *
   * @param supportsMultiRead whether it supports requests that read several znodes, as servers do
   *     since 3.6
   */
  ZkServer(Path directory, boolean supportsMultiRead) throws IOException, InterruptedException {
    System.setProperty("zookeeper.forceSync", "no");
    ZooKeeperServer server =
        new ZooKeeperServer(
            directory.resolve("log").toFile(), directory.resolve("snapshots").toFile(), 2000) {
          @Override
          public void enqueueRequest(Request request) {
            if (!supportsMultiRead && request.type == ZooDefs.OpCode.multiRead) {
              refused.incrementAndGet();
              // Behaves like ZooKeeper 3.5 for an unknown request type: returns an error and closes
              // the session.
              refuse(request);
            } else {
              super.enqueueRequest(request);
            }
          }
        };
    factory = new NIOServerCnxnFactory();
    factory.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    factory.startup(server);
    connect = "127.0.0.1:" + factory.getLocalPort();
  }

  private static void refuse(Request request) {
    try {
      new UnimplementedRequestProcessor().processRequest(request);
    } catch (RequestProcessorException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns how many unsupported requests the server has rejected. */
  int refused() {
    return refused.get();
  }

  String connect() {
    return connect;
  }

  ZkSessions sessions() {
    return sessions;
  }

  ZooKeeper client() throws Exception {
    return sessions.get(connect(), new QueryDeadline(10_000));
  }

  /**
   * Queues a znode for creation, parents first. {@link #flush} creates those that are still queued.
   */
  void create(String path, String data) throws Exception {
    queued.add(
        Op.create(
            path,
            data.getBytes(StandardCharsets.UTF_8),
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            CreateMode.PERSISTENT));
    if (queued.size() == TRANSACTION) {
      flush();
    }
  }

  void flush() throws Exception {
    client().multi(queued);
    queued.clear();
  }

  void set(String path, String data) throws Exception {
    client().setData(path, data.getBytes(StandardCharsets.UTF_8), -1);
  }

  /** Stops the server but leaves the client sessions open. */
  void stopServer() {
    factory.shutdown();
  }

  @Override
  public void close() throws InterruptedException {
    sessions.dropAll();
    factory.shutdown();
  }
}
