package io.groundwork.controller.lab.monitoring;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Prometheus;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker and a worker of the last release get metrics by topic and user, and own rules. */
@Tag(Suite.MONITORING)
@OnLab(own = true)
class TrafficMetricsIT {
  private static final String PROCESSES =
      "systemctl show -p MainPID kafka kafka-controller kafka-connect";
  private static final String RULES =
      """
      includeObjectNames: ["kafka.log:type=Log,name=Size,*", "kafka.connect:type=app-info,*"]
      rules:
        - pattern: 'kafka.log<type=Log, name=Size, topic=(.+), partition=(\\d+)><>Value'
          name: kafka_partition_bytes
          labels: {topic: "$1", partition: "$2"}
        - pattern: 'kafka.connect<type=app-info.*><>(start-time-ms|StartTimeMs)'
          name: worker_start
      """;

  /** The agent loads this, but fails when it reads the metrics. */
  private static final String NEGATIVE_COUNTER =
      RULES.replace("name: kafka_partition_bytes", "name: own\n    type: COUNTER\n    value: -1");

  @Test
  void installBringsThemWithoutARestart(Lab lab, @TempDir Path folder) throws Exception {
    Path agent = ConnectWorkers.artifact("io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1");
    HostsYaml inventory =
        ConnectWorkers.add(
                ConnectWorkers.withOneBroker(lab.up("1").kafka4Inventory()),
                ConnectWorkers.VERSION,
                List.of("node1"))
            .set("/components/metrics/jmx_agent/file", agent.toString())
            .set(
                "/components/security",
                "{encryption: required, authority: " + folder + "/authority}");
    ReleasedVersion.V1_6_0.run("install", "-i", inventory.write().toString()).expectExit(0);
    String processes = lab.asRoot("node1", PROCESSES);
    Path rules = folder.resolve("own-rules.yaml");
    inventory
        .set("/components/metrics/rules", rules.toString())
        .set("/components/kafka/topics/busy.one", "{partitions: 1}")
        .set("/components/kafka/topics/quiet", "{partitions: 1}")
        .set("/components/security/default_quota", "{read: 1GB/s}")
        .set(
            "/components/security/users/writer",
            "{topics: {busy.one: [read, write], quiet: [write]}, groups: [own], quota: {write: 200kB/s}}");
    Files.writeString(rules, RULES);
    run(inventory, "install").expectExit(0);
    String file = inventory.write().toString();
    Groundwork.run("client", "writer", "-i", file, "-o", folder.resolve("writer").toString())
        .expectExit(0);
    Groundwork.run("metrics", "-i", file, "-o", folder.resolve("monitoring").toString())
        .expectExit(0);
    try (Prometheus prometheus = new Prometheus(folder.resolve("monitoring"));
        TopicClients clients = new TopicClients(ClientSettings.read(folder.resolve("writer")))) {
      prometheus.awaitData("min(up) == 1");
      clients.write("quiet", 1, Duration.ZERO);
      clients.write("busy.one", 5000, Duration.ZERO);
      try (var consumer = clients.join("own", "busy.one")) {
        consumer.seekToBeginning(consumer.assignment());
        int read = 0;
        while (read < 5000) {
          int count = consumer.poll(Duration.ofSeconds(30)).count();
          assertThat(count).isPositive();
          read += count;
        }
      }
      awaitSeries(prometheus);
    }

    Files.writeString(rules, NEGATIVE_COUNTER);
    assertThat(run(inventory, "install").expectExit(3).text())
        .contains("cannot have a negative value");
    Files.writeString(rules, RULES);
    run(inventory, "install").expectExit(0);
    assertThat(lab.asRoot("node1", PROCESSES)).isEqualTo(processes);
  }

  private static void awaitSeries(Prometheus prometheus) throws Exception {
    List<String> panels =
        prometheus.dashboardQueries().stream().filter(each -> each.startsWith("topk")).toList();
    assertThat(panels).hasSize(2);
    for (String query :
        List.of(
            panels.get(0),
            panels.get(1),
            "kafka_topic_bytesin_per_second{topic='busy.one'}",
            "kafka_topic_bytesout_per_second{topic='busy.one'}",
            "kafka_topic_messagesin_per_second{topic='busy.one'}",
            "kafka_user_produce_bytes_per_second{user='writer'} > 100000 < 600000",
            "kafka_user_fetch_bytes_per_second{user='writer'}",
            "kafka_user_throttle_milliseconds{user='writer',quota='Produce'}",
            "kafka_partition_bytes{topic='busy.one'} > 5000000",
            "worker_start")) {
      prometheus.awaitData("max_over_time((" + query + ")[10m:1s])");
    }
    prometheus.awaitData(
        "absent(count_over_time(kafka_topic_bytesin_per_second{topic='quiet'}[10m]))");
  }
}
