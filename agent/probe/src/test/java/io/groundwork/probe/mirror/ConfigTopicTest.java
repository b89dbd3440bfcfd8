package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.State;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigTopicTest {
  private static final String TOPIC = "configs";

  private final FakeCluster cluster = new FakeCluster();

  private void put(String key, String json) {
    cluster.put(TOPIC, key, json.replace('\'', '"'));
  }

  private Map<String, ConnectorState> read() throws Exception {
    return ConfigTopic.read(cluster.client(), TOPIC).byName();
  }

  @Test
  void eachConnectorHasItsLastSettingsAndItsTargetState() throws Exception {
    put("connector-a b", "{'properties': {'topics': 'old'}}");
    put("task-a b-0", "{'properties': {'topics': 'task'}}");
    put("connector-a b", "{'properties': {'topics': 'new'}}");
    put("target-state-c", "{'state': 'PAUSED', 'state.v2': 'STOPPED'}");
    put("connector-c", "{'properties': {}}");
    put("target-state-deleted", "{'state': 'PAUSED'}");

    assertThat(read()).containsOnlyKeys("a b", "c");
    assertThat(read().get("a b").settings()).isEqualTo(Map.of("topics", "new"));
    assertThat(read().values())
        .map(each -> each.connector().state())
        .containsExactly(State.RUNNING, State.STOPPED);
  }

  @Test
  void aDamagedRecordIsNamedWithoutItsContent() {
    put("connector-a", "password=hunter2");

    assertThatThrownBy(this::read)
        .hasMessage("the record connector-a of Kafka Connect is not JSON");
  }
}
