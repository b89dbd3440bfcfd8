package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A real sshd on the loopback interface, with OpenSSH's defaults, for the user of the test. */
final class OpenSshServer implements AutoCloseable {
  private static final Path SSHD = Path.of("/usr/sbin/sshd");
  private final int port;
  private final Path log;
  private final Process process;

  /**
   * @param settings lines of sshd_config, among them HostKey and what users may log in with
   */
  OpenSshServer(Path directory, String... settings) throws Exception {
    assertThat(SSHD).as("the sshd of the package openssh-server").isExecutable();
    if (System.getProperty("user.name").equals("root")) {
      Files.createDirectories(Path.of("/run/sshd"));
    }
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    List<String> lines = new ArrayList<>(List.of(settings));
    lines.addAll(List.of("ListenAddress 127.0.0.1:" + port, "PidFile none", "StrictModes no"));
    lines.addAll(List.of("AuthorizedKeysFile none", "PasswordAuthentication no"));
    // Keeps commands from running the .bashrc of the user.
    lines.add("SetEnv HOME=" + directory);
    Path config = Files.write(directory.resolve("sshd-" + port), lines);
    log = Files.createFile(directory.resolve("sshd-" + port + ".log"));
    process = new ProcessBuilder(SSHD.toString(), "-D", "-f", "" + config, "-E", "" + log).start();
    Instant end = Instant.now().plus(Duration.ofMinutes(1));
    while (count("Server listening") == 0) {
      assertThat(process.isAlive() && Instant.now().isBefore(end)).as(log()).isTrue();
      Thread.sleep(20);
    }
  }

  int port() {
    return port;
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  /** Returns how many lines of its log contain the text. */
  long count(String text) throws IOException {
    return log().lines().filter(line -> line.contains(text)).count();
  }

  /** Returns its processes, those of its connections included. */
  List<ProcessHandle> processes() {
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    all.add(process.toHandle());
    return all;
  }

  /** Ends it with all its connections, as a crash does. */
  @Override
  public void close() {
    processes().forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
