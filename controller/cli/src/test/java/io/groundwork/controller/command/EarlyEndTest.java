package io.groundwork.controller.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real processes whose output has no reader, or that get a signal. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EarlyEndTest {
  @TempDir Path directory;
  private ServerSocket host;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void writeInventory() throws IOException {
    host = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    host.setSoTimeout(20_000);
    Files.writeString(
        directory.resolve("hosts.yaml"),
        """
        cluster: early
        ssh: {user: ops, password: "${env:PASSWORD}", known_hosts: known, port: %d}
        hosts:
          node1: {address: 127.0.0.1}
        """
            .formatted(host.getLocalPort()));
  }

  @AfterEach
  void stop() throws IOException {
    started.forEach(Process::destroyForcibly);
    host.close();
  }

  private Process start(ProcessBuilder.Redirect output, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dslf4j.internal.verbosity=ERROR",
            "-Dgroundwork.home=" + Path.of("..").toAbsolutePath(),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().put("PASSWORD", "example-password");
    builder.environment().put("XDG_CACHE_HOME", directory.toString());
    builder.environment().put("XDG_STATE_HOME", directory.toString());
    Process process = builder.directory(directory.toFile()).redirectOutput(output).start();
    started.add(process);
    return process;
  }

  private static String errors(Process process) throws IOException {
    return new String(process.getErrorStream().readAllBytes(), UTF_8);
  }

  @Test
  void aReaderThatLeavesIsNoError() throws Exception {
    Process schema = start(ProcessBuilder.Redirect.PIPE, "schema");
    schema.getInputStream().close();

    assertThat(errors(schema)).isEmpty();
    assertThat(schema.waitFor()).isZero();
  }

  @Test
  void aFullDiskIsAnError() throws Exception {
    Process schema = start(ProcessBuilder.Redirect.to(new File("/dev/full")), "schema");

    assertThat(errors(schema)).contains("its output could not be written completely");
    assertThat(schema.waitFor()).isEqualTo(1);
  }

  @Test
  void aWatchEndsWhenItsReaderHasLeft() throws Exception {
    Process watch = start(ProcessBuilder.Redirect.PIPE, "status", "--watch");
    watch.getInputStream().close();
    host.accept().close();

    assertThat(errors(watch)).isEmpty();
    assertThat(watch.waitFor()).isEqualTo(4);
  }

  @Test
  void anInterruptedWatchPrintsNothingMore() throws Exception {
    assertThat(interrupt("status", "--watch").lines())
        .singleElement()
        .asString()
        .contains("127.0.0.1 is loopback");
  }

  @Test
  void anInterruptedWatchStillEndsItsJsonWithTheSummary() throws Exception {
    assertThat(interrupt("status", "--watch", "--output", "json").lines())
        .last()
        .asString()
        .contains("\"event\":\"summary\"", "\"exit\":130");
  }

  /** Signals the command while it connects, and returns all that it has printed. */
  private String interrupt(String... arguments) throws Exception {
    Process process = start(ProcessBuilder.Redirect.PIPE, arguments);
    try (var _ = host.accept()) {
      process.toHandle().destroy();
      assertThat(process.waitFor()).isEqualTo(130);
      return new String(process.getInputStream().readAllBytes(), UTF_8) + errors(process);
    }
  }
}
