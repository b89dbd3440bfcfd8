package io.groundwork.controller.command.init;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.runtime.OfferedJdks;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the archives for a new inventory: the newest in a folder, otherwise the download of the
 * publisher.
 */
public final class StarterArchives {
  private static final String APACHE = "https://archive.apache.org/dist/";
  private static final List<String> TEMURIN =
      List.of("archive: " + Temurin.URL, "sha256: " + Temurin.SHA256);
  private static final String ZOOKEEPER_URL =
      APACHE + "zookeeper/zookeeper-{version}/apache-zookeeper-{version}-bin.tar.gz";
  private static final String KAFKA_URL = APACHE + "kafka/{version}/kafka_2.13-{version}.tgz";

  private static final String JDK_NAME = "(?i).*(jdk|temurin).*\\.(tar\\.gz|tgz)";

  private static final Release ANY_JDK =
      new Release("(?i).*?jdk[^0-9]*([0-9.]*[0-9]).*\\.tar\\.gz", TEMURIN);

  /** The archives by component. Kafka with ZooKeeper is another release than Kafka alone. */
  private static final Map<String, Release> RELEASES =
      Map.of(
          HostJdk.NAME,
          ANY_JDK,
          "kafka",
          new Release(
              "kafka_2\\.13-(4[0-9.]+)\\.tgz", List.of("version: 4.4.0", "archive: " + KAFKA_URL)),
          "kafka with zookeeper",
          new Release(
              "kafka_2\\.13-(3[0-9.]+)\\.tgz", List.of("version: 3.9.2", "archive: " + KAFKA_URL)),
          "zookeeper",
          new Release(
              "apache-zookeeper-([0-9.]+)-bin\\.tar\\.gz",
              List.of("version: 3.9.7", "archive: " + ZOOKEEPER_URL)));

  private static final Release JAVA_17 =
      new Release("(?i).*?jdk[^0-9]*(17(?:\\.[0-9]+)*)(?![0-9]).*\\.tar\\.gz", TEMURIN);

  private final Path folder;
  private final OfferedJdks agentJdks;

  /**
   * @throws InvalidInputException if the folder does not exist
   */
  public StarterArchives(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new InvalidInputException(
          "--archives " + folder, "this is not a folder", "Give the folder with the tarballs.");
    }
    this.folder = folder.toAbsolutePath().normalize();
    List<Supplier<ArchiveSpec>> jdks = new ArrayList<>();
    try {
      jdksForAgent().forEach(file -> jdks.add(() -> spec(file)));
    } catch (IOException e) {
      throw new InvalidInputException(
          "--archives " + folder, "the folder cannot be read: " + e, "Give another folder.");
    }
    jdks.add(() -> new ArchiveSpec(HostJdk.NAME, null, Temurin.URL, null, Temurin.SHA256, null));
    this.agentJdks = new OfferedJdks("--archives", jdks);
  }

  /** Returns the JDKs for the agent: those of the folder, then the download of Eclipse Temurin. */
  public OfferedJdks agentJdks() {
    return agentJdks;
  }

  /** Returns the lines for a JDK of the folder that can run the agent; empty if it has none. */
  List<String> agentJdk() throws IOException {
    Optional<Path> file = newest(ANY_JDK).filter(jdk -> ANY_JDK.version(jdk).atLeast("17"));
    return file.isEmpty() ? List.of() : local(ANY_JDK, file.get());
  }

  /**
   * Returns all tarballs that may be JDKs; their content decides. Java 17 comes first, since it can
   * run the services, too.
   */
  private List<Path> jdksForAgent() throws IOException {
    List<Path> files = new ArrayList<>(newestFirst(JAVA_17));
    try (Stream<Path> all = Files.list(folder)) {
      all.filter(file -> file.getFileName().toString().matches(JDK_NAME) && !files.contains(file))
          .sorted(Comparator.reverseOrder())
          .forEachOrdered(files::add);
    }
    return files;
  }

  private static ArchiveSpec spec(Path jdk) {
    try {
      return new ArchiveSpec(
          HostJdk.NAME, null, jdk.toString(), null, hasDigestFile(jdk) ? null : sha256(jdk), null);
    } catch (IOException e) {
      throw new OfferedJdks.UnavailableJdkException(jdk + " cannot be read: " + e, e);
    }
  }

  private static boolean hasDigestFile(Path file) {
    return Files.exists(Path.of(file + ".sha512")) || Files.exists(Path.of(file + ".sha256"));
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
    Release release = RELEASES.get(component);
    if (release == null) {
      return List.of();
    }
    return settings(release);
  }

  /**
   * Returns the lines for Java 17, on which every Kafka from 2.4 to 4 runs. Tarballs that the
   * search for the agent's JDK has found unfit for a host are passed over.
   */
  public List<String> java17() throws IOException {
    Optional<ArchiveSpec> needed = agentJdks.needed();
    if (needed.isEmpty()) {
      return settings(JAVA_17);
    }
    for (Path file : newestFirst(JAVA_17)) {
      if (file.toString().equals(needed.get().location())) {
        return local(JAVA_17, file);
      }
    }
    return TEMURIN;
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

  private List<String> settings(Release release) throws IOException {
    Optional<Path> file = newest(release);
    return file.isEmpty() ? release.download : local(release, file.get());
  }

  private Optional<Path> newest(Release release) throws IOException {
    return newestFirst(release).stream().findFirst();
  }

  private List<Path> newestFirst(Release release) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(each -> each.getFileName().toString().matches(release.fileName))
          .sorted(Comparator.comparing(release::version).thenComparing(Path::toString).reversed())
          .toList();
    }
  }

  private List<String> local(Release release, Path file) throws IOException {
    List<String> lines = new ArrayList<>();
    String archive = file.toString();
    if (release.download.get(0).startsWith("version:")) {
      String version = release.version(file).text();
      lines.add("version: " + version);
      archive =
          file.resolveSibling(file.getFileName().toString().replace(version, "{version}"))
              .toString();
    }
    lines.add("archive: " + YamlText.quoted(archive.replace("${", "$${")));
    if (!hasDigestFile(file)) {
      lines.add("sha256: " + sha256(file));
    }
    return lines;
  }

  private static String sha256(Path file) throws IOException {
    MessageDigest digest = HexDigest.sha256();
    try (InputStream in = Files.newInputStream(file);
        OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      in.transferTo(out);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
