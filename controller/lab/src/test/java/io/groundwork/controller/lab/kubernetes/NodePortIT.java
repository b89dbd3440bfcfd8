package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a broker and a console with node ports to the default, which has none. */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
class NodePortIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(12);
  private static final String KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kafka ";

  private final Lab lab;

  NodePortIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aNodePortStaysUntilItsServiceIsDeleted(@TempDir Path directory) throws IOException {
    lab.up("1", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    HostsYaml inventory =
        lab.kafka4Inventory()
            .set("/components/kubernetes-kafka/properties", "{offsets.topic.num.partitions: 1}");
    run(inventory, "install").expectExit(0);

    inventory.remove("/components/kubernetes-kafka/node_port");
    CommandOutput refused = run(inventory, "install", "--output", "json").expectExit(3);
    assertThat(refused.out()).contains("components.kubernetes-kafka: node_port: 30092");
    assertThat(refused.count("changed")).isZero();
    Matcher deletion =
        Pattern.compile("kubectl [^\"]* delete service [^\"]*").matcher(refused.out());
    assertThat(deletion.find()).isTrue();

    lab.asRoot("node1", deletion.group());
    assertThat(run(inventory, "install", "--output", "json").expectExit(0).out())
        .contains("messages from a node", "messages from inside");
    assertThat(services()).contains("kafka-headless").doesNotContain("NodePort");

    // The lab has no image of the console. Its objects are applied, and then its gate closes.
    inventory
        .set("/hosts/node1/roles", "[kubeadm, kubernetes-storage, kubernetes-kafka, kafka-console]")
        .set("/components/kafka-console", "{node_port: 30080, image: " + brokerImage() + "}");
    String first = installConsole(inventory, directory);
    assertThat(services()).contains("8080:30080");
    inventory.remove("/components/kafka-console/node_port");
    assertThat(run(inventory, "plan", "--output", "json").expectExit(3).out())
        .contains("components.kafka-console: node_port: 30080");
    lab.asRoot("node1", KUBECTL + "delete service kafka-console");
    assertThat(installConsole(inventory, directory)).matches("[0-9a-f]{32}").isEqualTo(first);
    assertThat(services()).contains("kafka-console").doesNotContain("NodePort");
  }

  /** Returns the password that client writes afterwards. */
  private String installConsole(HostsYaml inventory, Path directory) throws IOException {
    CommandOutput installed = run(inventory, "install", "--only", "kafka-console", "-v");
    run(inventory, "client", "--console", "-o", directory.toString()).expectExit(0);
    String password =
        Files.readAllLines(directory.resolve("console.txt")).getLast().split("=", 2)[1];
    assertThat(installed.expectExit(3).toString()).doesNotContain(password);
    return password;
  }

  private String brokerImage() {
    return lab.asRoot(
        "node1", KUBECTL + "get pod kafka-0 -o 'jsonpath={.spec.containers[0].image}'");
  }

  private String services() {
    return lab.asRoot("node1", KUBECTL + "get services");
  }

  private static CommandOutput run(HostsYaml inventory, String command, String... more) {
    List<String> all = new ArrayList<>(List.of(command, "-i", inventory.write().toString()));
    all.addAll(List.of(more));
    return Groundwork.start(Map.of(), all.toArray(String[]::new)).await(TIMEOUT);
  }
}
