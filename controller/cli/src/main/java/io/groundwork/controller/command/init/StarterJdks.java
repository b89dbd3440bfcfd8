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
    inOrderOf(List.of(17)).forEach(file -> all.add(() -> spec(file)));
    for (Temurin build : List.of(Temurin.X64_17, Temurin.AARCH64_17)) {
      all.add(() -> new ArchiveSpec(HostJdk.NAME, null, build.url(), null, build.sha256(), null));
    }
    offered = new OfferedJdks("--archives", all);
  }

  /** Returns the JDKs for the agent of an adoption: those of the folder, then the downloads. */
  public OfferedJdks offered() {
    return offered;
  }

  /**
   * Returns the lines for unknown machines: for x86_64, unless the folder has only another JDK.
   *
   * @param java the releases that a tarball may have, the preferred one first
   */
  List<String> newest(List<Integer> java) throws IOException {
    String usual = Temurin.X64.arch();
    return lines(
        Stream.concat(named(usual, java), forLinux(java)).findFirst(), usual, java.getFirst());
  }

  /** Returns the lines for a processor, by the names of the tarballs. */
  List<String> newest(String arch, List<Integer> java) throws IOException {
    return lines(named(arch, java).findFirst(), arch, java.getFirst());
  }

  /**
   * Returns the lines for Java 17, on which every Kafka from 2.4 to 4 runs. Tarballs that cannot
   * run on a host are passed over.
   */
  public List<String> java17(String arch) throws IOException {
    return lines(
        named(arch, List.of(17)).filter(file -> offered.fitsAllHosts(() -> spec(file))).findFirst(),
        arch,
        17);
  }

  /**
   * Returns the lines for a machine, by the programs in the tarballs.
   *
   * @throws InvalidInputException if a tarball is damaged
   */
  List<String> fitting(Platform platform, List<Integer> java) throws IOException {
    List<String> lines = fitting.get(platform);
    if (lines == null) {
      lines =
          lines(
              inOrderOf(java).filter(file -> fits(file, platform, java)).findFirst(),
              platform.arch(),
              java.getFirst());
      fitting.put(platform, lines);
    }
    return lines;
  }

  private static boolean fits(Path file, Platform platform, List<Integer> java) {
    try {
      ArchiveInfo jdk = ArchiveInfo.of(file, ArchiveInfo.Content.UNVERSIONED_RELEASE);
      Version version = Version.tryParse(jdk.release().getOrDefault("JAVA_VERSION", ""));
      return version != null
          && version.atLeast("17")
          && java.contains(version.number(0))
          && jdk.programs().stream().anyMatch(needs -> needs.unmetBy(platform).isEmpty());
    } catch (IOException e) {
      throw new InvalidInputException(
          file.toString(),
          "not a complete tarball: " + e,
          "Download it again, or move it out of the folder.");
    }
  }

  private static List<String> lines(Optional<Path> file, String arch, int java) throws IOException {
    if (file.isPresent()) {
      return new LocalTarball(file.get()).lines(file.get().toString());
    }
    return Temurin.of(arch, java)
        .map(build -> List.of("archive: " + build.url(), "sha256: " + build.sha256()))
        .orElse(
            List.of(
                "archive: "
                    + YamlText.quoted("<path or URL of a JDK " + java + " for " + arch + ">")));
  }

  /** Returns all tarballs. Those whose names have none of these releases come last. */
  private Stream<Path> inOrderOf(List<Integer> java) {
    return newestFirst.stream()
        .sorted(Comparator.comparingInt(file -> -java.reversed().indexOf(version(file).number(0))));
  }

  private Stream<Path> forLinux(List<Integer> java) {
    return inOrderOf(java)
        .filter(file ->
            java.contains(version(file).number(0)) && !OTHER_SYSTEM.matcher(name(file)).find());
  }

  /** Returns the tarballs whose names have this processor, or none. */
  private Stream<Path> named(String arch, List<Integer> java) {
    return forLinux(java)
        .filter(file ->
            PROCESSOR
                .matcher(name(file))
                .results()
                .map(word ->
                    word.group().replaceAll("x64|amd64", "x86_64").replace("arm64", "aarch64"))
                .allMatch(arch::equals));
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
