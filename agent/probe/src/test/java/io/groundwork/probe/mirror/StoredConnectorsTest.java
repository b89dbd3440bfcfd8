package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredConnectorsTest {
  private static final String TOPIC = "configs";

  private final FakeCluster target = new FakeCluster();

  private void store(String key, String setting, String value) {
    target.put(TOPIC, key, "{\"properties\":{\"%s\":\"%s\"}}".formatted(setting, value));
  }

  private MirrorAnswer.Connectors read() throws UnansweredException, InterruptedException {
    return new StoredConnectors(target.client(), FakeCluster.selection("", "*")).read(TOPIC);
  }

  @Test
  void groupsStayKnownWhenTheSourceFailsAndTheTaskEnds()
      throws UnansweredException, InterruptedException {
    store("task-mirror-prod-groups-0", "task.assigned.groups", "shop,billing");
    store("task-mirror-prod-groups-0", "task.assigned.groups", "shop");
    store("task-mirror-other-groups-0", "task.assigned.groups", "audit");
    target.put(TOPIC, "commit-mirror-prod-groups", "{\"tasks\":0}");

    assertThat(read().groups()).containsExactly("billing", "shop");
  }

  @Test
  void theTopicsAreThoseOfTheLastSettings() throws UnansweredException, InterruptedException {
    assertThat(read().messages()).isNull();
    store("connector-mirror-prod-messages", "topics", "orders,clicks");
    store("connector-mirror-prod-messages", "topics", "orders");
    store("connector-mirror-prod-groups", "groups", "shop-.*");

    assertThat(read().messages()).isEqualTo(MirrorConnector.of(Map.of("topics", "orders")));
    assertThat(read().checkpoints()).isEqualTo(MirrorConnector.of(Map.of("groups", "shop-.*")));
  }

  @Test
  void aDamagedRecordIsNamedButNotQuoted() {
    target.put(TOPIC, "connector-mirror-prod-messages", "{secret");

    assertThatThrownBy(this::read)
        .hasMessage("connector-mirror-prod-messages in configs is not JSON");
  }
}
