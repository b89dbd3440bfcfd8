package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.VagrantSandbox;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Meets a machine as a new user does: with passwords, an unknown host key, and firewalld. */
@Tag(Suite.HOSTS)
@OnLab(own = true)
class InspectionIT {
  private final Lab lab;
  private final Map<String, String> environment = new HashMap<>();
  @TempDir private Path folder;

  InspectionIT(Lab lab) {
    this.lab = lab;
  }

  private CommandOutput run(String... arguments) {
    String[] all =
        Stream.concat(Stream.of(arguments), Stream.of("-i", file().toString()))
            .toArray(String[]::new);
    return Groundwork.start(environment, all).await(Duration.ofMinutes(6));
  }

  private Path file() {
    return folder.resolve("hosts.yaml");
  }

  private String address() {
    return lab.inventory().get("/hosts/node1/address");
  }

  private CommandOutput inspect() {
    return run(
        "init",
        "--inspect",
        "vagrant@" + address(),
        "--force",
        "--roles=zookeeper",
        "--known-hosts=" + folder.resolve("known_hosts"),
        "--archives=" + VagrantSandbox.TARBALLS);
  }

  @Test
  void everyAdviceLeadsOnUntilAClientConnects() throws IOException {
    lab.up("1", "--family", "rpm", "--sudo-password");
    lab.script(
            "enter",
            "node1",
            "sh",
            "-ec",
            """
            sed -i '1i PasswordAuthentication yes' /etc/ssh/sshd_config
            systemctl try-reload-or-restart 'ssh*.service'
            echo 'Defaults requiretty' >/etc/sudoers.d/terminal
            systemctl start firewalld
            """)
        .expectExit(0);

    logIn();
    admitClients();

    assertThat(inspect().expectExit(3).err()).contains("already installed");
    lab.script("enter", "node1", "rm", "/var/lib/groundwork/cluster").expectExit(0);
    assertThat(inspect().expectExit(3).err()).contains("groundwork adopt");
    lab.script("reimage", "node1").expectExit(0);
    assertThat(inspect().expectExit(4).err()).contains("ssh-keygen -R").doesNotContain("rebuild");
  }

  private void logIn() throws IOException {
    String password = Files.readString(lab.directory().resolve("sudo-password")).strip();
    CommandOutput first = inspect().expectExit(4);
    assertThat(first.out()).contains("new host key", "SHA256:");
    assertThat(first.err()).contains("export SSH_PASSWORD");
    environment.put("SSH_PASSWORD", password);
    assertThat(inspect().expectExit(4).err()).contains("export SUDO_PASSWORD");
    assertThat(file()).doesNotExist();
    environment.put("SUDO_PASSWORD", password);

    inspect().expectExit(0);

    assertThat(file()).content().contains("# your machine").doesNotContain(password, "https:");
    lab.script("enter", "node1", "test", "-e", "/var/lib/groundwork").expectExit(1);
  }

  private void admitClients() throws IOException {
    String written = Files.readString(file());
    Files.writeString(file(), written.replace("clients: [", "# clients: ["));
    String shut = "firewalld admits no client to " + address() + ":2181";
    assertThat(run("install", "--output=json").expectExit(0).events("endpoint"))
        .anyMatch(event ->
            event.path("level").asString("").equals("warning")
                && event.path("text").asString("").contains(shut));
    assertThat(run("status").expectExit(0).out()).contains(shut, "clients: [NETWORK]");
    assertThatThrownBy(this::connect).isInstanceOf(IOException.class);

    Files.writeString(file(), written);

    assertThat(run("install").expectExit(0).out()).contains("admits clients from " + connect());
  }

  /** Returns the address from which this machine has connected. */
  private String connect() throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address(), 2181), 5000);
      return socket.getLocalAddress().getHostAddress();
    }
  }
}
