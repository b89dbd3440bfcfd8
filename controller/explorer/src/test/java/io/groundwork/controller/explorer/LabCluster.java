package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.RunningCommand;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The explored cluster on real hosts, with what its clients know during one sequence. */
final class LabCluster implements ExploredCluster {
  /** The first three have the world, and steps add the fourth. node5 is the source of a standby. */
  static final List<String> HOSTS = List.of("node1", "node2", "node3", "node4");

  /** A new leader may show the last messages late, and a mirror needs time to copy. */
  private static final Duration CATCH_UP = Duration.ofSeconds(90);

  private static final String STATE =
      """
      shopt -s nullglob
      for unit in kafka kafka-controller kafka-connect zookeeper; do
        [ -e /etc/systemd/system/$unit.service ] || continue
        echo "unit $unit = $(systemctl is-enabled $unit)"
        ! systemctl -q is-active $unit || echo "process $unit = $(systemctl show -p InvocationID --value $unit)"
      done
      paths=(/etc/hosts /etc/{kafka,zookeeper}* /etc/systemd/system/{kafka,zookeeper}* /etc/{profile.d,security/limits.d}/*groundwork*)
      find "${paths[@]}" -type f -printf 'file %p = %m %u %g\\n'
      find "${paths[@]}" -type f ! -name '*.pem' -exec grep -IH . {} + | sed -E 's/^([^:]*):/line \\1 = /'
      find "${paths[@]}" -type f -name '*.pem' -exec sha256sum {} + | sed -E 's/(.*)  (.*)/key \\2 = \\1/'
      for record in /var/lib/groundwork/{cluster,hosts,inventories,credentials,data,retired-keys}; do
        [ ! -f $record ] || echo "record $record = $(sha256sum <$record)"
      done
      find /opt -maxdepth 2 -name current -printf 'link %p = %l\\n'
      """;

  private final Lab lab;
  private final World world;
  private final Workstation workstation;
  private final Connections connections;
  private final Connections source;
  private final Ledger ledger = new Ledger();
  private final Ledger sourceLedger = new Ledger();

  /** A shorter retention deletes at some later time, so these topics are never checked again. */
  private final Set<String> shortened = new HashSet<>();

  private AccessCheck access;

  LabCluster(Lab lab, World world) {
    this.lab = lab;
    this.world = world;
    workstation = new Workstation(lab);
    connections = connectionsTo(HOSTS);
    source = connectionsTo(List.of("node5"));
    access = new AccessCheck(lab, workstation, connections);
  }

  private Connections connectionsTo(List<String> hosts) {
    return new Connections(
        hosts.stream().map(host -> lab.inventory().get("/hosts/" + host + "/address")).toList(),
        workstation.folder());
  }

  @Override
  public RunResult run(InventoryVersion inventory, String arguments) throws IOException {
    return noteLosses(inventory, workstation.run(inventory, arguments));
  }

  @Override
  public RunResult runUnderLoad(InventoryVersion inventory, Step step)
      throws IOException, InterruptedException {
    List<String> sourceTopics = new ArrayList<>(sourceTopics());
    if (step.runs("failover")) {
      // The operator stops the clients of the topics that the file lists. A source that is gone has
      // none.
      sourceTopics.removeIf(topic ->
          step.runs("failover east --gone")
              || inventory.mirroredTopics().contains(topic)
              || inventory.has("kafka-connect/mirrors/east/names"));
    }
    if (step.runs("failover east --gone")) {
      // A mirror knows no group from its source's last seconds. The check afterwards judges the
      // rest.
      awaitNone(() -> skippingReaders(inventory.mirroredTopics()))
          .forEach(reader -> System.out.println("    before the fail-over, " + reader));
    }
    RunResult result;
    try (Traffic own = traffic(connections, inventory, ledger, List.of("orders"));
        Traffic mirrored = traffic(source, World.source(), sourceLedger, sourceTopics)) {
      result = runWithFault(inventory, step);
    }
    return noteLosses(inventory, result);
  }

  private static @Nullable Traffic traffic(
      Connections to, InventoryVersion inventory, Ledger ledger, List<String> topics) {
    return topics.isEmpty() || !to.anyBrokerListens()
        ? null
        : new Traffic(to.following(inventory), ledger, topics);
  }

