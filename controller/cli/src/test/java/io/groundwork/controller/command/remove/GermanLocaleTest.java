package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Link;
import io.groundwork.controller.command.remove.HostGoneCheck.HostUnreachableGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report.HostStates;
import io.groundwork.controller.session.ForkedAgent;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.ssh.ScriptedAgent;
import io.groundwork.controller.ssh.SshReachability;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the guards against removing a running machine while the C library reports its errors in
 * German. A process cannot change its locale for that, so they run in a second one.
 */
class GermanLocaleTest {
  private static final String GERMAN = "de_DE.UTF-8";
  private static final String MISSING =
      "the C library must speak German (Debian: apt install locales)";
  private static final String LOOPBACK = InetAddress.getLoopbackAddress().getHostAddress();

  @TempDir Path temp;

  @Test
  void aMachineThatRefusesConnectionsIsNotTakenForGone() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/de_DE")), MISSING);
    run(
        MISSING,
        Map.of(),
        "localedef",
        "-i",
        "de_DE",
        "-f",
        "UTF-8",
        temp.resolve(GERMAN).toString());
    run(
        "the guards",
        Map.of("LOCPATH", temp.toString(), "LC_ALL", GERMAN, "LANGUAGE", "de"),
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        System.getProperty("java.class.path"),
        Guards.class.getName(),
        temp.toString());
  }

  private void run(String what, Map<String, String> environment, String... command)
      throws Exception {
    Path output = temp.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("%s end", what).isTrue();
      assertThat(process.exitValue())
          .as("%s: %s", what, new String(Files.readAllBytes(output), StandardCharsets.UTF_8))
          .isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /** The process that runs in German. */
  static final class Guards {
    private Guards() {}

    public static void main(String[] args) throws IOException {
      Path temp = Path.of(args[0]);
      // A socket that does not listen keeps the port, and refuses every connection to it.
      try (Socket closed = new Socket()) {
        closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        int port = closed.getLocalPort();
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
            .as(MISSING)
            .hasMessageContaining("Verbindungsaufbau abgelehnt");
        Host host =
            HostsYaml.host(
                "{address: %s, ssh: {port: %d, known_hosts: %s}}"
                    .formatted(LOOPBACK, port, temp.resolve("known_hosts")));
        requireControllerRefuses(host);
        try (ForkedAgent agent = new ForkedAgent(temp.resolve("german"));
            Session session = agent.open()) {
          assertThat(errorOfALongName(session, temp)).contains("Der Dateiname ist zu lang");
          requireAgentRefuses(session, host, port);
        }
        try (ForkedAgent agent = ScriptedAgent.start(temp.resolve("host"));
            Session session = agent.open()) {
          assertThat(errorOfALongName(session, temp))
              .as("an agent that the script has started")
              .contains("File name too long");
          requireAgentRefuses(session, host, port);
        }
      }
    }

    private static void requireControllerRefuses(Host host) {
      RunScenario scenario = new RunScenario();
      List.of("a", "b", "c").forEach(name -> scenario.host(name, "kafka"));
      FakeComponent unusedComponent = scenario.component("kafka", "zookeeper");
      RemoveOperation.RemoveOptions options =
          new RemoveOperation.RemoveOptions("c", 1 << 20, false, null, UserConsent.GIVEN);

      HostStates _ =
          scenario.run(RemoveOperation.ofDeadHost(options, any -> new SshReachability().of(host)));

      assertThat(scenario.exit()).isEqualTo(3);
      assertThat(scenario.events(Event.Failed.class))
          .singleElement()
          .asString()
          .contains("the machine is running");
      assertThat(scenario.journal.lines()).isEmpty();
    }

    private static void requireAgentRefuses(Session session, Host host, int port) {
      assertThat(session.ask(new NodeQuery.Connect(LOOPBACK, port, 20_000)).error())
          .isEqualTo(SystemError.REFUSED);
      assertThat(
              new HostUnreachableGate("kafka", "node1", host, new TreeSet<>(List.of(port)))
                  .check((asker, query) -> session.send(query)))
          .isInstanceOf(Verdict.Never.class)
          .asString()
          .contains("a machine is running at this address");
    }

    /** Only the system's text tells most errors apart, so the agent needs it in English. */
    private static String errorOfALongName(Session session, Path temp) {
      return session.observe(List.of(new Link(temp + "/" + "x".repeat(300), "/"))).get(0).error();
    }
  }
}
