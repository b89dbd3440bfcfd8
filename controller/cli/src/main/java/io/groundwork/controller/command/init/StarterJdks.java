package io.groundwork.controller.command.init;

import io.groundwork.agent.platform.Platform;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.runtime.OfferedJdks;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the JDK for a new inventory: a tarball of a folder, otherwise Eclipse Temurin's download.
 */
public final class StarterJdks {
  private static final String JDK_NAME = "(?i).*(jdk|temurin).*\\.(tar\\.gz|tgz)";
  private static final Pattern OTHER_SYSTEM =
      Pattern.compile("(?i)[-_](mac|osx|darwin|windows|aix|alpine|musl)");
  private static final Pattern PROCESSOR =
      Pattern.compile("x86_64|x64|amd64|aarch64|arm64|ppc64le|s390x|riscv64");

  /** Temurin's names begin with OpenJDK17U, and have the full version after hotspot. */
  private static final Pattern VERSION =
      Pattern.compile("(?i)(?:.*hotspot_|.*?jdk\\D*)(\\d{1,3}(?:\\.\\d{1,4}){0,3}).*");

  private final List<Path> newestFirst;
  private final OfferedJdks offered;
  private final Map<Platform, List<String>> fitting = new HashMap<>();

  StarterJdks(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      newestFirst =
          files
              .filter(file -> name(file).matches(JDK_NAME))
              .sorted(
                  Comparator.comparing(StarterJdks::version)
                      .thenComparing(Path::toString)
                      .reversed())
              .toList();
    }
    List<Supplier<ArchiveSpec>> all = new ArrayList<>();
    java17First().forEach(file -> all.add(() -> spec(file)));
    for (Temurin build : Temurin.values()) {
      all.add(() -> new ArchiveSpec(HostJdk.NAME, null, build.url(), null, build.sha256(), null));
    }
    offered = new OfferedJdks("--archives", all);
  }

  /** Returns the JDKs for the agent: those of the folder, then the downloads. */
  public OfferedJdks offered() {
    return offered;
  }

  /** Returns the lines for unknown machines: for x86_64, unless the folder has only another JDK. */
  List<String> newest(int oldestJava) throws IOException {
    String usual = Temurin.X64.arch();
    return lines(Stream.concat(named(usual, oldestJava), forLinux(oldestJava)).findFirst(), usual);
  }

  /** Returns the lines for a processor, by the names of the tarballs. */
  List<String> newest(String arch, int oldestJava) throws IOException {
    return lines(named(arch, oldestJava).findFirst(), arch);
  }

  /**
   * Returns the lines for Java 17, on which every Kafka from 2.4 to 4 runs. Tarballs that cannot
   * run on a host are passed over.
   */
  public List<String> java17(String arch) throws IOException {
    return lines(
        named(arch, 17)
            .filter(file -> isJava17(file) && offered.fitsAllHosts(() -> spec(file)))
            .findFirst(),
        arch);
  }

  /**
   * Returns the lines for a machine, by the programs in the tarballs.
   *
   * @throws InvalidInputException if a tarball is damaged
   */
  List<String> fitting(Platform platform) throws IOException {
    List<String> lines = fitting.get(platform);
    if (lines == null) {
      lines =
          lines(
              java17First().stream().filter(file -> fits(file, platform)).findFirst(),
              platform.arch());
      fitting.put(platform, lines);
    }
    return lines;
  }

  private static boolean fits(Path file, Platform platform) {
    try {
      ArchiveInfo jdk = ArchiveInfo.of(file, ArchiveInfo.Content.UNVERSIONED_RELEASE);
      return jdk.release().getOrDefault("JAVA_VERSION", "").matches("(1[7-9]|[2-9]\\d).*")
          && jdk.programs().stream().anyMatch(needs -> needs.unmetBy(platform).isEmpty());
    } catch (IOException e) {
      throw new InvalidInputException(
          file.toString(),
          "not a complete tarball: " + e,
          "Download it again, or move it out of the folder.");
    }
  }

  private static List<String> lines(Optional<Path> file, String arch) throws IOException {
    if (file.isPresent()) {
      return new LocalTarball(file.get()).lines(file.get().toString());
    }
    return Temurin.of(arch)
        .map(build -> List.of("archive: " + build.url(), "sha256: " + build.sha256()))
        .orElse(
            List.of("archive: " + YamlText.quoted("<path or URL of a JDK 17 for " + arch + ">")));
  }

  private List<Path> java17First() {
    return newestFirst.stream().sorted(Comparator.comparing(file -> !isJava17(file))).toList();
  }

  private Stream<Path> forLinux(int oldestJava) {
    return newestFirst.stream()
        .filter(file ->
            version(file).number(0) >= oldestJava && !OTHER_SYSTEM.matcher(name(file)).find());
  }

  /** Returns the tarballs whose names have this processor, or none. */
  private Stream<Path> named(String arch, int oldestJava) {
    return forLinux(oldestJava)
        .filter(file ->
            PROCESSOR
                .matcher(name(file))
                .results()
                .map(word ->
                    word.group().replaceAll("x64|amd64", "x86_64").replace("arm64", "aarch64"))
                .allMatch(arch::equals));
  }

  private static boolean isJava17(Path file) {
    return version(file).atLeast("17") && !version(file).atLeast("18");
  }

  private static Version version(Path file) {
    Matcher matcher = VERSION.matcher(name(file));
    return Version.parse(matcher.matches() ? matcher.group(1) : "0");
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  private static ArchiveSpec spec(Path jdk) {
    try {
      return new ArchiveSpec(
          HostJdk.NAME, null, jdk.toString(), null, new LocalTarball(jdk).sha256(), null);
    } catch (IOException e) {
      throw new OfferedJdks.UnavailableJdkException(jdk + " cannot be read: " + e, e);
    }
  }
}
