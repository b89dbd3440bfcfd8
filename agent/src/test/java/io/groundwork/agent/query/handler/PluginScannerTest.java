package io.groundwork.agent.query.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.PluginScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginScannerTest {
  @TempDir Path root;
  private final List<List<String>> commands = new ArrayList<>();
  private CommandResult result =
      new CommandResult(0, "ERROR Failed\n\tat x.Y.z(Y.java:1)\n\nrow\n");
  private final PluginScanner scanner =
      new PluginScanner((limit, argv) -> {
        commands.add(argv);
        return result;
      });

  @BeforeEach
  void install() throws IOException {
    for (String directory : List.of("jdk", "kafka/libs", "shop")) {
      Files.createDirectories(root.resolve(directory));
    }
    Path jar = root.resolve("kafka/libs/connect-runtime-4.4.0.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(
          new ZipEntry("META-INF/services/org.apache.kafka.connect.storage.Converter"));
      zip.write("# License\n\norg.example.LongConverter\n".getBytes(UTF_8));
    }
  }

  private Answer scan(String... plugins) {
    List<String> paths = Stream.of(plugins).map(name -> root + "/" + name).toList();
    return scanner.answer(
        new PluginScan("kafka-connect", root + "/jdk", root + "/kafka", paths, 1000));
  }

  @Test
  void theToolRunsOnceAndNeverAsRoot() {
    Answer wanted =
        new HostAnswer.Plugins("ERROR Failed\nrow", List.of("org.example.LongConverter"), null);

    assertThat(List.of(scan("shop"), scan("shop"))).containsExactly(wanted, wanted);
    assertThat(commands).hasSize(1);
    assertThat(commands.get(0))
        .startsWith("runuser", "-u", "kafka-connect", "--", root + "/jdk/bin/java")
        .endsWith("list", "--plugin-location", root + "/shop");
  }

  @Test
  void nothingRunsWithoutPluginsOrBeforeTheyAreUnpacked() {
    assertThat(((HostAnswer.Plugins) scan()).unchecked()).isNull();
    assertThat(((HostAnswer.Plugins) scan("shop", "later")).unchecked())
        .endsWith("later is not installed");
    assertThat(commands).isEmpty();
  }

  @Test
  void aToolThatFailsIsReportedWithItsLastLine() {
    result = new CommandResult(3, "row\njava.lang.OutOfMemoryError: Java heap space\n\tat x.Y\n");

    assertThat(((Answer.Failure) scan("shop")).reason())
        .endsWith("exit code 3: java.lang.OutOfMemoryError: Java heap space");
  }

  @Test
  void aKafkaWithoutConnectIsNamed() throws IOException {
    Files.delete(root.resolve("kafka/libs/connect-runtime-4.4.0.jar"));

    assertThat(((Answer.Failure) scan()).reason()).contains("libs has no connect-runtime");
  }
}
