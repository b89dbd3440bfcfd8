package io.groundwork.agent.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ElfFileTest {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin/java");

  @Test
  void theRequiredVersionIsTheOneThatReadelfShows() throws Exception {
    String need = ElfFile.read(JAVA).glibc().orElseThrow();

    assertThat(need).matches("2(\\.\\d+)+");
    assertThat(new String(Files.readAllBytes(JAVA), java.nio.charset.StandardCharsets.ISO_8859_1))
        .contains("GLIBC_" + need + "\0");
  }

  @Test
  void aJdkNeedsItsProcessorButNeitherItsOwnLibrariesNorThoseForGraphics() throws Exception {
    assertThat(ElfFile.read(JAVA).libraries()).contains("libjli.so").doesNotContain("libc.so.6");

    ProgramRequirements jdk = JdkPrograms.requirements(JAVA.getParent().getParent()).orElseThrow();

    assertThat(jdk.arch()).isEqualTo(System.getProperty("os.arch").replace("amd64", "x86_64"));
    assertThat(jdk.libraries()).isSubsetOf("libgcc_s.so.1", "libstdc++.so.6", "libz.so.1");
  }

  @Test
  void aFileThatIsNoElfFileNeedsNothing(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("x"), "#!/bin/sh\n".repeat(20));

    assertThat(ElfFile.read(file)).isNull();
  }

  @Property(tries = 300, seed = "1")
  void aDamagedFileIsAnError(@ForAll @IntRange(min = 4, max = 4000) int at, @ForAll byte value)
      throws Exception {
    byte[] bytes = Files.readAllBytes(JAVA);
    bytes[at % bytes.length] = value;
    Path file = Files.createTempFile("damaged", ".elf");
    try {
      Files.write(file, bytes);
      ProgramRequirements needs = ElfFile.read(file);
      assertThat(needs == null ? null : ProgramRequirements.parse(needs.text())).isEqualTo(needs);
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("not a complete ELF file");
    } finally {
      Files.delete(file);
    }
  }
}
