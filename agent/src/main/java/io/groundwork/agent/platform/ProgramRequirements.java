package io.groundwork.agent.platform;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What native programs need from a host.
 *
 * @param arch the processor, as printed by {@code uname -m}
 * @param libraries the shared libraries besides glibc's own, sorted
 * @param versions the highest symbol version of each kind that matters: GLIBC_2.17 for glibc,
 *     GLIBCXX_3.4.21 and CXXABI_1.3.9 for libstdc++
 */
public record ProgramRequirements(String arch, List<String> libraries, List<String> versions) {
  private static final String GLIBC = "GLIBC_";
  private static final Pattern PART_OF_GLIBC =
      Pattern.compile("lib(c|m|dl|pthread|rt|resolv|util|anl)\\.so\\.[0-9.]+|ld(-linux|64).*");
  private static final Pattern MUSL = Pattern.compile("libc\\.so|libc\\.musl-.*");
  private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,4}(\\.[0-9]{1,4})*");

  /**
   * A requirement that a host does not meet.
   *
   * @param needs what the programs need, as the end of a sentence: {@code needs glibc 2.34}
   * @param has what the host has instead: {@code has glibc 2.17}
   */
  public record Mismatch(Kind kind, String needs, String has) {

    /** The part of the host that does not fit. */
    public enum Kind {
      PROCESSOR,
      C_LIBRARY,
      LIBRARY_TOO_OLD,
      LIBRARY_MISSING
    }
  }

  /** Creates requirements from all libraries and symbol versions that files name. */
  public static ProgramRequirements of(
      String arch, Collection<String> libraries, Collection<String> versions) {
    List<String> highest = new ArrayList<>();
    for (String kind : List.of(GLIBC, "GLIBCXX_", "CXXABI_")) {
      versions.stream()
          .filter(version -> version.startsWith(kind))
          .map(version -> version.substring(kind.length()))
          .filter(NUMBERS.asMatchPredicate())
          .max(ProgramRequirements::compare)
          .ifPresent(version -> highest.add(kind + version));
    }
    return new ProgramRequirements(
        arch,
        libraries.stream()
            .filter(name -> name.matches("[-+.\\w]+") && !PART_OF_GLIBC.matcher(name).matches())
            .distinct()
            .sorted()
            .toList(),
        List.copyOf(highest));
  }

  /**
   * Returns what several programs need together, one entry for each processor.
   *
   * @param brought the names of the files that come with the programs
   */
  public static List<ProgramRequirements> combine(
      List<ProgramRequirements> programs, Collection<String> brought) {
    List<ProgramRequirements> all = new ArrayList<>();
    for (String arch : programs.stream().map(each -> each.arch).distinct().sorted().toList()) {
      List<String> libraries = new ArrayList<>();
      List<String> versions = new ArrayList<>();
      for (ProgramRequirements each : programs) {
        if (each.arch.equals(arch)) {
          libraries.addAll(each.libraries);
          versions.addAll(each.versions);
        }
      }
      libraries.removeIf(brought::contains);
      versions.removeIf(
          version -> !version.startsWith(GLIBC) && !libraries.contains("libstdc++.so.6"));
      all.add(of(arch, libraries, versions));
    }
    return all;
  }

  /** Reads the result of {@link #text}. */
  public static ProgramRequirements parse(String text) {
    List<String> parts = List.of((text + ";;").split(";", -1));
    return of(
        parts.get(0), List.of(parts.get(1).split(" ", -1)), List.of(parts.get(2).split(" ", -1)));
  }

  /** Returns one line: {@code x86_64;libz.so.1;GLIBC_2.17}. */
  public String text() {
    return String.join(";", arch, String.join(" ", libraries), String.join(" ", versions));
  }

  /** Returns the minimum version of glibc, for example 2.17; empty for static programs. */
  public Optional<String> glibc() {
    return versions.stream()
        .filter(version -> version.startsWith(GLIBC))
        .map(version -> version.substring(GLIBC.length()))
        .findFirst();
  }

  /** Returns the first requirement that the host does not meet. What is unknown counts as met. */
  public Optional<Mismatch> unmetBy(Platform host) {
    if (!arch.equals(host.arch())) {
      return mismatch(Mismatch.Kind.PROCESSOR, "is for " + arch, "is " + host.arch());
    }
    return libc(host).or(() -> cxxVersions(host)).or(() -> libraries(host));
  }

  private Optional<Mismatch> libc(Platform host) {
    boolean isGlibc = host.libc().startsWith("glibc ");
    if (isGlibc && libraries.stream().anyMatch(MUSL.asMatchPredicate())) {
      return mismatch(Mismatch.Kind.C_LIBRARY, "needs the C library musl", "has " + host.libc());
    }
    if (glibc().isEmpty()) {
      return Optional.empty();
    }
    String needed = glibc().orElseThrow();
    if (host.libc().toLowerCase(Locale.ROOT).contains("musl")) {
      return mismatch(Mismatch.Kind.C_LIBRARY, "needs glibc " + needed, "has musl");
    }
    var found = NUMBERS.matcher(host.libc());
    return isGlibc && found.find() && compare(found.group(), needed) < 0
        ? mismatch(Mismatch.Kind.LIBRARY_TOO_OLD, "needs glibc " + needed, "has " + host.libc())
        : Optional.empty();
  }

  private Optional<Mismatch> cxxVersions(Platform host) {
    List<String> missing =
        versions.stream()
            .filter(version -> !version.startsWith(GLIBC) && !host.cxxVersions().contains(version))
            .toList();
    return missing.isEmpty() || host.cxxVersions().isEmpty()
        ? Optional.empty()
        : mismatch(
            Mismatch.Kind.LIBRARY_TOO_OLD,
            "needs libstdc++ with " + String.join(" and ", missing),
            "has an older libstdc++");
  }

  private Optional<Mismatch> libraries(Platform host) {
    String missing =
        String.join(", ", libraries.stream().filter(host.missingLibraries()::contains).toList());
    return missing.isEmpty()
        ? Optional.empty()
        : mismatch(Mismatch.Kind.LIBRARY_MISSING, "needs " + missing, "has no " + missing);
  }

  private static Optional<Mismatch> mismatch(Mismatch.Kind kind, String needs, String has) {
    return Optional.of(new Mismatch(kind, needs, has));
  }

  private static int compare(String a, String b) {
    return Arrays.compare(numbers(a), numbers(b));
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }
}
