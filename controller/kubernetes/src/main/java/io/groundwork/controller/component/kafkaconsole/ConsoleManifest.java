package io.groundwork.controller.component.kafkaconsole;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.inventory.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The template model of the console's manifests.
 *
 * @param cluster name that the console shows
 * @param brokers as HOST:PORT,...
 */
public record ConsoleManifest(
    KafkaConsoleSettings settings, PodPlacement placement, String cluster, String brokers) {
  /** The name of the Deployment and its service. */
  static final String NAME = "kafka-console";

  public String name() {
    return NAME;
  }

  public boolean hasPassword() {
    return settings.password() != null;
  }

  /** Returns the password as Kubernetes stores it. */
  public String encodedPassword() {
    return Base64.getEncoder().encodeToString(password().getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a text that changes with the password, so that the pod restarts. */
  public String checksum() {
    return HexDigest.sha256((NAME + password()).getBytes(StandardCharsets.UTF_8)).substring(0, 8);
  }

  private String password() {
    Secret password = settings.password();
    return password == null ? "" : password.reveal();
  }
}
