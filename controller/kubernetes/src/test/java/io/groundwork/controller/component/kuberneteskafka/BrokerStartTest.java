package io.groundwork.controller.component.kuberneteskafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kubernetes.ConfigFile;
import io.groundwork.controller.component.kubernetes.PodScript;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the brokers' start script as a pod does, with a POSIX shell and a stand-in for Java. It
 * checks the faults that others report for Kafka on Kubernetes.
 */
class BrokerStartTest {
  private static final String KAFKA_3 = "kafka-on-kubernetes-nfs.yaml";
  private static final String KAFKA_4 = "kafka-on-kubernetes.yaml";

  @TempDir Path root;
  private @Nullable Integer nodePort = 30092;

  private PodScript pod(String example, String name) throws IOException {
    StatefulService service =
        KubernetesKafka.service(PlanContextBuilder.example(example).inventory(), nodePort)
            .orElseThrow();
    return new PodScript(root, service, name)
        .program("KAFKA_HOME", "libs")
        .variable("NODE_ADDRESS", "10.77.0.21");
  }

  private Properties start(String example, String name) throws IOException {
    PodScript pod = pod(example, name);
    assertThat(pod.run("start.sh")).isZero();
    return pod.properties("server.properties");
  }

  private static List<String> listeners(Properties properties, String key) {
    return Stream.of(properties.getProperty(key).split(",", -1))
        .map(listener -> listener.substring(0, listener.indexOf(':')))
        .toList();
  }

  @Test
  void withoutANodePortABrokerAdvertisesThePortOfItsPod() throws IOException {
    nodePort = null;
    assertThat(start(KAFKA_4, "kafka-2").getProperty("advertised.listeners"))
        .endsWith("EXTERNAL://10.77.0.21:9094");
  }

  @ParameterizedTest
  @ValueSource(strings = {KAFKA_3, KAFKA_4})
  void everyListenerHasASecurityProtocol(String example) throws IOException {
    Properties broker = start(example, "kafka-0");
    assertThat(listeners(broker, "listener.security.protocol.map"))
        .containsExactlyInAnyOrderElementsOf(listeners(broker, "listeners"));
  }

  @ParameterizedTest
  @ValueSource(strings = {KAFKA_3, KAFKA_4})
  void listenersHaveDifferentNamesAndPorts(String example) throws IOException {
    Properties broker = start(example, "kafka-0");
    assertThat(listeners(broker, "listeners")).doesNotHaveDuplicates();
    assertThat(broker.getProperty("listeners").split(",", -1))
        .extracting(listener -> listener.substring(listener.lastIndexOf(':')))
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {KAFKA_3, KAFKA_4})
  void theInterBrokerListenerIsAdvertised(String example) throws IOException {
    Properties broker = start(example, "kafka-0");
    assertThat(listeners(broker, "advertised.listeners"))
        .contains(broker.getProperty("inter.broker.listener.name"));
  }

