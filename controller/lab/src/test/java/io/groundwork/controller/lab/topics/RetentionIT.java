package io.groundwork.controller.lab.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lowers the brokers' default while topics hold messages of last month. */
@Tag(Suite.TOPICS)
@OnLab(LabState.KAFKA_4)
class RetentionIT {

  private static final String PROPERTIES = "/components/kafka/properties";
  private static final String HOURS = PROPERTIES + "/log.retention.hours";
  private static final String TOPICS = "/components/kafka/topics";
  private static final Duration MONTH = Duration.ofDays(30);

  private final Lab lab;

  RetentionIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void noMessageGoesThatIsNotGivenUp() throws Exception {
    lab.markDirty();
    HostsYaml inventory =
        lab.kafka4Inventory()
            .set(HOURS, "8760")
            .set(PROPERTIES + "/log.initial.task.delay.ms", "500")
            .set(PROPERTIES + "/log.retention.check.interval.ms", "500")
            .set(TOPICS + "/archive", "{partitions: 1, replicas: 3}")
            .set(TOPICS + "/witness", "{partitions: 1, replicas: 3}")
            .set(TOPICS + "/clicks", "{partitions: 1, retention: 1d, accept: [retention/1d]}");
    stop(inventory);
    Groundwork.install(inventory).expectExit(0);
    try (TopicClients clients =
        new TopicClients(Map.of("bootstrap.servers", String.join(",", lab.brokers())))) {
      clients.write("archive", 300, MONTH);

      CommandOutput older = Groundwork.install(inventory.remove(HOURS)).expectExit(3);
      assertThat(older.count("changed")).isZero();
      assertThat(older.out())
          .contains("would delete about 300 messages", "archive (300)", "log.retention.hours=8760");

      stop(inventory);
      assertThat(Groundwork.install(inventory).expectExit(3).out())
          .contains("would delete about 300 messages");
      clients.assertKept("archive", 300);

      clients.write("witness", 10, MONTH);
      stop(inventory);
      inventory.set(HOURS, "168").set(TOPICS + "/archive/retention", "forever");
      assertThat(Groundwork.install(inventory).expectExit(3).out())
          .contains("witness (10)", "accept: [log.retention.hours/168]");
      clients.assertKept("witness", 10);

      inventory.set("/components/kafka/accept", "[log.retention.hours/168]");
      Groundwork.install(inventory).expectExit(0);
      clients.awaitEmpty("witness");
      clients.assertKept("archive", 300);

      clients.set("clicks", "retention.ms", Long.toString(MONTH.toMillis()));
      clients.write("clicks", 50, Duration.ofDays(2));
      assertThat(Groundwork.install(inventory).expectExit(3).out())
          .contains("clicks would lose about 50 messages", "accept: [retention/1d/2]");
      clients.assertKept("clicks", 50);
      Groundwork.install(inventory.set(TOPICS + "/clicks/accept", "[retention/1d/2]"))
          .expectExit(0);
      assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
    }
  }

  private static void stop(HostsYaml inventory) {
    Groundwork.run("stop", "--only", "kafka", "-i", inventory.write().toString()).expectExit(0);
  }
}
