package io.groundwork.controller.lab;

import io.groundwork.controller.fixture.HostsYaml;
import java.util.List;
import java.util.Locale;

/**
 * State of the shared lab's hosts when a test begins. Each state is created for the first test that
 * needs it, and then restored from a snapshot.
 */
public enum LabState {
  /** Freshly installed operating systems. */
  BARE,

  /**
   * ZooKeeper and Kafka on all hosts, as in the lab's own inventory, and the topic {@link #TOPIC}
   * with some messages.
   */
  INSTALLED,

  /** As {@link #INSTALLED}, but with the version {@link KafkaTarballs#OLD}. */
  KAFKA_3_5,

  /**
   * Kafka 4 with a broker and a controller on each host, as in the lab's own inventory, and the
   * topic {@link #TOPIC} with some messages.
   */
  KAFKA_4,

  /**
   * Kafka 4 with the default encryption, as in {@link Lab#defaultInventory}. Its {@link #TOPIC} is
   * empty. The states above are open.
   */
  KAFKA_4_DEFAULT,

  /** As {@link #KAFKA_4_DEFAULT}, with a worker of Kafka Connect on node1, and no connector. */
  CONNECT,

  /**
   * Kubernetes without workloads, with the control plane on node1 and the worker node2. These hosts
   * have another root image, so they are in a second shared lab.
   */
  KUBERNETES;

  /** Topic with three partitions and three replicas of each. */
  public static final String TOPIC = "kept";

  /** After a boot, the cluster still reports its former health. New pods prove that it works. */
  private static final String REPLACE_DNS_PODS =
      """
      dns() { kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system "$1" pods -l k8s-app=kube-dns --timeout=2m "${@:2}"; }
      retry() { until "$@"; do [ $SECONDS -lt 240 ]; sleep 1; done; }
      retry dns delete
      retry dns wait --for=condition=Ready
      """;

  /** Returns the name of the state's snapshot. */
  String snapshot() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the inventory with which this state is installed. */
  public HostsYaml inventory(Lab lab) {
    return switch (this) {
      case BARE, INSTALLED -> lab.inventory();
      case KAFKA_3_5 -> KafkaTarballs.withVersion(lab.inventory(), KafkaTarballs.OLD);
      case KAFKA_4 -> lab.kafka4Inventory();
      case KAFKA_4_DEFAULT -> lab.defaultInventory();
      case CONNECT ->
          ConnectWorkers.add(lab.defaultInventory(), ConnectWorkers.VERSION, List.of("node1"));
      case KUBERNETES ->
          lab.kafka4Inventory()
              .remove("/components/kubernetes-kafka")
              .remove("/components/kubernetes-storage")
              .set("/hosts/node1/roles", "[kubeadm]")
              .set("/hosts/node2/roles", "[kubeadm]");
    };
  }

  /** Waits for the services after a boot, because verify allows only the time of an election. */
  void awaitServices(Lab lab) {
    switch (this) {
      case BARE -> {}
      case INSTALLED, KAFKA_3_5, KAFKA_4 -> lab.brokers().forEach(lab::awaitPort);
      case KAFKA_4_DEFAULT ->
          lab.brokers().forEach(each -> lab.awaitPort(each.replace(":9092", ":9094")));
      case CONNECT -> {
        KAFKA_4_DEFAULT.awaitServices(lab);
        lab.awaitPort(lab.brokers().getFirst().replace(":9092", ":8083"));
      }
      case KUBERNETES -> lab.asRoot("node1", REPLACE_DNS_PODS);
    }
  }
}
