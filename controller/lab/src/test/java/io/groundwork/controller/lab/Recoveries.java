package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs {@code recover} with one inventory, and checks the cluster with Kafka's own clients.
 *
 * @param connection the settings of a client that may do everything
 */
public record Recoveries(Lab lab, Path inventory, Map<String, Object> connection) {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final int MESSAGES = 40;
  private static final int COMMITTED = 25;

  /** Returns the recoveries of one of the lab's own inventories. */
  public static Recoveries of(Lab lab, HostsYaml inventory) {
    return new Recoveries(
        lab, inventory.write(), Map.of("bootstrap.servers", String.join(",", lab.brokers())));
  }

  public CommandOutput run(String... command) {
    CommandOutput output = start(command).await(TIMEOUT);
    System.out.println(
        List.of(command) + ": exit " + output.exit() + " after " + output.millis() / 1000 + " s");
    return output;
  }

  private RunningCommand start(String... command) {
    Stream<String> options = Stream.of("-i", inventory.toString(), "--output", "json");
    return Groundwork.start(Stream.concat(Stream.of(command), options).toArray(String[]::new));
  }

  /** Kills a recovery as soon as it has changed such a resource, and runs it again. */
  public CommandOutput recoverKilledAt(String resource) throws InterruptedException {
    RunningCommand first = start("recover", "--yes");
    first.awaitOutput(RunningCommand.change(resource));
    first.kill();
    first.await(TIMEOUT);
    // An agent holds its lock until it has finished its resource.
    for (String node : Lab.NODES) {
      lab.asRoot(
          node, FaultScenario.waitUntil("! pgrep -f " + FaultScenario.AGENT + " >/dev/null"));
    }
    return run("recover", "--yes");
  }

  /** Stops a service, and deletes all that is in its directory. */
  public void wipe(String service, String directory, String... nodes) {
    for (String node : nodes) {
      lab.asRoot(
          node, "systemctl stop " + service + "; find " + directory + " -mindepth 1 -delete");
    }
  }

  /** Gives hosts new systems, and returns the value of --host-key for them. */
  public String reinstall(String... nodes) {
    Stream.of(nodes).forEach(node -> lab.script("reimage", node).expectExit(0));
    return Stream.of(nodes)
        .map(node -> node + "=" + lab.sshFingerprint(node))
        .collect(Collectors.joining(","));
  }

  /** Elects the preferred leaders, which the controller otherwise does seconds after its start. */
  public void settleLeaders() throws Exception {
    try (TopicClients clients = new TopicClients(connection)) {
      MirrorSites.await(
          "the preferred leaders",
          () ->
              clients
                  .admin
                  .electLeaders(ElectionType.PREFERRED, null)
                  .partitions()
                  .get()
                  .isEmpty());
    }
  }

  /** Creates a topic with messages, of which a group with the same name has read a part. */
  public void fill(String topic) throws Exception {
    try (TopicClients clients = new TopicClients(connection)) {
      clients.admin.createTopics(List.of(new NewTopic(topic, 1, (short) 3))).all().get();
      clients.write(topic, MESSAGES, Duration.ZERO);
      clients.commit(topic, topic, COMMITTED);
    }
  }

  /** Checks that a new producer adds to what {@link #fill} wrote, and that the group resumes. */
  public void assertResumes(String topic) throws Exception {
    try (TopicClients clients = new TopicClients(connection)) {
      clients.assertKept(topic, MESSAGES);
      clients.write(topic, 1, Duration.ZERO);
      clients.assertKept(topic, MESSAGES + 1);
    }
    Map<String, Object> settings = new HashMap<>(connection);
    settings.put("group.id", topic);
    try (var member =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      member.subscribe(List.of(topic));
      assertThat(member.poll(Duration.ofMinutes(1)))
          .extracting(ConsumerRecord::offset)
          .startsWith((long) COMMITTED);
    }
  }

  /** Checks that the hosts match the inventory, and that no recovery is left to finish. */
  public void assertFinished() {
    run("plan").expectExit(0);
    run("recover", "--dry-run").expectExit(0);
  }
}
