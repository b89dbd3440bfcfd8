package io.groundwork.controller.command.init;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the archives for a new inventory: the newest in a folder, otherwise the download of the
 * publisher.
 */
public final class StarterArchives {
  private static final String APACHE = "https://archive.apache.org/dist/";
  private static final String ZOOKEEPER_URL =
      APACHE + "zookeeper/zookeeper-{version}/apache-zookeeper-{version}-bin.tar.gz";
  private static final String KAFKA_URL = APACHE + "kafka/{version}/kafka_2.13-{version}.tgz";

  private static final String KAFKA_4 = "4.4.0";

  /** The default of the setting is older, so that an unchanged inventory keeps its version. */
  private static final String CONSOLE_IMAGE = "ghcr.io/kafbat/kafka-ui:v1.5.1";

  private static final String HELM_URL = "https://get.helm.sh/helm-v4.3.3-";
  private static final Map<String, String> HELM_DIGESTS =
      Map.of(
          "linux-amd64",
          "6cdf79e68da335e67f615c89c9ff090ff4733dbfef5ee8fd5f93ffbdd7460656",
          "linux-arm64",
          "4df87b2eb63600185b960efb3eb16524e4cc50a0165555943639fae4ca462637");

  /** The archives by component. Kafka with ZooKeeper is another release than Kafka alone. */
  private static final Map<String, Release> RELEASES =
      Map.of(
          "kafka",
          new Release(
              "kafka_2\\.13-(4[0-9.]+)\\.tgz",
              List.of("version: " + KAFKA_4, "archive: " + KAFKA_URL)),
          "kafka with zookeeper",
          new Release(
              "kafka_2\\.13-(3[0-9.]+)\\.tgz", List.of("version: 3.9.2", "archive: " + KAFKA_URL)),
          "zookeeper",
          new Release(
              "apache-zookeeper-([0-9.]+)-bin\\.tar\\.gz",
              List.of("version: 3.9.7", "archive: " + ZOOKEEPER_URL)));

  private final Path folder;
  private final StarterJdks jdks;

  /**
   * @throws InvalidInputException if the folder does not exist
   */
  public StarterArchives(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new InvalidInputException(
          "--archives " + folder, "this is not a folder", "Give the folder with the tarballs.");
    }
    this.folder = folder.toAbsolutePath().normalize();
    try {
      this.jdks = new StarterJdks(this.folder);
    } catch (IOException e) {
      throw new InvalidInputException(
          "--archives " + folder, "the folder cannot be read: " + e, "Give another folder.");
    }
  }

  public StarterJdks jdks() {
    return jdks;
  }

  /**
   * A release to install.
   *
   * @param fileName pattern of its file name, with the version as its group
   * @param download the settings for the download from its publisher
   */
  private record Release(String fileName, List<String> download) {
    Version version(Path file) {
      Matcher matcher = Pattern.compile(fileName).matcher(file.getFileName().toString());
      return Version.parse(matcher.matches() ? matcher.group(1) : "0");
    }
  }

  /** Returns the lines with the component's version, archive and digest; empty if unknown. */
  List<String> settings(String component) throws IOException {
    if (component.equals("kafka-console")) {
      return List.of("image: " + CONSOLE_IMAGE);
    }
    Release release = RELEASES.get(component);
    if (release == null) {
      return List.of();
    }
    return settings(release);
  }

  /** Returns the version of the Kafka without ZooKeeper that {@link #settings} chooses. */
  Version kafka4() throws IOException {
    Release release = Objects.requireNonNull(RELEASES.get("kafka"));
    return newest(release).map(release::version).orElse(Version.parse(KAFKA_4));
  }

  /** Returns the lines for one release of Kafka, built with a version of Scala such as 2.13. */
  public List<String> kafka(String scala, Version version) throws IOException {
    return settings(kafkaRelease(scala, version));
  }

  /** Returns the tarball of {@link #kafka}; empty if the folder does not have it. */
  public Optional<Path> kafkaFile(String scala, Version version) throws IOException {
    return newest(kafkaRelease(scala, version));
  }

  private static Release kafkaRelease(String scala, Version version) {
    return new Release(
        Pattern.quote("kafka_" + scala) + "-(" + Pattern.quote(version.text()) + ")\\.tgz",
        List.of("version: " + version.text(), "archive: " + KAFKA_URL.replace("2.13", scala)));
  }

  /** Returns the lines for one release of ZooKeeper. */
  public List<String> zookeeper(Version version) throws IOException {
    return settings(
        new Release(
            "apache-zookeeper-(" + Pattern.quote(version.text()) + ")-bin\\.tar\\.gz",
            List.of("version: " + version.text(), "archive: " + ZOOKEEPER_URL)));
  }

  /** Returns the lines for helm on a processor, which is named as uname prints it. */
  List<String> helm(String arch) throws IOException {
    String platform = "linux-" + arch.replace("x86_64", "amd64").replace("aarch64", "arm64");
    Release release =
        new Release(
            "helm-v([0-9.]+)-" + Pattern.quote(platform + ".tar.gz"),
            List.of(
                "archive: " + YamlText.quoted(HELM_URL + platform + ".tar.gz"),
                "sha256: " + HELM_DIGESTS.getOrDefault(platform, "\"<SHA-256 of the file>\"")));
    Optional<Path> file = newest(release);
    return file.isEmpty()
        ? release.download
        : new LocalTarball(file.get()).lines(file.get().toString());
  }

  private List<String> settings(Release release) throws IOException {
    Optional<Path> file = newest(release);
    return file.isEmpty() ? release.download : local(release, file.get());
  }

  private Optional<Path> newest(Release release) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(each -> each.getFileName().toString().matches(release.fileName))
          .max(Comparator.comparing(release::version).thenComparing(Path::toString));
    }
  }

  private static List<String> local(Release release, Path file) throws IOException {
    String version = release.version(file).text();
    Path written = file.resolveSibling(file.getFileName().toString().replace(version, "{version}"));
    List<String> lines = new ArrayList<>(List.of("version: " + version));
    lines.addAll(new LocalTarball(file).lines(written.toString()));
    return lines;
  }
}
