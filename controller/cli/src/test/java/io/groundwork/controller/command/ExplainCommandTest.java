package io.groundwork.controller.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.SettingNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ExplainCommandTest {
  private static String run(int exit, String... args) {
    PrintStream former = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      int ended = CommandLineFactory.run(System.nanoTime(), args);
      assertThat(ended).as(output.toString(UTF_8)).isEqualTo(exit);
    } finally {
      System.setOut(former);
    }
    return output.toString(UTF_8);
  }

  private static List<JsonNode> json(String lines) throws IOException {
    return new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(lines).readAll();
  }

  @Test
  void aCheckSaysWhatItFindsAndWhetherItCanBeAccepted() {
    assertThat(run(0, "explain", "export/home"))
        .isEqualTo(
            """
            export/… (a check)
            Reports: everybody, or a client's root, could write to a directory of the system
            Run by:  the review before a change
            Accept:  yes, under accept in the host's block, where the finding offers it
            More:    docs/guides/nfs.md#export-a-directory-of-the-system
            """);
  }

  @Test
  void aCheckWithTheNameOfAComponentFollowsItsSettingsButNotInJson() throws IOException {
    assertThat(run(0, "explain", "security")).contains("security.encryption", "security (a check)");
    assertThat(json(run(0, "explain", "security", "--output", "json")))
        .isNotEmpty()
        .noneMatch(event -> event.get("event").asString("").equals("check"));
  }

  @Test
  void theListOfChecksHasEachAsAnEvent() throws IOException {
    assertThat(json(run(0, "explain", "checks", "--output", "json")))
        .filteredOn(event -> event.path("id").asString("").equals("security"))
        .singleElement()
        .satisfies(event -> assertThat(event.get("acceptable").asBoolean(true)).isFalse());
  }

  @Test
  void aMisspeltCheckGetsASuggestion() {
    assertThat(run(5, "explain", "port-fre")).contains("the check port-free?");
    assertThat(run(5, "explain", "zookeeper-ids")).contains("Did you mean the check zookeeper-id");
  }

  @Test
  void aSettingHasTypeDefaultMeaningAndEffect() {
    assertThat(run(0, "explain", "kafka.heap"))
        .isEqualTo(
            """
            kafka.heap
            Type:    size such as 512m or 2g
            Default: 1g
            Meaning: Java heap size, with the unit k, m or g.
            Change:  Restarts kafka. Refused if the machine cannot hold it, or if it is no larger than log.cleaner.dedupe.buffer.size (128 MiB).
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-connect.mirrors.exclude, []",
    "kafka-connect.mirrors.groups, [\"*\"]",
    "kafka-connect.mirrors.names, same",
    "kafka-connect.mirrors.max_lag, 1m",
    "kafka.chroot, /kafka",
    "kafka.version, it must be set",
    "security.encryption, required; a cluster that runs with less must state it",
    "kafka.rack, none"
  })
  void eachSettingHasItsOwnDefault(String setting, String value) {
    assertThat(run(0, "explain", setting)).contains("\nDefault: " + value + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "components.kafka.log_dirs, kafka.log_dirs",
    "hosts.node1.kafka.id, kafka.id (only in a host's block)",
    "hosts.k1.example.com.ssh.port, ssh.port",
    "hosts.k[01-30].address, address (only in a host's block)",
    "groups.big.kafka.heap, kafka.heap",
    "kafka.topics.shop.orders.retention, kafka.topics.retention",
    "kafka.topics.orders, kafka.topics",
    "baseline.disks[0].mount, baseline.disks.mount",
    "kafka.properties.num.partitions, kafka.properties",
    "hosts, hosts",
    "Kafka.Heap, kafka.heap"
  })
  void aPlaceInTheFileLeadsToItsSetting(String written, String title) {
    assertThat(run(0, "explain", written)).startsWith(title + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka.haep, kafka.heap",
    "kafak.heap, kafka.heap",
    "zookeper, zookeeper",
    "log.dirs, kafka.log_dirs",
    "kafka.partitions, kafka.topics.partitions",
    "kafka.topics.orders.partitons, kafka.topics.partitions",
    "kafka.topics.orders.replication_factor, kafka.topics.replicas",
    "min.insync.replicas, kafka.topics.min_in_sync",
    "data_dir, kafka-controller.data_dir or zookeeper.data_dir"
  })
  void anUnknownNameIsRefusedWithThoseNearIt(String written, String near) {
    assertThat(run(5, "explain", written))
        .contains("no such setting", "Did you mean " + near + "?");
  }

  @ParameterizedTest
  @CsvSource({"qqqqqq", "''", ".", "kafka..", "kafka.heap.qqqqqq"})
  void aNameThatIsNearNoneLeadsToTheList(String written) {
    assertThat(run(5, "explain", written)).contains("Run 'groundwork explain' for a list");
  }

  @Test
  void aComponentAndABlockListTheirSettings() {
    assertThat(run(0, "explain")).contains("\nhosts · ", "Components: agent, baseline");
    assertThat(run(0, "explain", "kafka")).contains("\nkafka.topics · ").doesNotContain("kafka-");
    assertThat(run(0, "explain", "ssh.bastion"))
        .contains("Type:    block", "\nssh.bastion.user · ");
  }

  @Test
  void jsonHasAnEventForEachSettingAndThenTheSummary() throws IOException {
    List<JsonNode> events = json(run(0, "explain", "kafka.port", "--output", "json"));
    assertThat(events)
        .map(each -> each.path("event").asString(""))
        .containsExactly("setting", "summary");
    assertThat(events.get(0).toString())
        .contains("\"default\":\"9092\"", "\"restarts\":[\"kafka\",\"kafka-connect\"");

    assertThat(json(run(0, "explain", "--output", "json")))
        .map(each -> each.path("name").asString(""))
        .containsAll(new SettingNames().settings);
    assertThat(
            json(run(5, "explain", "kafka.prot", "--output", "json"))
                .get(0)
                .path("do")
                .asString(""))
        .contains("kafka.port");
  }
}
