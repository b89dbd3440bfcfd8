package io.groundwork.controller.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The programs of Kubernetes, which the lab builds or downloads once per machine. */
record KubernetesPrograms(Path directory) {
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(40);

  /** The release with which clusters are tested; empty for Debian's 1.20. */
  static final String RELEASE = System.getenv().getOrDefault("GROUNDWORK_KUBERNETES", "");

  /** Returns the programs of Debian's 1.20, and builds them first if necessary. */
  static KubernetesPrograms build() {
    return from(List.of(script("build")));
  }

  /** Returns the programs of {@link #RELEASE}. */
  static KubernetesPrograms ofRelease() {
    return RELEASE.isEmpty() ? build() : from(List.of(script("download"), RELEASE));
  }

  static String script(String name) {
    return Lab.sources().resolve("vagrant/kubernetes").resolve(name).toString();
  }

  private static KubernetesPrograms from(List<String> command) {
    CommandOutput built =
        RunningCommand.start(Map.of(), command).await(BUILD_TIMEOUT).expectExit(0);
    return new KubernetesPrograms(Path.of(built.text()));
  }

  String version() throws IOException {
    return Files.readString(directory.resolve("version")).strip();
  }

  /** Returns the setting that installs a program from its file. */
  String archive(String name) throws IOException, NoSuchAlgorithmException {
    Path program = directory.resolve(name);
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    String sha256 = HexFormat.of().formatHex(digest.digest(Files.readAllBytes(program)));
    return "{name: %s, archive: %s, sha256: %s}".formatted(name, program, sha256);
  }
}
