package io.groundwork.controller.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeDriftTest {
  @TempDir Path temp;

  @Test
  void aDriftThatIsLargerThanAFrameArrives() throws IOException {
    Resource noRights =
        new KafkaAccounts(
            "kafka.service",
            "",
            "",
            Map.of(),
            List.of(),
            true,
            Map.of(),
            List.of(),
            List.of(),
            false);
    try (Session session = open()) {
      assertThat(session.observe(List.of(noRights)).get(0).drift().differences())
          .hasSize(PipedAgent.RIGHTS);
    }
  }

  @Test
  void factsThatAreLargerThanAFrameArrive() throws IOException {
    try (Session session = open()) {
      Facts facts = session.gatherReadableFacts(List.of(PipedAgent.LARGE_FILE));

      assertThat(facts.text(PipedAgent.LARGE_FILE).map(String::length))
          .hasValue(PipedAgent.LARGE_BYTES);
    }
  }

  private Session open() throws IOException {
    AgentChannel channel = PipedAgent.start(temp, in -> in);
    return AgentSession.open(
        "node1",
        channel,
        PipedAgent.DIGEST,
        digest -> InputStream.nullInputStream(),
        () -> {},
        () -> 0);
  }
}