  private RunResult runWithFault(InventoryVersion inventory, Step step)
      throws IOException, InterruptedException {
    Fault fault = step.fault();
    if (fault == null) {
      return workstation.run(inventory, step.run());
    }
    try (LabFaults faults = new LabFaults(lab, connections)) {
      if (fault.event() == 0) {
        faults.cause(fault);
        HealthCheck.run(this, inventory);
      }
      RunningCommand command = workstation.start(inventory, step.run());
      if (fault.event() > 0) {
        if (!Workstation.reaches(command, fault.event())) {
          return workstation.await(command, step.run(), false);
        } else if (fault.type() == Fault.Type.KILL) {
          command.kill();
        } else {
          faults.cause(fault);
        }
      }
      RunResult result = workstation.await(command, step.run(), true);
      faults.repair(step, result);
      return result;
    }
  }

  /** Forgets what a command or its inventory has given up by name. */
  private RunResult noteLosses(InventoryVersion inventory, RunResult result) {
    access.use(inventory);
    inventory.names("kafka/topics").stream()
        .filter(topic -> inventory.has("kafka/topics/" + topic + "/accept"))
        .forEach(shortened::add);
    ledger.giveUp(shortened::contains);
    if (result.faulted() || !result.isRefusal()) {
      ledger.giveUp(topic -> result.arguments().equals("remove --topic " + topic));
      if (result.arguments().startsWith("reset --delete-data")) {
        ledger.giveUp(topic -> true);
        access = new AccessCheck(lab, workstation, connections);
      }
    }
    return result;
  }

  @Override
  public ClusterState hostState() {
    return new ClusterState(
        HOSTS.stream()
            .flatMap(host -> lab.asRoot(host, STATE).lines().map(line -> host + " " + line))
            .collect(Collectors.toSet()));
  }

  @Override
  public ClusterState kafkaState() {
    try (KafkaView kafka = new KafkaView(connections.preferringTls())) {
      return kafka.state();
    }
  }

  @Override
  public void checkData() {
    requireSoonNone("acknowledged, and lost", () -> ledger.lostIn(read(connections, ledger)));
    System.out.println("    " + ledger + " are there");
  }

  @Override
  public void useEveryPartition() {
    try (KafkaView kafka = new KafkaView(connections.preferringTls())) {
      kafka.useEveryPartition();
    }
    System.out.println("    a new client can use every partition");
  }

  @Override
  public void checkClients(InventoryVersion inventory, RunResult install) throws IOException {
    Traffic.fill(connections.preferringTls(), ledger, "orders", Duration.ZERO);
    // Only a retention of a week is sure to keep these messages.
    if (inventory.has("kafka/topics/archive/retention=7d")
        && !ledger.topics().contains("archive")) {
      Traffic.fill(connections.preferringTls(), ledger, "archive", Duration.ofDays(2));
    }
    for (String topic : sourceTopics()) {
      Traffic.fill(source.preferringTls(), sourceLedger, topic, Duration.ZERO);
    }
    if (inventory.hasTls()) {
      access.check(inventory, install);
    }
    if (world.isStandby()) {
      requireCopies(inventory.mirroredTopics());
    }
  }

  @Override
  public void checkFailover(List<String> topics) {
    checkData();
    requireCopies(topics);
    Violation.requireNone(
        Check.DATA, "consumers cannot continue in the standby", skippingReaders(topics));
  }

  private List<String> skippingReaders(List<String> topics) {
    // A source that was lost may still be starting.
    lab.awaitPort(new Placeholders(lab).fill("<node5>:9092"));
    return Ledger.skippingReaders(
        read(source, sourceLedger), read(connections, sourceLedger), topics);
  }

  private void requireCopies(List<String> topics) {
    requireSoonNone(
        "not in the standby",
        () -> sourceLedger.missingMessages(read(connections, sourceLedger), topics));
    System.out.println("    the standby has the messages of " + topics);
  }

  @Override
  public void erase() throws IOException {
    new LabWorlds(lab).erase(world);
  }

  private List<String> sourceTopics() {
    return world.isStandby() ? World.source().names("kafka/topics") : List.of();
  }

  private static Ledger.Content read(Connections from, Ledger wanted) {
    try (KafkaView kafka = new KafkaView(from.preferringTls())) {
      return kafka.read(wanted.topics(), wanted.groups());
    }
  }

  private static void requireSoonNone(String what, Supplier<List<String>> search) {
    Violation.requireNone(Check.DATA, what, awaitNone(search));
  }

  /** Returns what the search still finds when the time to catch up is over. */
  private static List<String> awaitNone(Supplier<List<String>> search) {
    Instant deadline = Instant.now().plus(CATCH_UP);
    List<String> found = search.get();
    while (!found.isEmpty() && Instant.now().isBefore(deadline)) {
      LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
      found = search.get();
    }
    return found;
  }
}
