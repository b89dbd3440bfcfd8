package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.FirewallPorts;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerId;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.Launch;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses edits of the inventory that no rolling restart can bring to brokers that have run:
 * another id, another place of the cluster's metadata, or addresses that cut all brokers off at
 * once.
 */
public record BrokerEdits(PlanContext planContext, Brokers brokers, Findings findings) {

  /** Checks what the facts show. */
  public void check() {
    for (Broker broker : brokers.reachable()) {
      checkId(broker);
      checkMode(broker);
      checkRoles(broker);
      checkListenerBetweenBrokers(broker);
      Retention.checkChange(on(broker, TopicChecklist.KAFKA_RETENTION), broker);
      FirewallPorts.check(
          findings,
          broker.host(),
          planContext.facts(broker.host()),
          broker.addresses().stream().map(ServiceAddress::port).toList());
      if (!brokers.stage().hasZooKeeperBrokers()) {
        broker.logDirectories().checkMetadataDirectory(on(broker, KafkaChecklist.LOG_DIRS));
      } else if (broker.process().isListening() && hasOtherChroot(broker)) {
        refuseChroot(broker);
      } else {
        checkEnsemble(broker);
      }
    }
    if (brokers.metadataStore().needsBroker()) {
      checkAddresses();
    }
  }

  /** The ids on the disks do not show this if the log directories have changed, too. */
  private void checkId(Broker broker) {
    String started = broker.process().id();
    if (started != null
        && !started.equals(String.valueOf(broker.id()))
        && broker.process().isListening()) {
      on(broker, KafkaChecklist.KAFKA_ID)
          .error(
              "the broker runs with id " + started + ", the inventory has " + broker.id(),
              "its partitions belong to broker " + started + ", and would be left without it",
              "Restore hosts."
                  + broker.name()
                  + ".kafka.id. For another id, run groundwork remove --host "
                  + broker.name()
                  + " --delete-data, then install it again.");
    }
  }

  /** With other log directories, the broker would leave its cluster for a new, empty one. */
  private void checkMode(Broker broker) {
    boolean hasZooKeeper = broker.process().chroot() != null;
    if (hasZooKeeper != brokers.stage().hasZooKeeperBrokers()
        && !broker.logDirectories().dropped().isEmpty()) {
      on(broker, KafkaChecklist.KAFKA_METADATA)
          .error(
              "the broker was started "
                  + (hasZooKeeper ? "with" : "without")
                  + " ZooKeeper, the inventory has Kafka "
                  + broker.settings().version(),
              "it would join a new, empty cluster, and leave the messages in "
                  + String.join(", ", broker.logDirectories().dropped()),
              "Restore the former version and roles. To replace the cluster by a new one, first run groundwork reset --delete-data with the former inventory.");
    }
  }

  /** One id serves both roles, so the process can neither get nor lose its vote. */
  private void checkRoles(Broker broker) {
    boolean was = broker.process().isCombined();
    if (broker.process().stage() != null && was != broker.settings().combined()) {
      on(broker, KafkaChecklist.KAFKA_CONTROLLER_MEMBERS)
          .error(
              "the broker was started "
                  + (was ? "with" : "without")
                  + " a controller in its process",
              "Groundwork cannot split or join the two roles: the cluster's voters would change",
              "Set kafka.combined: " + was + " for " + broker.name() + ".");
    }
  }

  /** While they restart, old and new brokers must find each other's listener, with its protocol. */
  private void checkListenerBetweenBrokers(Broker broker) {
    KeptListeners started = new KeptListeners(broker.process().properties().values());
    if (!broker.settings().adopted()
        || !broker.process().isListening()
        || started.bound().isEmpty()) {
      return;
    }
    KeptListeners kept = KeptListeners.of(broker.host()).orElse(null);
    if (kept == null && started.advertised(KafkaListeners.CERTIFICATE).isPresent()) {
      return; // The stages of the encryption keep a common listener.
    }
    KeptListeners wanted =
        kept == null ? KeptListeners.of(Map.of(), broker.settings().version()) : kept;
    for (String name : List.of(started.betweenBrokers(), wanted.betweenBrokers())) {
      if (started.advertised(name).isEmpty()
          || wanted.advertised(name).isEmpty()
          || !Objects.equals(started.protocol(name), wanted.protocol(name))) {
        on(broker, KafkaChecklist.LISTENERS)
            .error(
                "the listener "
                    + name
                    + " is used between brokers, and the inventory adds, removes or changes it",
                "restarted brokers could not talk to the others",
                "Take three steps, with an install for each: add the new listener, set inter.broker.listener.name to it, remove the former one.");
        return;
      }
    }
  }

  private boolean hasOtherChroot(Broker broker) {
    String started = broker.process().chroot();
    return started != null && !started.equals(broker.settings().zookeeperPath());
  }

