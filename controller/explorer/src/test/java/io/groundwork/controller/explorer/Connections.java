package io.groundwork.controller.explorer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Makes the settings of clients. After an interrupted run no inventory says which ports are open,
 * so it tries all that steps.yaml gives to brokers.
 *
 * @param addresses of the lab's hosts that can have a broker of the cluster
 * @param folder the operator's folder; clients trust every CA in it
 */
record Connections(List<String> addresses, Path folder) {
  static final String USER = "explorer";

  private static final int CONNECT_TIMEOUT_MILLIS = 1000;
  private static final Map<String, List<Integer>> PORTS =
      Map.of(
          "PLAINTEXT",
          List.of(9092, 9192),
          "SASL_SSL",
          List.of(9094, 9194),
          "SSL",
          List.of(9095, 9195));
  private static final Map<String, Object> OWN_LOGIN =
      password(
          "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"explorer\" password=\"password-of-the-explorer\";");

  static Map<String, Object> password(String jaas) {
    return Map.of(
        "security.protocol",
        "SASL_SSL",
        "sasl.mechanism",
        "SCRAM-SHA-512",
        "sasl.jaas.config",
        jaas);
  }

  /** With TLS 1.2, a refusal of the certificate is part of the handshake. */
  static Map<String, Object> certificate(String pem) {
    return Map.of(
        "security.protocol",
        "SSL",
        "ssl.enabled.protocols",
        "TLSv1.2",
        "ssl.keystore.type",
        "PEM",
        "ssl.keystore.key",
        pem,
        "ssl.keystore.certificate.chain",
        pem);
  }

  Map<String, Object> preferringTls() {
    return with(
        open("SASL_SSL").size() >= Math.max(1, open("PLAINTEXT").size()) ? OWN_LOGIN : Map.of());
  }

  /** Returns the settings of a client that has moved to the port which this inventory keeps. */
  Map<String, Object> following(InventoryVersion inventory) {
    return inventory.hasTls() || open("PLAINTEXT").isEmpty() ? preferringTls() : with(Map.of());
  }

  Map<String, Object> with(Map<String, Object> login) {
    List<String> brokers = open(login.getOrDefault("security.protocol", "PLAINTEXT").toString());
    if (brokers.isEmpty()) {
      throw new KafkaException("no broker listens");
    }
    Map<String, Object> settings = new HashMap<>(login);
    settings.put("bootstrap.servers", String.join(",", brokers));
    settings.putAll(
        Map.of(
            "acks",
            "all",
            "enable.auto.commit",
            false,
            "auto.offset.reset",
            "earliest",
            "request.timeout.ms",
            15_000,
            "default.api.timeout.ms",
            30_000,
            "enable.metrics.push",
            false));
    if (!login.isEmpty()) {
      settings.putAll(
          Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", authorities()));
    }
    return settings;
  }

  private String authorities() {
    try (Stream<Path> files =
        Files.find(folder, 2, (file, attributes) -> file.endsWith("authority.crt"))) {
      StringBuilder all = new StringBuilder();
      for (Path file : files.toList()) {
        all.append(Files.readString(file));
      }
      return all.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean anyBrokerListens() {
    return !open("PLAINTEXT").isEmpty() || !open("SASL_SSL").isEmpty();
  }

  private List<String> open(String protocol) {
    return addresses.stream()
        .flatMap(address ->
            PORTS.get(protocol).stream()
                .filter(port -> accepts(address, port))
                .map(port -> address + ":" + port))
        .toList();
  }

  private static boolean accepts(String address, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException closed) {
      return false;
    }
  }
}
