package io.groundwork.agent.resource.archive;

import io.groundwork.agent.platform.ElfFile;
import io.groundwork.agent.platform.JdkPrograms;
import io.groundwork.agent.platform.ProgramRequirements;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * Collects what the native programs in a tarball need from a host. Libraries count only in a JDK:
 * elsewhere they may be plug-ins that are never loaded.
 */
final class ArchivePrograms {
  /** Larger programs are not read. */
  private static final long LARGEST = 512L << 20;

  private final Set<String> names = new HashSet<>();
  private final List<ProgramRequirements> executables = new ArrayList<>();
  private final List<ProgramRequirements> ofJdk = new ArrayList<>();

  /** Returns what a file that is a single program needs. */
  static List<ProgramRequirements> ofProgram(Path file) {
    try {
      ProgramRequirements needs = ElfFile.read(file);
      return needs == null ? List.of() : List.of(needs);
    } catch (IOException e) {
      // The loader does not need the sections that are read here, so the program may still run.
      return List.of();
    }
  }

  /** Examines the next entry of the tarball. */
  void add(TarArchiveEntry entry, InputStream content) throws IOException {
    String name = entry.getName().substring(entry.getName().lastIndexOf('/') + 1);
    names.add(name);
    boolean isExecutable = (entry.getMode() & 0100) != 0 && !name.contains(".so");
    boolean isOfJdk = JdkPrograms.isLoaded(name);
    if (!entry.isFile() || entry.getSize() > LARGEST || !(isExecutable || isOfJdk)) {
      return;
    }
    List<ProgramRequirements> needs = read(content);
    if (isExecutable) {
      executables.addAll(needs);
    }
    if (isOfJdk) {
      ofJdk.addAll(needs);
    }
  }

  /** Returns the requirements, one entry for each processor. */
  List<ProgramRequirements> requirements() {
    return ProgramRequirements.combine(names.contains("libjvm.so") ? ofJdk : executables, names);
  }

  /** Copies a program to a file, because its tables cannot be read in order. */
  private static List<ProgramRequirements> read(InputStream content) throws IOException {
    byte[] start = content.readNBytes(ElfFile.MAGIC_BYTES);
    if (!ElfFile.isElf64(start)) {
      return List.of();
    }
    Path file = Files.createTempFile("groundwork-program", "");
    try {
      try (OutputStream out = Files.newOutputStream(file)) {
        out.write(start);
        content.transferTo(out);
      }
      return ofProgram(file);
    } finally {
      Files.delete(file);
    }
  }
}