  /** A stopped broker may get another chroot if ZooKeeper has the cluster of its data there. */
  public void checkStoppedChroot(NodeQueries nodeQueries) {
    List<Broker> moved = brokers.reachable().stream().filter(this::hasOtherChroot).toList();
    if (!(brokers.metadataStore() instanceof MetadataStore.InZooKeeper zookeeper)
        || moved.isEmpty()) {
      return;
    }
    String stored = storedClusterId(zookeeper, nodeQueries);
    for (Broker broker : moved) {
      List<String> ids =
          broker.settings().logDirs().stream()
              .flatMap(each -> Stream.ofNullable(MetaProperties.of(broker.process().facts(), each)))
              .map(MetaProperties::clusterId)
              .toList();
      boolean isAtHome =
          ids.isEmpty()
              ? broker.logDirectories().dropped().isEmpty()
              : ids.stream().allMatch(id -> stored.contains('"' + id + '"'));
      if (!isAtHome) {
        refuseChroot(broker);
      }
    }
  }

  /** Returns the znode with the id of the cluster; empty if there is none or it cannot be read. */
  private String storedClusterId(MetadataStore.InZooKeeper zookeeper, NodeQueries nodeQueries) {
    String znode = "/cluster/id";
    try {
      return brokers.isServing(planContext)
          ? zookeeper
              .read(brokers.queryHost(), List.of(znode), 0, nodeQueries)
              .getOrDefault(znode, "")
          : "";
    } catch (UnreadableException e) {
      return "";
    }
  }

  private void refuseChroot(Broker broker) {
    on(broker, KafkaChecklist.KAFKA_CHROOT)
        .error(
            "the broker was started with the chroot "
                + shown(Objects.requireNonNull(broker.process().chroot()))
                + ", the inventory has "
                + shown(broker.settings().zookeeperPath()),
            "the cluster's topics are stored below the former path, and the broker would not start with its data",
            "Restore kafka.chroot. To move the cluster: groundwork stop --only kafka, copy its znodes to the new path, then groundwork install while ZooKeeper runs.");
  }

  private static String shown(String chroot) {
    return chroot.isEmpty() ? "/" : chroot;
  }

  /** A broker must find the same ensemble, and a running one must keep one of its addresses. */
  private void checkEnsemble(Broker broker) {
    List<ServiceAddress> started = broker.process().zookeeperMembers();
    List<Host> members = planContext.inventory().with(ZooKeeper.NAME);
    if (started.isEmpty()) {
      return;
    }
    String former = started.stream().map(String::valueOf).collect(Collectors.joining(","));
    boolean isOther =
        members.stream()
            .noneMatch(m -> started.stream().anyMatch(at -> at.host().equals(m.address())));
    if (isOther
        && ZooKeeper.isNew(planContext)
        && BrokerId.hasRun(broker.host(), broker.process().facts())) {
      on(broker, KafkaChecklist.KAFKA_ENSEMBLE)
          .error(
              "the broker's cluster is in the ZooKeeper at "
                  + former
                  + ", but the inventory has other members, without data",
              "a new ensemble does not know the cluster's topics",
              "Put the former members back. Then add the new ones, and remove the former ones one at a time: docs/guides/zookeeper.md.");
    } else if (broker.process().isListening()
        && members.stream().noneMatch(m -> servesAtAny(m, started))) {
      on(broker, KafkaChecklist.KAFKA_ENSEMBLE)
          .error(
              "the broker runs with ZooKeeper at " + former + ", and no member keeps its port",
              "all brokers would lose ZooKeeper before the first of them restarts",
              "Change the port of one member at a time, under hosts, with an install for each. Or run groundwork stop, then groundwork install.");
    }
  }

  private static boolean servesAtAny(Host member, List<ServiceAddress> addresses) {
    return addresses.stream()
        .map(ServiceAddress::port)
        .anyMatch(port ->
            port == ZooKeeper.settings(member).clientPort()
                || (member.has(SecuritySettings.NAME)
                    && port == KafkaListeners.settings(member).zookeeperPort()));
  }

  /**
   * Without ZooKeeper, a rolling restart needs a broker that still answers. After a boot with a new
   * address, a broker runs but never listens.
   */
  private void checkAddresses() {
    List<Broker> running =
        brokers.reachable().stream().filter(each -> each.process().isListening()).toList();
    if (running.isEmpty()) {
      running = brokers.reachable().stream().filter(BrokerEdits::isRunning).toList();
    }
    if (!running.isEmpty() && running.stream().allMatch(Broker::hasLostAddress)) {
      on(running.get(0), KafkaChecklist.KAFKA_ADDRESS)
          .error(
              "all running brokers were started with addresses that their machines no longer have",
              "none of them serves, and none can say whether a restart is safe",
              "Run systemctl stop kafka on "
                  + running.stream().map(Broker::name).collect(Collectors.joining(", "))
                  + ", then groundwork install.");
    }
  }

  private static boolean isRunning(Broker broker) {
    Launch launch = broker.process().launch();
    return launch != null && launch.isRunning();
  }

  private HostCheck on(Broker broker, Check name) {
    return new HostCheck(findings, broker.name(), name);
  }
}
