package io.groundwork.probe.client;

import io.groundwork.agent.node.DaemonThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.admin.Admin;

/**
 * Keeps one admin client for each cluster, because the gates of a run ask the same cluster many
 * times. Clients can be used by several threads. Each calls {@link #release} when its query ends.
 */
public final class KafkaAdmins {
  private static final Duration END = Duration.ofSeconds(30);
  private static final String CONTROLLERS = "controllers ";

  private final Map<String, Admin> clients = new HashMap<>();

  /** The threads that use each open client, including forgotten clients. */
  private final Map<Admin, Set<Thread>> users = new HashMap<>();

  private final Executor closer;
  private long keyVersion;

  public KafkaAdmins() {
    this(KafkaAdmins::inBackground);
  }

  /**
   * @param closer closes forgotten clients, which waits for their unanswered calls
   */
  KafkaAdmins(Executor closer) {
    this.closer = closer;
  }

  private static void inBackground(Runnable closing) {
    DaemonThreads.start("close admin client", closing);
  }

  /** Returns the client for a cluster's brokers, given as host:port, separated by commas. */
  public synchronized Admin ofBrokers(String brokers) {
    forgetIfKeyChanged();
    return use(
        clients.computeIfAbsent(
            brokers,
            servers -> AdminBootstrap.admin(KafkaClientProperties.sharedAdmin(servers, ""))));
  }

  /** Returns the client for a cluster's controllers; it works while no broker runs. */
  public synchronized Admin ofControllers(String controllers) {
    forgetIfKeyChanged();
    return use(
        clients.computeIfAbsent(
            CONTROLLERS + controllers,
            servers -> AdminBootstrap.admin(KafkaClientProperties.sharedAdmin("", controllers))));
  }

  /** Replaces the client for a cluster's controllers. Queries in progress continue with theirs. */
  public synchronized Admin newForControllers(String controllers) {
    clients.remove(CONTROLLERS + controllers);
    return ofControllers(controllers);
  }

  /** A client keeps the key that it was created with, which members may soon refuse. */
  private void forgetIfKeyChanged() {
    long present = KafkaClientProperties.keyVersion();
    if (present != keyVersion) {
      keyVersion = present;
      forgetAll();
    }
  }

  private Admin use(Admin admin) {
    users.computeIfAbsent(admin, key -> new HashSet<>()).add(Thread.currentThread());
    return admin;
  }

  /**
   * Forgets all clients, so that new ones connect again and ask the servers what they support.
   * Queries in progress continue with theirs.
   */
  public synchronized void forgetAll() {
    clients.clear();
  }

  /** Ends the current thread's use of clients. Forgotten clients without users are closed. */
  public synchronized void release() {
    users.values().forEach(threads -> threads.remove(Thread.currentThread()));
    for (Map.Entry<Admin, Set<Thread>> entry : List.copyOf(users.entrySet())) {
      Admin admin = entry.getKey();
      if (entry.getValue().isEmpty() && !clients.containsValue(admin)) {
        users.remove(admin);
        closer.execute(() -> admin.close(END));
      }
    }
  }

  public synchronized void close() {
    users.keySet().forEach(admin -> admin.close(Duration.ZERO));
    users.clear();
    clients.clear();
  }
}
