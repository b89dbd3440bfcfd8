package io.groundwork.agent.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the native files of a JDK that every server loads. Others, such as those for graphics and
 * sound, need libraries that servers do not have.
 */
public final class JdkPrograms {
  private static final Set<String> LOADED =
      Set.of(
          "java",
          "libjli.so",
          "libjvm.so",
          "libjava.so",
          "libjimage.so",
          "libverify.so",
          "libzip.so",
          "libnet.so",
          "libnio.so",
          "libextnet.so",
          "libmanagement.so");

  private JdkPrograms() {}

  /** Checks whether servers load the file with this name. */
  public static boolean isLoaded(String fileName) {
    return LOADED.contains(fileName);
  }

  /** Returns what the JDK in a directory needs; empty if it has no programs for Linux. */
  public static Optional<ProgramRequirements> requirements(Path home) throws IOException {
    List<ProgramRequirements> programs = new ArrayList<>();
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(home.toRealPath(), 3)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = String.valueOf(file.getFileName());
        names.add(name);
        ProgramRequirements needs = isLoaded(name) ? ElfFile.read(file) : null;
        if (needs != null) {
          programs.add(needs);
        }
      }
    }
    return ProgramRequirements.combine(programs, names).stream().findFirst();
  }
}
