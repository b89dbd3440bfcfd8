package io.groundwork.controller.component.kafka.controller;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks how directories are formatted, also when the first installation was interrupted. */
class FirstInstallationTest {
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final String RECORD = "/var/lib/groundwork/kafka-controller/first-controllers";
  private static final String DATA = "/var/lib/kafka-controller";
  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  @Test
  void allDirectoriesAreFormattedForTheSameClusterAndControllers() {
    Set<String> clusters = new TreeSet<>();
    Set<List<String>> options = new HashSet<>();
    for (String host : HOSTS) {
      clusters.add(storage(CONTROLLER, host).clusterId());
      clusters.add(storage(BROKER, host).clusterId());
      options.add(storage(CONTROLLER, host).options());
      assertThat(storage(BROKER, host).options()).isEmpty();
    }
    assertThat(clusters).hasSize(1).allMatch(id -> id.matches("[A-Za-z0-9_][A-Za-z0-9_-]{21}"));
    assertThat(options)
        .singleElement()
        .satisfies(all ->
            assertThat(String.join(" ", all))
                .matches(
                    "--initial-controllers 3000@10\\.77\\.0\\.11:9093:\\S{22},"
                        + "3001@10\\.77\\.0\\.12:9093:\\S{22},"
                        + "3002@10\\.77\\.0\\.13:9093:\\S{22}"));
  }

  private static List<String> phasesThatWaitForAllVoters(PlanContextBuilder cluster) {
    return cluster.phases(CONTROLLER).stream()
        .filter(phase -> phase.gates().stream().anyMatch(ActiveController.class::isInstance))
        .map(Phase::title)
        .toList();
  }

  @Test
  void noFirstControllerIsRecordedAsAVoterBeforeAllRun() {
    assertThat(phasesThatWaitForAllVoters(cluster)).containsExactly("Start", "Join");
    assertThat(
            phasesThatWaitForAllVoters(
                Kafka4Install.complete().addKafka4Node(4, "[kafka-controller]")))
        .containsExactly("Join");
  }

  @Test
  void eachNewClusterHasItsOwnId() {
    String id = storage(CONTROLLER, "node1").clusterId();
    cluster.facts("node3").file("/proc/sys/kernel/random/uuid", "another random value");
    assertThat(storage(CONTROLLER, "node1").clusterId()).isNotEqualTo(id);
  }

  @Test
  void olderFeaturesAreSetWhenTheControllersAreFormatted() {
    cluster.set("/components/kafka/features", "4.2");
    assertThat(storage(CONTROLLER, "node1").options())
        .containsSubsequence("--release-version", "4.2");
  }

  @Test
  void anInterruptedInstallationContinuesWithTheRecordedIds() {
    File record = cluster.file(RECORD, CONTROLLER, "node1");
    new Kafka4Install(cluster).prepare("node2");
    newRandomValues();
    for (String host : HOSTS) {
      assertThat(cluster.file(RECORD, CONTROLLER, host)).isEqualTo(record);
    }
  }

  @Test
  void aHostThatFailedBeforeItsRecordWasWrittenIsStillOneOfTheFirst() {
    KafkaStorage first = storage(CONTROLLER, "node2");
    new Kafka4Install(cluster)
        .prepare("node1")
        .format(CONTROLLER, "node1")
        .start(CONTROLLER, "node1");
    newRandomValues();
    assertThat(storage(CONTROLLER, "node2")).isEqualTo(first);
    assertThat(storage(CONTROLLER, "node3")).isEqualTo(first);
  }

  @Test
  void anAddressCanChangeUntilADirectoryIsFormatted() {
    new Kafka4Install(cluster).prepare("node1", "node2", "node3");
    cluster.set("/components/kafka-controller/port", "9193");
    assertThat(storage(CONTROLLER, "node1").options().get(1)).contains("3000@10.77.0.11:9193:");
  }

  @Test
  void aReinstalledControllerIsNotFormattedAsOneOfTheFirst() {
    PlanContextBuilder complete = Kafka4Install.complete();
    String id = storage(complete, CONTROLLER, "node1").clusterId();
    complete.reinstall("node2");
    assertThat(storage(complete, CONTROLLER, "node2").options())
        .containsExactly("--no-initial-controllers");
    assertThat(storage(complete, CONTROLLER, "node2").clusterId()).isEqualTo(id);
    assertThat(storage(complete, BROKER, "node2").clusterId()).isEqualTo(id);
  }

  @Test
  void controllersThatLostTheirDisksAreNotFormattedAsTheFirst() {
    PlanContextBuilder complete = Kafka4Install.complete();
    HOSTS.forEach(host -> complete.facts(host).wipe(DATA));
    for (String host : HOSTS) {
      assertThat(storage(complete, CONTROLLER, host).options())
          .containsExactly("--no-initial-controllers");
    }
  }

  @Test
  void aNewControllerIsNotFormattedAsOneOfTheFirst() {
    PlanContextBuilder complete = Kafka4Install.complete().addKafka4Node(4, "[kafka-controller]");
    assertThat(storage(complete, CONTROLLER, "node4").options())
        .containsExactly("--no-initial-controllers");
  }

  @Test
  void brokersThatWereFormattedButNeverStartedGetTheDefaultsOfANewCluster() {
    String path = "/etc/kafka/server.properties";
    File properties = cluster.file(path, BROKER, "node1");
    assertThat(properties.content()).contains("min.insync.replicas=2");
    new Kafka4Install(cluster)
        .prepare("node1", "node2", "node3")
        .format(CONTROLLER, "node1", "node2", "node3")
        .start(CONTROLLER, "node1", "node2", "node3")
        .join("node1", "node2", "node3")
        .format(BROKER, "node1", "node2", "node3");
    assertThat(cluster.file(path, BROKER, "node1")).isEqualTo(properties);
  }

  @Test
  void aSecondInstallPlansTheSameFiles() {
    List<File> files = files(cluster);
    assertThat(files(newRandomValues(Kafka4Install.complete()))).isEqualTo(files);
  }

  private static List<File> files(PlanContextBuilder cluster) {
    return HOSTS.stream()
        .flatMap(host ->
            Stream.of(CONTROLLER, BROKER)
                .flatMap(component -> cluster.resources(component, host).stream()))
        .filter(File.class::isInstance)
        .map(File.class::cast)
        .toList();
  }

  private void newRandomValues() {
    var _ = newRandomValues(cluster);
  }

  /** Gives every host another random value, as each run of Groundwork reads one. */
  private static PlanContextBuilder newRandomValues(PlanContextBuilder cluster) {
    HOSTS.forEach(host -> cluster.facts(host).file("/proc/sys/kernel/random/uuid", "next " + host));
    return cluster;
  }

  private KafkaStorage storage(String component, String host) {
    return storage(cluster, component, host);
  }

  private static KafkaStorage storage(PlanContextBuilder of, String component, String host) {
    return of.resource(KafkaStorage.class, component, host);
  }
}
