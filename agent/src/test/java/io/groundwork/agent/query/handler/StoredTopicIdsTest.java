package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredTopicIdsTest {
  @TempDir Path root;

  private void partition(String name, String id) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("data/" + name)).resolve("partition.metadata"),
        "version: 0\ntopic_id: " + id);
  }

  @Test
  void everyIdOfATopicIsListedOnce() throws IOException {
    partition("my-orders-0", "A");
    partition("my-orders-1", "A");
    partition("my-orders-2", "B");
    partition("gone-0.5f2c-delete", "C");
    Files.createDirectory(root.resolve("data/new-0"));

    assertThat(
            StoredTopicIds.answer(
                new NodeQuery.TopicIds(List.of("/data", "/missing"), 1000),
                new LiveView(root, new SystemCommands())))
        .isEqualTo(new HostAnswer.TopicIds(Map.of("my-orders", "A B")));
  }
}
