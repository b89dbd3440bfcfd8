package io.groundwork.agent.resource.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.platform.ElfFile;
import io.groundwork.agent.platform.ProgramRequirements;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.Test;

class ArchiveProgramsTest {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin/java");
  private final ArchivePrograms programs = new ArchivePrograms();

  @Test
  void aLibraryIsNeededUnlessTheTarballBringsIt() throws IOException {
    add("tool/bin/tool", 0755, Files.readAllBytes(JAVA));
    assertThat(programs.requirements()).containsExactly(ElfFile.read(JAVA));

    add("tool/lib/libjli.so", 0644, new byte[1]);
    assertThat(programs.requirements().get(0).libraries()).doesNotContain("libjli.so");
  }

  @Test
  void scriptsPlugInsDataAndTruncatedProgramsNeedNothing() throws IOException {
    add("tool/start.sh", 0755, new byte[] {'#', '!'});
    add("tool/plug-in.so", 0755, Files.readAllBytes(JAVA));
    add("tool/sample", 0644, Files.readAllBytes(JAVA));
    add("tool/short", 0755, Arrays.copyOf(Files.readAllBytes(JAVA), 100));

    assertThat(programs.requirements()).isEmpty();
  }

  @Test
  void eachProcessorHasItsOwnRequirements() throws IOException {
    add("tool/arm", 0755, forMachine(183));
    add("tool/intel", 0755, forMachine(62));

    assertThat(programs.requirements())
        .extracting(ProgramRequirements::arch)
        .containsExactly("aarch64", "x86_64");
  }

  @Test
  void inAJdkOnlyWhatServersLoadCounts() throws IOException {
    add("jdk/bin/jconsole", 0755, forMachine(22));
    add("jdk/lib/server/libjvm.so", 0644, forMachine(183));

    assertThat(programs.requirements())
        .extracting(ProgramRequirements::arch)
        .containsExactly("aarch64");
  }

  private static byte[] forMachine(int machine) throws IOException {
    byte[] program = Files.readAllBytes(JAVA);
    program[0x12] = (byte) machine;
    return program;
  }

  private void add(String name, int mode, byte[] content) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setMode(mode);
    entry.setSize(content.length);
    programs.add(entry, new ByteArrayInputStream(content));
  }
}
