package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A broker with its log directories on full disks. */
public record FullBroker(Broker broker, List<String> directories) {
  /** Each failed start frees a little, by cutting off the batches that did not fit. */
  private static final long FULL_IF_STOPPED = 16 * PathFileSystem.FULL;

  /** Allows for reading the active segments. */
  private static final int MEASURE_MILLIS = 600_000;

  static FullBroker of(Broker broker) {
    long least = broker.process().isListening() ? PathFileSystem.FULL : FULL_IF_STOPPED;
    return new FullBroker(
        broker,
        broker.settings().logDirs().stream()
            .filter(broker.process().directories()::contains)
            .filter(path ->
                PathFileSystem.findMount(broker.process().facts(), path)
                    .filter(mount -> mount.free() >= 0 && mount.free() < least)
                    .isPresent())
            .toList());
  }

  public static DiskReserve reserve(Host host) {
    return new DiskReserve(Broker.settings(host).logDirs(), Broker.NAME);
  }

  String host() {
    return broker.name();
  }

  int id() {
    return broker.id();
  }

  boolean isRunning() {
    return broker.process().isListening();
  }

  /** Checks whether clients may depend on its other disks. */
  boolean servesFromOtherDisks() {
    return broker.process().isListening()
        && directories.size() < broker.process().directories().size();
  }

  /** Returns the bytes that these policies would delete, by topic. */
  Map<String, Long> expiredBytes(Map<String, RetentionPolicy> policies, NodeQueries nodeQueries)
      throws UnreadableException {
    return policies.isEmpty()
        ? Map.of()
        : UnreadableException.expect(
                nodeQueries.ask(
                    host(),
                    new NodeQuery.ExpiredBytes(
                        directories, expired(policies, nodeQueries).limits(), MEASURE_MILLIS)))
            .bytes();
  }

  /** The host's clock counts, as it does for Kafka. */
  ExpiredSegments expired(Map<String, RetentionPolicy> policies, NodeQueries nodeQueries)
      throws UnreadableException {
    long now =
        UnreadableException.expect(nodeQueries.ask(host(), new NodeQuery.Clock(MEASURE_MILLIS)))
            .value();
    Map<String, RetentionLimit> limits = new TreeMap<>();
    policies.forEach((topic, policy) -> limits.put(topic, policy.at(now)));
    return new ExpiredSegments(directories, limits);
  }

  Set<String> topics(NodeQueries nodeQueries) throws UnreadableException {
    return PartitionDirectories.query(broker.host(), directories, nodeQueries).names().stream()
        .flatMap(name -> ExpiredSegments.topicOf(name).stream())
        .collect(Collectors.toSet());
  }
}
