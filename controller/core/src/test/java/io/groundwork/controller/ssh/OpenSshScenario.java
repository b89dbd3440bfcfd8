package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.SshConnection.SshOptions;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.schmizz.sshj.connection.channel.direct.Session.Command;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Logs in to real sshd processes on the loopback interface. */
abstract class OpenSshScenario {
  static final String USER = System.getProperty("user.name");

  @TempDir Path directory;
  OpenSshTools tools;
  Path hostKey;
  Path key;
  Path knownHosts;
  private SshDialer dialer = new SshDialer();
  private final List<OpenSshServer> servers = new ArrayList<>();

  @BeforeEach
  void makeKeys() throws Exception {
    tools = new OpenSshTools(directory);
    hostKey = tools.key("host");
    key = tools.key("id");
    knownHosts = directory.resolve("known_hosts");
  }

  @AfterEach
  void stopProcesses() {
    servers.forEach(OpenSshServer::close);
    tools.close();
  }

  /** Gives a key a passphrase, and begins a new run, which has not read the key yet. */
  void lock(Path file) throws Exception {
    tools.lock(file);
    dialer = new SshDialer();
  }

  /** Starts an sshd with exactly these settings. */
  OpenSshServer sshdWith(String... settings) throws Exception {
    OpenSshServer server = new OpenSshServer(directory, settings);
    servers.add(server);
    return server;
  }

  /** Starts an sshd that accepts a key. */
  OpenSshServer sshd(Path accepted, String... more) throws Exception {
    Stream<String> keys =
        Stream.of("HostKey " + hostKey, "AuthorizedKeysFile " + accepted + ".pub");
    return sshdWith(Stream.concat(keys, Stream.of(more)).toArray(String[]::new));
  }

  /** Returns the address, port and user of an sshd as settings of the inventory. */
  static String at(OpenSshServer sshd) {
    return "address: 127.0.0.1, port: " + sshd.port() + ", user: " + USER;
  }

  /** Returns a host with these ssh settings. */
  Host host(String name, String ssh) {
    return HostsYaml.of("{cluster: lab, hosts: {%s: {address: 10.0.0.1}}}".formatted(name))
        .set(
            "/ssh",
            "{known_hosts: %s, host_keys: accept-new, connect_timeout: 120}".formatted(knownHosts))
        .set("/hosts/" + name + "/ssh", "{" + ssh + "}")
        .load()
        .hosts()
        .get(name);
  }

  SshConnection login(Host host) {
    return dialer.login(new SshTargets(tools.environment()).of(host), SshOptions.of(host));
  }

  void assertLogsIn(String ssh) throws IOException {
    try (SshConnection connection = login(host("k1", ssh))) {
      assertAnswers(connection);
    }
  }

  static void assertAnswers(SshConnection connection) throws IOException {
    try (Command command = connection.exec("echo here", false)) {
      assertThat(new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .endsWith("here\n");
    }
  }

  SessionException refusal(String ssh) {
    return catchThrowableOfType(SessionException.class, () -> login(host("k1", ssh)).close());
  }

  /** Writes a configuration file of OpenSSH, and returns the setting for it. */
  String config(String text) throws IOException {
    return "config: " + Files.writeString(directory.resolve("config"), text);
  }
}
