package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loses the data of most controllers of a Kafka 4 cluster, and restores it. */
@Tag(Suite.SCALING)
@OnLab(LabState.KAFKA_4)
class ControllerIT {
  private static final String CONTROLLER = "kafka-controller.service";
  private static final String DATA = "/var/lib/kafka-controller";

  private final Lab lab;
  private final KafkaTools tools;

  ControllerIT(Lab lab) {
    this.lab = lab;
    this.tools = KafkaTools.of(lab);
  }

  /** Two new controllers could elect a leader without the metadata. */
  @Test
  @Tag(Suite.CI)
  void installRefusesUntilMostControllersHaveTheirMetadataBack() {
    List<String> wiped = List.of("node1", "node2");
    wiped.forEach(node -> lab.asRoot(node, "systemctl stop " + CONTROLLER + "; rm -r " + DATA));

    CommandOutput refused = Groundwork.install(lab.kafka4Inventory()).expectExit(3);
    assertThat(refused.events("finding"))
        .filteredOn(finding -> finding.path("check").asText().equals("data-gone"))
        .singleElement()
        .extracting(JsonNode::toString, InstanceOfAssertFactories.STRING)
        .contains("2 of 3 controllers", "node1, node2", "docs/runbooks/runbook-quorum.md");
    assertThat(refused.count("changed")).isZero();
    for (String node : wiped) {
      assertThat(lab.asRoot(node, "ls -d " + DATA + " 2>/dev/null || true")).isEmpty();
      assertThat(lab.asRoot(node, "systemctl is-active " + CONTROLLER + " || true"))
          .isEqualTo("inactive");
    }

    restoreMetadata("node3", wiped);
    Groundwork.install(lab.kafka4Inventory()).expectExit(0);
    assertThat(tools.controllers()).containsExactly(3000, 3001, 3002);
    assertThat(tools.run("kafka-topics.sh", "--list")).contains(LabState.TOPIC);
  }

  /** Follows the steps in docs/runbooks/runbook-quorum.md. */
  private void restoreMetadata(String source, List<String> wiped) {
    lab.asRoot(source, "systemctl stop " + CONTROLLER);
    String cluster = lab.asRoot(source, "grep ^cluster.id= " + DATA + "/meta.properties");
    String voters =
        lab.asRoot(
            source,
            "cd "
                + DATA
                + "/__cluster_metadata-0; export JAVA_HOME=/opt/jdk/current;"
                + " /opt/kafka/current/bin/kafka-dump-log.sh --cluster-metadata-decoder --files"
                + " $(ls *.checkpoint *.log | paste -sd,) | grep -o 'KRaftVoters.*' | tail -n 1");
    for (String node : wiped) {
      lab.asRoot(node, "mkdir " + DATA);
      copy(source, DATA + "/__cluster_metadata-0", node);
      String id = "300" + Lab.NODES.indexOf(node);
      Matcher directory =
          Pattern.compile("\"voterId\":" + id + ",\"voterDirectoryId\":\"([^\"]+)\"")
              .matcher(voters);
      assertThat(directory.find()).as(voters).isTrue();
      lab.asRoot(
          node,
          "printf 'version=1\\n%s\\nnode.id=%s\\ndirectory.id=%s\\n' "
              + String.join(" ", cluster, id, directory.group(1))
              + " >"
              + DATA
              + "/meta.properties; rm "
              + DATA
              + "/__cluster_metadata-0/quorum-state; chown -R kafka: "
              + DATA);
    }
  }

  /** Copies a directory from one host to the same place on another one. */
  private void copy(String source, String path, String target) {
    Path nodes = lab.directory().resolve("nodes");
    String from = nodes.resolve(source + "/root" + path).toString();
    String to = nodes.resolve(target + "/root" + path).toString();
    RunningCommand.start(Map.of(), List.of("cp", "-a", from, to))
        .await(Duration.ofMinutes(1))
        .expectExit(0);
  }
}
