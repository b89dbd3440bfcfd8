package io.groundwork.controller.component.kafkaconsole;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.inventory.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The template model of the console's manifests.
 *
 * @param cluster name that the console shows
 * @param brokers as HOST:PORT,...
 * @param nodePort null for none
 */
public record ConsoleManifest(
    KafkaConsoleSettings settings,
    PodPlacement placement,
    String cluster,
    String brokers,
    @Nullable Integer nodePort) {
  /** The name of the Deployment and its service. */
  static final String NAME = "kafka-console";

  /** The Secret with the generated password. A given one has the Secret {@link #NAME}. */
  static final String GENERATED = NAME + "-read-only";

  public String secret() {
    return hasPassword() ? NAME : GENERATED;
  }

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
