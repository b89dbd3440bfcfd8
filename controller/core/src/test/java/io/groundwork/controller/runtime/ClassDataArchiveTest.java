package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.runtime.RuntimeImage.JdkTools;
import io.groundwork.controller.runtime.RuntimeImage.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the ahead-of-time cache of a program of one line, with the JDK of the tests. */
class ClassDataArchiveTest {
  private static final Path JDK = Path.of(System.getProperty("java.home"));

  @TempDir private static Path directory;

  @BeforeAll
  static void build() throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Agent.java"),
            "package io.groundwork.agent; class Agent { void main() { IO.println(\"started\"); } }");
    String classes = directory.resolve("classes").toString();
    tool("javac", "-proc:none", "-d", classes, source.toString());
    tool("jar", "cf", directory.resolve(Program.AGENT.jar).toString(), "-C", classes, ".");
    new ClassDataArchive(JDK, Program.AGENT, directory).build();
  }

  @Test
  void theCacheHasNoMachineCodeOfThisProcessor() throws IOException {
    assertThat(start("-Xlog:disable", "-Xlog:disable -Xlog:aot+codecache+init"))
        .contains("AOT Code Cache is empty", "started");
  }

  @Test
  void theProgramStartsWithoutAUsableCache() throws IOException {
    assertThat(start("agent.aot", "Agent.java")).contains("AOT cache", "started");
  }

  private static void tool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  /** Starts the program with its options, in which one text is replaced. */
  private static String start(String text, String replacement) throws IOException {
    String options = Files.readString(directory.resolve("agent.args"));
    Files.writeString(directory.resolve("changed.args"), options.replace(text, replacement));
    return JdkTools.run(directory, List.of(JDK.resolve("bin/java").toString(), "@changed.args"));
  }
}
