package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks each validation rule of the workloads, and the place in the inventory that it reports. */
class WorkloadValidationTest {
  private static final List<String> COMPONENTS =
      List.of(
          "kubernetes-storage",
          "kubernetes-zookeeper",
          "kubernetes-kafka",
          "kafka-console",
          "pulsar");

  private PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  private List<String> problems() {
    return cluster.validate(COMPONENTS.toArray(String[]::new)).messagesWithPlace();
  }

  private void useNfs() {
    cluster = PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"kafka-on-kubernetes.yaml", "kafka-on-kubernetes-nfs.yaml", "pulsar.yaml"})
  void theExamplesHaveNoProblems(String example) {
    cluster = PlanContextBuilder.example(example);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aKafkaWithoutAnOfficialImageNeedsAnother() {
    useNfs();
    cluster.set("/components/kubernetes-kafka/version", "3.6.2");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("Apache has no image of Kafka 3.6.2");
    cluster.set("/components/kubernetes-kafka/image", "registry.example.net/kafka:3.6.2");
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubernetes-kafka/version | 4.9.0 | version 4.9.0 is not supported
          kubernetes-kafka/version | 3.9.2 | Kafka 3.9.2 needs ZooKeeper
          kafka-console/password | {a}b | the console gives the braces in this password a meaning
          kubernetes-kafka/image | Kafka latest | '''Kafka latest'' is not a valid image'
          kubernetes-kafka/namespace | My_Kafka | '''My_Kafka'' is not a valid namespace'
          kubernetes-kafka/heap | 64m | heap 64m is too small for the log cleaner's buffer of 128m
          kubernetes-kafka/controllers | 2 | 2 of 3 brokers cannot be controllers
          kubernetes-kafka/controllers | 5 | 5 of 3 brokers cannot be controllers
          kubernetes-kafka/port | 9093 | port 9093 is used within the pods for another purpose
          kubernetes-kafka/node_port | 9092 | ports 9092 to 9094 cannot be opened on the nodes
          kubernetes-kafka/node_port | 32766 | ports 32766 to 32768 cannot be opened on the nodes
          kubernetes-kafka/zookeeper | zk:2181 | Kafka 4.4.0 does not use ZooKeeper
          kubernetes-kafka/storage_class | Fast Disks | '''Fast Disks'' is not a valid storage class'
          kubernetes-kafka/size | 60Gi | 3 replicas need a volume of 60Gi each, but kafka-local has 0 for them
          kafka-console/node_port | 8080 | port 8080 cannot be opened on the nodes
          kafka-console/brokers | kafka | '''kafka'' is not a list of brokers'
          """)
  void anInvalidSettingIsReported(String setting, String value, String message) {
    cluster.set("/components/" + setting, "\"" + value + "\"");
    assertThat(problems()).singleElement().asString().endsWith(": " + message);
  }

  @Test
  void eachReplicaNeedsANode() {
    cluster.set("/components/kubernetes-kafka/replicas", "4");
    assertThat(problems())
        .contains(
            "components.kubernetes-kafka.replicas: 4 replicas need as many nodes, but 3 have the"
                + " role kubernetes-kafka");
  }

  /** These are the settings with which others have made Kafka's listeners contradict each other. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "listeners",
        "advertised.listeners",
        "listener.security.protocol.map",
        "inter.broker.listener.name",
        "log.dirs",
        "node.id",
        "controller.quorum.voters"
      })
  void propertiesThatGroundworkDerivesCannotBeSet(String property) {
    cluster.set("/components/kubernetes-kafka/properties", "{" + property + ": 1}");
    assertThat(problems())
        .containsExactly(
            "components.kubernetes-kafka.properties."
                + property
                + ": '"
                + property
                + "' cannot be set as a property");
  }

  @Test
  void secretsDoNotBelongIntoAConfigMap() {
    cluster.set("/components/kubernetes-kafka/properties", "{ssl.keystore.password: x}");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("which is not supported on Kubernetes");
  }

  @Test
  void aClusterIsNeeded() {
    cluster.remove("/components/kubeadm/cluster");
    assertThat(problems())
        .contains(
            "components.kubeadm: kubernetes-kafka needs a Kubernetes cluster, but kubeadm only"
                + " prepares machines for one");
  }

  @Test
  void allPodsHaveTheSameSettings() {
    cluster.set("/hosts/node2/kubernetes-kafka", "{heap: 4g}");
    assertThat(problems())
        .containsExactly(
            "hosts.node2.kubernetes-kafka: kubernetes-kafka has other settings on node2 than on"
                + " node1");
  }

  @Test
  void localVolumesMustBeOnTheNodesOfThePods() {
    cluster.set("/hosts/node3/roles", "[kubeadm, kubernetes-kafka]");
    cluster.remove("/components/kafka-console");
    assertThat(problems())
        .containsExactly(
            "components.kubernetes-kafka.storage_class: 3 replicas need a volume of 50Gi each, but"
                + " kafka-local has 2 for them");
  }

  @Test
  void aStorageClassOfOthersIsAWarning() {
    cluster.set("/components/kubernetes-kafka/storage_class", "ceph");
    assertThat(problems())
        .containsExactly(
            "warning at components.kubernetes-kafka.storage_class: kubernetes-storage does not"
                + " define the storage class ceph");
  }

  @Test
  void podsMustBeAbleToWriteToExports() {
    useNfs();
    cluster.set(
        "/components/nfs/exports",
        "[{path: /nfs_share/k8s/kafka/pv1, clients: {10.9.0.0/24: [rw]}}]");
    assertThat(problems())
        .contains(
            "components.kubernetes-storage.nfs: /nfs_share/k8s/kafka/pv1 is not writable for the"
                + " pods, which have uid and gid 1000");
    cluster.set(
        "/components/nfs/exports",
        "[{path: /nfs_share/k8s/kafka/pv1, mode: '0777', clients: {10.9.0.11: [rw]}}]");
    assertThat(problems())
        .contains("components.kubernetes-storage.nfs: w2 cannot write to /nfs_share/k8s/kafka/pv1");
  }

  @Test
  void aControlPlaneNeedsAccessOnlyToTheExportsOfItsOwnPods() {
    useNfs();
    cluster.set("/hosts/cp1/address", "10.9.1.10");
    cluster.set("/hosts/cp1/roles", "[kubeadm, kubernetes-zookeeper]");
    cluster.set("/hosts/w1/roles", "[kubeadm, kubernetes-kafka]");
    assertThat(problems())
        .filteredOn(problem -> problem.contains("cannot write"))
        .singleElement()
        .asString()
        .endsWith("cp1 cannot write to /nfs_share/k8s/zookeeper/pv1");
  }

  @Test
  void aControlPlaneWithWorkloadsNeedsAccessToAllExports() {
    useNfs();
    cluster.set("/hosts/cp1/address", "10.9.1.10");
    assertThat(problems()).noneMatch(problem -> problem.contains("cannot write"));
    cluster.set("/components/kubeadm/workloads", "true");
    assertThat(problems()).anyMatch(problem -> problem.contains("cp1 cannot write to"));
  }

  @Test
  void anExportBelongsToOneStorageClass() {
    useNfs();
    cluster.set(
        "/components/kubernetes-storage/nfs",
        "[{storage_class: kafka-nfs-storage, size: 10Gi},"
            + " {storage_class: zookeeper-nfs-storage, size: 10Gi}]");
    assertThat(problems())
        .contains(
            "components.kubernetes-storage.nfs: /nfs_share/k8s/kafka/pv1 would be a volume of"
                + " kafka-nfs-storage and of zookeeper-nfs-storage");
  }

  @Test
  void aHostWithoutStorageIsReported() {
    cluster.remove("/components/kubernetes-storage/local");
    assertThat(problems())
        .contains("hosts.node1.roles: node1 has the role kubernetes-storage, but no volumes");
  }

  @Test
  void zooKeeperHasItsOwnRules() {
    useNfs();
    cluster.set("/components/kubernetes-zookeeper/election_port", "2888");
    cluster.set("/components/kubernetes-zookeeper/replicas", "2");
    cluster.set("/components/kubernetes-zookeeper/properties", "{dataDir: /x}");
    assertThat(problems())
        .containsExactlyInAnyOrder(
            "components.kubernetes-zookeeper: port 2888 is used twice",
            "warning at components.kubernetes-zookeeper.replicas: 2 ZooKeeper members tolerate no"
                + " more failures than 1",
            "components.kubernetes-zookeeper.properties.dataDir: 'dataDir' cannot be set as a"
                + " property");
  }

  @Test
  void pulsarHasItsOwnRules() {
    cluster = PlanContextBuilder.example("pulsar.yaml");
    cluster.set("/components/kubeadm/version", "1.24.17");
    cluster.set("/components/pulsar/source", "charts/pulsar");
    cluster.set("/hosts/w3/roles", "[kubeadm]");
    assertThat(problems())
        .containsExactlyInAnyOrder(
            "warning at components.pulsar.chart: Pulsar's chart does not support Kubernetes 1.24.17",
            "components.pulsar.source: 'charts/pulsar' is neither a repository nor a path",
            "hosts: Pulsar has two nodes, but its ZooKeeper needs one or three");
  }
}
