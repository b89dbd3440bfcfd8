package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.HexDigest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/**
 * Builds a plug-in for the lab's brokers. Their Java may be too old for the tests' own class files.
 */
public final class PluginJar {
  private static final int OLDEST_JAVA = 17;

  private PluginJar() {}

  /** Compiles a class of this module into a jar, and writes its digest beside it. */
  public static Path pack(Path directory, Class<?> plugin) throws IOException {
    return pack(directory, plugin, OLDEST_JAVA);
  }

  /** Builds the jar for one release of Java. */
  public static Path pack(Path directory, Class<?> plugin, int java) throws IOException {
    Path source =
        Lab.sources()
            .resolve("controller/lab/src/test/java")
            .resolve(plugin.getName().replace('.', '/') + ".java");
    String classes = Files.createTempDirectory(directory, "classes").toString();
    Path jar = directory.resolve("reporter.jar");
    run(
        "javac",
        "--release",
        Integer.toString(java),
        "-proc:none",
        "-d",
        classes,
        source.toString());
    run("jar", "--create", "--file", jar.toString(), "-C", classes, ".");
    Files.writeString(
        directory.resolve("reporter.jar.sha256"),
        HexDigest.sha256(Files.readAllBytes(jar)) + "  reporter.jar\n");
    return jar;
  }

  private static void run(String tool, String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int exit = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments);
    assertThat(exit).as("%s: %s", tool, output).isZero();
  }
}
