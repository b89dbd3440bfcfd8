package io.groundwork.agent.mirror;

import java.util.Map;

/**
 * How a node reaches a Kafka cluster.
 *
 * @param servers host:port of the brokers, separated by commas
 * @param properties of a Kafka client; empty to log in as the probe does in its own cluster
 */
public record ClusterLogin(String servers, Map<String, String> properties) {
  /** Returns the login of the probe on a broker's host. */
  public static ClusterLogin ofMember(String servers) {
    return new ClusterLogin(servers, Map.of());
  }

  /** Names no property, because some are passwords. */
  @Override
  public String toString() {
    return servers;
  }
}