  /** Debian's shell has no command 'source', among others. */
  @ParameterizedTest
  @ValueSource(strings = {KAFKA_3, KAFKA_4})
  void theScriptsNeedNoBash(String example) throws IOException {
    PodScript pod = pod(example, "kafka-0");
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.errors()).isEmpty();
    StatefulService service =
        KubernetesKafka.service(PlanContextBuilder.example(example).inventory()).orElseThrow();
    for (ConfigFile file : service.podFiles()) {
      assertThat(file.text()).doesNotContainPattern("(?m)^\\s*source |\\[\\[|\\bfunction ");
    }
  }

  @Test
  void aVolumeThatIsNotWritableIsReported() throws IOException {
    PodScript pod = pod(KAFKA_4, "kafka-0");
    pod.breakVolume();
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors())
        .startsWith("FATAL the volume is not writable: " + root.resolve("data") + " has uid ")
        .contains("change the owner of this directory on its machine to ");
    assertThat(pod.javaCalls()).isEmpty();
  }

  /** For example by another image that had the volume before. */
  @Test
  void dataOfAnotherUserIsReportedWithItsOwnDirectory() throws IOException {
    PodScript pod = pod(KAFKA_4, "kafka-0");
    Files.createFile(pod.data("kafka"));
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors())
        .startsWith("FATAL the volume is not writable: " + pod.data("kafka") + " has uid ");
  }

  @Test
  void kafka3IsReachableFromInsideAndOutside() throws IOException {
    Properties broker = start(KAFKA_3, "kafka-2");
    assertThat(broker)
        .containsEntry("broker.id", "2")
        .containsEntry("listeners", "INTERNAL://:39092,EXTERNAL://:9094")
        .containsEntry(
            "advertised.listeners",
            "INTERNAL://kafka-2.kafka-headless.kafka.svc:39092,EXTERNAL://10.77.0.21:30094")
        .containsEntry("zookeeper.connect", "zookeeper.kafka.svc:32181/kafka")
        .containsEntry("min.insync.replicas", "2")
        .doesNotContainKeys("process.roles", "node.id");
  }

  @Test
  void kafka4IsFormattedOnceAndThenStarted() throws IOException {
    PodScript pod = pod(KAFKA_4, "kafka-1");
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.properties("server.properties"))
        .containsEntry("node.id", "1")
        .containsEntry("process.roles", "broker,controller")
        .containsEntry("listeners", "INTERNAL://:9092,EXTERNAL://:9094,CONTROLLER://:9093")
        .doesNotContainKey("broker.id");
    assertThat(pod.javaCalls())
        .satisfiesExactly(
            format ->
                assertThat(format)
                    .contains("StorageTool format --cluster-id ")
                    .contains(" --config "),
            start -> assertThat(start).contains("-Xmx2g", "kafka.Kafka"));
    Files.createFile(pod.data("kafka/meta.properties"));
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.javaCalls()).singleElement().asString().contains("kafka.Kafka");
  }

  @Test
  void brokersAfterTheFirstThreeAreNoControllers() throws IOException {
    Properties broker = start(KAFKA_4, "kafka-3");
    assertThat(broker)
        .containsEntry("process.roles", "broker")
        .containsEntry("listeners", "INTERNAL://:9092,EXTERNAL://:9094");
  }

  @Test
  void anEmptyVolumeIsFormattedAgainOnlyIfOtherControllersHaveTheData() throws IOException {
    PodScript pod = pod(KAFKA_4, "kafka-1");
    pod.addConfig("complete", "true");
    pod.addTool("kafka-topics.sh", "", 0);
    pod.failJavaFor("MetadataQuorumCommand");
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors()).contains("the volume of kafka-1 is empty, but the cluster has data");
    assertThat(pod.javaCalls())
        .singleElement()
        .asString()
        .contains(
            "--bootstrap-controller kafka-0.kafka-headless.kafka.svc:9093,"
                + "kafka-2.kafka-headless.kafka.svc:9093 describe");
    pod.failJavaFor("nothing");
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.javaCalls()).hasSize(3);
  }

  /** Returns an empty broker 1 of a cluster with one partition, whose fields are separated by |. */
  private PodScript emptyBroker(String example, String partition) throws IOException {
    PodScript pod = pod(example, "kafka-1");
    pod.addConfig("complete", "true");
    String topic = "Topic: orders|TopicId: 1|PartitionCount: 1|ReplicationFactor: 3|Configs: ";
    String lines = topic + "\n|Topic: orders|Partition: 1|" + partition;
    pod.addTool("kafka-topics.sh", lines.replace('|', '\t'), 0);
    return pod;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Leader: none|Replicas: 0,1,2|Isr: 1",
        "Leader: 1|Replicas: 0,1,2|Isr: 1,0,2|Elr: N/A|LastKnownElr: N/A",
        "Leader: 0|Replicas: 0,1,2|Isr: 0,1|Elr: |LastKnownElr: ",
        "Leader: none|Replicas: 0,1,2|Isr: |Elr: 2,1|LastKnownElr: ",
        "Leader: none|Replicas: 1|Isr: |Elr: |LastKnownElr: 1"
      })
  void anEmptyBrokerDoesNotStartWhileTheClusterCountsOnItsData(String partition)
      throws IOException {
    for (String example : List.of(KAFKA_3, KAFKA_4)) {
      PodScript pod = emptyBroker(example, partition);
      assertThat(pod.run("start.sh")).isEqualTo(1);
      assertThat(pod.errors()).contains("the cluster counts on its data of orders: restore");
      assertThat(pod.javaCalls()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Leader: 0|Replicas: 0,1,2|Isr: 0,2",
        "Leader: 0|Replicas: 0,1,2|Isr: 0|Elr: 1|LastKnownElr: ",
        "Leader: none|Replicas: 1,11,12|Isr: 11,12|Elr: 21|LastKnownElr: ",
        "Leader: none|Replicas: 1|Isr: "
      })
  void anEmptyBrokerStartsIfOthersHaveTheDataOrThereNeverWasAny(String partition)
      throws IOException {
    PodScript pod = emptyBroker(KAFKA_3, partition);
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.javaCalls()).singleElement().asString().contains("kafka.Kafka");
  }

  @Test
  void anEmptyBrokerDoesNotStartWithoutAnAnswerButOneWithDataDoes() throws IOException {
    PodScript pod = emptyBroker(KAFKA_3, "");
    pod.addTool("kafka-topics.sh", "Error while executing topic command : Timed out", 1);
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors()).contains("no other broker answers");
    Files.createFile(pod.data("kafka/meta.properties"));
    assertThat(pod.run("start.sh")).isZero();
  }

  @Test
  void topicsAreGivenUpByNameAndOnlyOnce() throws IOException {
    PodScript pod = emptyBroker(KAFKA_3, "Leader: none|Replicas: 1|Isr: 1");
    Files.writeString(pod.data("lose"), "order\nothers\n");
    assertThat(pod.run("start.sh")).isEqualTo(1);
    Files.writeString(pod.data("lose"), "others\norders\n");
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.run("start.sh")).isEqualTo(1);
  }

  @Test
  void theCheckOfEmptyVolumesRestartsNoPodOfVersion120() {
    assertThat(KubernetesKafka.service(PlanContextBuilder.example(KAFKA_4).inventory(), 30092))
        .map(StatefulService::checksum)
        .contains("d457166376f1d696");
  }

  @Test
  void anAddressOfIpVersion6IsPutInBrackets() throws IOException {
    PodScript pod = pod(KAFKA_4, "kafka-0").variable("NODE_ADDRESS", "fd00::21");
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.properties("server.properties").getProperty("advertised.listeners"))
        .endsWith("EXTERNAL://[fd00::21]:30092");
  }
}
