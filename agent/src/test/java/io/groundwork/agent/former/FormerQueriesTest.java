package io.groundwork.agent.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.HostAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerQueriesTest {
  @TempDir Path root;
  private ProcessMachine machine;

  @BeforeEach
  void createMachine() throws IOException {
    machine = new ProcessMachine(root);
  }

  private Answer ask(FormerQuery<?> query) {
    return new FormerQueries(root).answer(query);
  }

  @Test
  void anEmptyDirectoryIsFreeAndALinkIsFollowed() throws IOException {
    machine.file("/opt/kafka/config/server.properties", "");
    machine.link("/etc/kafka", "../opt/kafka/config");
    Files.createDirectory(root.resolve("empty"));

    assertThat(ask(new FormerQuery.Paths(List.of("/etc/kafka", "/empty", "/missing"), 1)))
        .isEqualTo(
            new HostAnswer.Paths(
                Map.of("/etc/kafka", "/opt/kafka/config", "/empty", "/empty"),
                List.of("/etc/kafka")));
  }

  @Test
  void aJarIsReadFromAnOffsetAndNoOtherFileIs() throws IOException {
    machine.file("/libs/a.jar", "abcdef");

    assertThat(ask(new FormerQuery.Jar("/libs/a.jar", 3, 1))).isEqualTo(new Answer.Text("ZGVm"));
    assertThat(ask(new FormerQuery.Jar("/libs/a.jar", 6, 1))).isEqualTo(new Answer.Text(""));
    assertThat(ask(new FormerQuery.Jar("/etc/passwd", 0, 1))).isInstanceOf(Answer.Failure.class);
  }

  @Test
  void clientsAreThePeersOfEstablishedConnectionsToThePort() throws IOException {
    machine.file(
        "/proc/net/tcp",
        """
        sl local_address rem_address st
        0: 00000000:0885 00000000:0000 0A
        1: 0100000A:0885 0707000A:C001 01
        2: 0100000A:C002 0200000A:0885 01
        3: 0100000A:0885 0807000A:C001 06
        """);

    assertThat(ask(new FormerQuery.Clients(2181, 1))).isEqualTo(new Answer.Text("10.0.7.7"));
  }
}
