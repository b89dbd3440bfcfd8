package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirewalldSourcesTest {
  private static final NodeQuery.AdmittedSources QUERY =
      new NodeQuery.AdmittedSources("127.0.0.1", List.of(9092), 1000);
  private static final String ZONES =
      """
      docker (active)
        target: ACCEPT
        interfaces: docker0

      public (default, active)
        target: default
        interfaces: eth0
        sources:\s
        %s

      trusted
        target: ACCEPT
        interfaces:\s
        sources: %s
      """;

  @TempDir Path root;

  private String admitted(String zones, String card) throws IOException {
    CommandRunner commands =
        (limit, argv) ->
            new CommandResult(0, argv.contains("--get-default-zone") ? "public\n" : zones);
    return String.join(
        " ", new FirewalldSources(root, commands).answer(QUERY, card).byPort().get(9092));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          services: cockpit ssh, ''
          services: ssh kafka, *
          ports: 80/tcp 9000-9100/tcp, *
          ports: 9092/udp 19092/tcp, ''
          source-ports: 9092/tcp, ''
          rule family="ipv4" source address="10.1.0.0/16" port port="9092" protocol="tcp" accept, 10.1.0.0/16
          rule family="ipv4" source address="10.1.0.0/16" port port="9093" protocol="tcp" accept, ''
          rule family="ipv4" source address="10.1.0.0/16" port port="9092" protocol="tcp" reject, ''
          rule family="ipv4" source address="10.1.0.0/16" accept, 10.1.0.0/16
          rule source ipset="apps" service name="kafka" accept, apps
          rule family="ipv4" port port="9092" protocol="tcp" accept, *
          rule protocol value="vrrp" accept, ''
          """)
  void theZoneOfTheCardOrElseTheDefaultZoneDecides(String line, String sources) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("etc/firewalld/services")).resolve("kafka.xml"),
        "<service><port protocol=\"tcp\" port=\"9092\"/></service>");

    assertThat(admitted(ZONES.formatted(line, ""), "eth0")).isEqualTo(sources);
    assertThat(admitted(ZONES.formatted(line, ""), "eth1")).isEqualTo(sources);
  }

  @Test
  void anOpenZoneAdmitsItsSources() throws IOException {
    assertThat(admitted(ZONES.formatted("ports: ", "10.2.0.0/16"), "eth0"))
        .isEqualTo("10.2.0.0/16");
  }

  @Test
  void aFailureIsNotReadAsAClosedPort() {
    var sources = new FirewalldSources(root, (limit, argv) -> new CommandResult(36, "DBUS_ERROR"));

    assertThatThrownBy(() -> sources.answer(QUERY, "eth0")).hasMessageContaining("DBUS_ERROR");
  }
}
