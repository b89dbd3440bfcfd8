package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.accounts.ClientFiles;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafkaconnect.cluster.MirrorSettings;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the addresses of a mirror's source, and the login there. */
final class SourceLogin {
  private SourceLogin() {}

  /**
   * Returns them for a mirror that has passed the validation.
   *
   * @throws InvalidInputException if the authority of the source, or a file, cannot be read
   */
  static ClusterLogin of(ListedMirror mirror) {
    try {
      Inventory source = mirror.source().orElse(null);
      String user = mirror.settings().from().user();
      return new ClusterLogin(
          servers(mirror),
          source == null || user == null || isViewers(mirror)
              ? ofClientFile(mirror)
              : ofUser(source, user));
    } catch (IOException e) {
      throw new InvalidInputException(
          "the source of the mirror " + mirror.name(),
          "its login cannot be read: " + e.getMessage(),
          "Correct " + mirror.place() + ".from.");
    }
  }

  /** Returns host:port of the brokers, separated by commas; empty if they are unknown. */
  static String servers(ListedMirror mirror) {
    MirrorSettings.From from = mirror.settings().from();
    if (from.brokers() != null) {
      return from.brokers().replaceAll("\\s", "");
    }
    return mirror.source().stream()
        .flatMap(source -> source.with(Broker.NAME).stream())
        .map(host -> address(host, from.user()))
        .sorted()
        .collect(Collectors.joining(","));
  }

  private static String address(Host broker, @Nullable String user) {
    if (user == null || !broker.has(SecuritySettings.NAME)) {
      return KeptListeners.of(broker)
          .map(kept -> kept.address(broker.address()).toString())
          .orElseGet(() -> IpAddresses.endpoint(broker.address(), Broker.settings(broker).port()));
    }
    SecuritySettings security = broker.settings(SecuritySettings.NAME, SecuritySettings.class);
    UserSettings settings = security.users().get(user);
    boolean hasCertificate = settings != null && settings.login() == UserSettings.Login.CERTIFICATE;
    return IpAddresses.endpoint(
        broker.address(), hasCertificate ? security.certificatePort() : security.scramPort());
  }

  /** Takes the files that {@code groundwork client} would write. */
  private static Map<String, String> ofUser(Inventory source, String user) throws IOException {
    Map<String, String> files = ClientFiles.of(source, user, Path.of("/"));
    ClientFileLogin.Reader reader =
        path ->
            Objects.requireNonNull(files.get(Path.of(path).getFileName().toString()))
                .getBytes(StandardCharsets.UTF_8);
    return ClientFileLogin.of("client.properties", reader);
  }

  /** Paths in the file are relative to its directory. */
  static Map<String, String> ofClientFile(ListedMirror mirror) throws IOException {
    return ofClientFile(mirror, file -> {});
  }

  /**
   * @param opened gets each file that is read
   */
  static Map<String, String> ofClientFile(ListedMirror mirror, Consumer<Path> opened)
      throws IOException {
    String client = mirror.settings().from().client();
    if (client == null || isViewers(mirror)) {
      return Map.of();
    }
    Path file = mirror.path(client);
    try {
      return ClientFileLogin.of(
          String.valueOf(file.getFileName()), path -> read(file.resolveSibling(path), opened));
    } catch (InvalidPathException e) {
      throw new IOException(file + " names no valid path: " + e.getReason(), e);
    }
  }

  /** The host adds the login to the questions of a viewer. */
  private static boolean isViewers(ListedMirror mirror) {
    return mirror.inventory().keys() == KeyAccess.NONE;
  }

  private static byte[] read(Path file, Consumer<Path> opened) throws IOException {
    opened.accept(file);
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(file + " is missing, or is no readable file");
    }
    return Files.readAllBytes(file);
  }
}
