package io.groundwork.agent.query;

import org.jspecify.annotations.Nullable;

/**
 * The REST port of a worker of Kafka Connect.
 *
 * @param certificate null if the port is not encrypted
 */
public record RestEndpoint(String host, int port, @Nullable Certificate certificate) {

  /**
   * The PEM files on the asking node with which it proves who it is, and recognizes the worker.
   *
   * @param keyPath has the key and its certificate
   */
  public record Certificate(String keyPath, String authorityPath) {}

  /** Returns host:port, with brackets around an IPv6 address. */
  public String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
