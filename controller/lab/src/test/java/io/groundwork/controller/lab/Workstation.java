package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The shell of a new user, who has a checkout and an SSH key for the lab, and knows no host key.
 */
public final class Workstation {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(90);

  /** As a proxy, it keeps a download on this machine if init should choose a public URL. */
  private static final String CLOSED_PORT = "http://127.0.0.1:1";

  private final Lab lab;
  private final Path home;
  private final List<String> sent = new ArrayList<>();

  public Workstation(Lab lab, Path home) throws IOException {
    this.lab = lab;
    this.home = home;
    Files.createSymbolicLink(home.resolve("groundwork"), Lab.sources().resolve("groundwork"));
    // Shares the agent's runtime with the other tests, since linking it is slow.
    Path cache = Files.createDirectories(Path.of(System.getProperty("user.home"), ".cache"));
    Files.createSymbolicLink(home.resolve(".cache"), cache);
    Files.copy(
        lab.directory().resolve("id_ed25519"),
        Files.createDirectory(home.resolve(".ssh")).resolve("id_ed25519"));
  }

  /** Runs shell commands until one fails. */
  public CommandOutput run(String commands) {
    Map<String, String> environment =
        Map.of(
            "GROUNDWORK_BUILD",
            "no",
            "https_proxy",
            CLOSED_PORT,
            "SSH_AUTH_SOCK",
            "",
            "JAVA_TOOL_OPTIONS",
            "-Duser.home=" + home);
    CommandOutput output =
        RunningCommand.start(
                environment, List.of("env", "--chdir=" + home, "bash", "-ec", commands))
            .await(TIMEOUT);
    System.out.println(output);
    return output;
  }

  /** Returns the arguments of init for all hosts of the lab, and for its tarballs. */
  public String hostsAndArchives() {
    HostsYaml own = lab.inventory();
    int count = own.hosts().size();
    return own.get("/hosts/node1/address")
        + (count == 1 ? "" : "-" + (10 + count))
        + " --archives "
        + Path.of(own.get("/components/jdk/archive")).getParent();
  }

  public HostsYaml inventory() {
    return HostsYaml.read(home.resolve("hosts.yaml"));
  }

  public void save(HostsYaml inventory) throws IOException {
    Files.writeString(home.resolve("hosts.yaml"), Files.readString(inventory.write()));
  }

  /**
   * Sends a message through each broker as the administrator that init has written, and expects to
   * read all that were ever sent. Debian's kcat is too old for a password on Kafka 4.
   */
  public void sendAndRead(String occasion) throws IOException {
    run("test -d admin || ./groundwork client admin -o admin").expectExit(0);
    Map<String, Object> login = ClientSettings.read(home.resolve("admin"));
    for (String broker : String.valueOf(login.get("bootstrap.servers")).split(",", -1)) {
      login.put("bootstrap.servers", broker);
      sent.add(occasion + " " + broker);
      try (var producer =
          new KafkaProducer<>(login, new StringSerializer(), new StringSerializer())) {
        assertThat(producer.send(new ProducerRecord<>("first", 0, "key", sent.getLast())))
            .succeedsWithin(CLIENT_TIMEOUT);
      }
      assertThat(read(login)).containsExactlyElementsOf(sent);
    }
  }

  private List<String> read(Map<String, Object> login) {
    List<String> found = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(login, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(new TopicPartition("first", 0)));
      consumer.seekToBeginning(consumer.assignment());
      Instant end = Instant.now().plus(CLIENT_TIMEOUT);
      while (found.size() < sent.size() && Instant.now().isBefore(end)) {
        consumer.poll(Duration.ofSeconds(1)).forEach(message -> found.add(message.value()));
      }
    }
    return found;
  }
}
