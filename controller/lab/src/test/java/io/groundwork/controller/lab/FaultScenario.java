package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import tools.jackson.databind.JsonNode;

/**
 * Runs a change that restarts two brokers or two controllers of Kafka 4 under load, and injects one
 * fault during it. The fault hits the first of them, the victim. The other one restarts last, and
 * must not be changed before the victim serves again.
 */
public final class FaultScenario implements AutoCloseable {
  private static final List<String> NODES = Lab.NODES;
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final Duration MAX_LOAD = Duration.ofMinutes(12);
  private static final Map<String, String> VERSIONS = new TreeMap<>();
  private static final Map<String, Integer> THREADS =
      new TreeMap<>(Map.of("node1", 4, "node2", 4, "node3", 4));
  private static final Map<String, Integer> CONTROLLER_HEAPS = new TreeMap<>();
  private static int count;

  /** What the change does on the victim. */
  public enum Change {
    RESTARTS_BROKERS("kafka"),
    RESTARTS_CONTROLLERS("kafka-controller"),
    /** Unpacks another version of Kafka before it restarts the brokers. */
    UNPACKS("kafka");

    private final String unit;

    Change(String unit) {
      this.unit = unit;
    }
  }

  private final Lab lab;
  private final String name;
  private final Change change;
  private final HostsYaml wanted;
  private final KafkaLoad load;
  private final String brokers;
  private final Map<String, String> processes = new TreeMap<>();
  private final List<RunningCommand> runs = new ArrayList<>();
  private boolean converged;
  public final String victim;
  final String last;

  public FaultScenario(Lab lab, String name, Change change) throws Exception {
    this.lab = lab;
    this.name = name + "-" + count++;
    brokers = String.join(",", lab.brokers());
    this.change = change;
    // Brokers restart in the order of their ids; the active controller restarts last.
    last = change == Change.RESTARTS_CONTROLLERS ? KafkaTools.of(lab).activeController() : "node3";
    victim = NODES.stream().filter(n -> !n.equals(last)).findFirst().orElseThrow();
    wanted = wanted(lab.kafka4Inventory());
    load = KafkaLoad.start(lab.brokers(), new LoadSettings(this.name, 3, 100, 100, MAX_LOAD));
    NODES.forEach(node -> processes.put(node, process(node)));
  }

  /**
   * Resets the expected settings. Must be called after the hosts were restored, which undoes the
   * changes of earlier trials.
   */
  public static void forgetChanges() {
    VERSIONS.clear();
    CONTROLLER_HEAPS.clear();
    THREADS.replaceAll((node, threads) -> 4);
  }

  /** Starts the install that makes the change. */
  public RunningCommand startInstall() {
    RunningCommand run =
        Groundwork.start("install", "-i", wanted.write().toString(), "--output", "json");
    runs.add(run);
    return run;
  }

  /** Waits for the end of a run with a fault, and checks its exit code and report. */
  public CommandOutput awaitFailure(RunningCommand run, int exit) {
    CommandOutput output = run.await(LIMIT).expectExit(exit);
    assertThat(output.hosts("whole")).doesNotContain(victim, last);
    List<JsonNode> errors = new ArrayList<>(output.events("failed"));
    errors.forEach(e ->
        assertThat(List.of("what", "why", "do")).allMatch(f -> !e.path(f).asString("").isEmpty()));
    assertThat(process(last)).as("the last member must not restart").isEqualTo(processes.get(last));
    return output;
  }

  /**
   * Waits until no agent is running on the hosts, and checks that nothing remains except these
   * temporary files on the victim.
   */
  public void assertNoPartialFiles(String... leftOnVictim) {
    for (String node : NODES) {
      LeftoverFiles.assertOnly(
          lab, node, node.equals(victim) ? String.join("\n", leftOnVictim) : "");
    }
  }

  /**
   * Checks that the next run completes the change, that another one changes nothing, and that no
   * message is lost.
   */
  public void assertConverges() throws Exception {
    CommandOutput again = startInstall().await(LIMIT).expectExit(0);
    assertThat(again.hosts("whole")).containsExactlyElementsOf(NODES);
    assertThat(startInstall().await(LIMIT).expectExit(0).count("changed")).isZero();
    assertNoPartialFiles();
    assertThat(lab.asRoot(victim, "cat /etc/kafka/server.properties"))
        .contains("num.io.threads=" + THREADS.get(victim));
    converged = true;
    lab.end(load, "fault " + name + " on " + victim);
  }

  /** Returns how many of the load's partitions have the victim in sync. */
  public long inSyncWithVictim() throws Exception {
    int id = NODES.indexOf(victim);
    try (Admin admin = admin()) {
      return admin
          .describeTopics(List.of(name))
          .allTopicNames()
          .get()
          .get(name)
          .partitions()
          .stream()
          .filter(p -> p.isr().stream().anyMatch(n -> n.id() == id))
          .count();
    }
  }

  /** Returns the ids of the registered brokers. */
  public List<Integer> registered() throws Exception {
    try (Admin admin = admin()) {
      return admin.describeCluster().nodes().get().stream().map(n -> n.id()).sorted().toList();
    }
  }

  /** Returns the version to be installed on the victim. */
  public String version() {
    return VERSIONS.getOrDefault(victim, wanted.get("/components/kafka/version"));
  }

  /** Returns the main process of the unit that the change restarts, and its start time. */
  String process(String node) {
    return UnitHistory.processes(lab, change.unit, List.of(node)).get(0);
  }

  /**
   * Ends the load. After a failed trial it also kills all runs, so that they cannot affect the next
   * one.
   */
  @Override
  public void close() {
    load.close();
    if (!converged) {
      runs.forEach(FaultScenario::killAndPrint);
      forgetChanges();
    }
  }

  private static void killAndPrint(RunningCommand run) {
    run.kill();
    System.out.println(run.outputSoFar());
  }

  /** Returns a bash script that waits for a condition, for at most 90 s. */
  public static String waitUntil(String condition) {
    return "until "
        + condition
        + "; do [ $SECONDS -lt 90 ] || { echo waited in vain; exit 9; }; sleep 0.01; done\n";
  }

  /** Pattern for pgrep that matches the agent's command line. */
  public static final String AGENT = "'^bin/java @agent.args'";

  /** Resumes the processes that were paused for the fault. */
  public static final String RESUME =
      "pkill -CONT -f "
          + AGENT
          + " || true; pkill -CONT -x sudo || true; pkill -CONT -u kafka || true\n";

  private Admin admin() {
    return Admin.create(
        Map.of(
            "bootstrap.servers",
            brokers,
            "auto.include.jmx.reporter",
            false,
            "enable.metrics.push",
            false));
  }

  private HostsYaml wanted(HostsYaml base) {
    for (String node : List.of(victim, last)) {
      if (change == Change.RESTARTS_CONTROLLERS) {
        CONTROLLER_HEAPS.put(node, CONTROLLER_HEAPS.getOrDefault(node, 256) + 1);
      } else {
        THREADS.merge(node, 1, Integer::sum);
      }
    }
    if (change == Change.UNPACKS) {
      String own = base.get("/components/kafka/version");
      String other =
          own.equals(VERSIONS.getOrDefault(victim, own)) ? own.replaceAll("[0-9]+$", "99") : own;
      VERSIONS.put(victim, other);
      lab.asRoot(
          victim,
          "rm -rf /opt/kafka/" + other + " /var/lib/groundwork/archives/opt-kafka-" + other);
    }
    return settings(base);
  }

  private static HostsYaml settings(HostsYaml inventory) {
    String own = inventory.get("/components/kafka/version");
    Path archive = Path.of(inventory.get("/components/kafka/archive"));
    inventory.remove("/components/kafka/sha512");
    CONTROLLER_HEAPS.forEach(
        (node, heap) -> inventory.set("/hosts/" + node + "/kafka-controller/heap", heap + "m"));
    for (String node : NODES) {
      int threads = THREADS.get(node);
      inventory.set("/hosts/" + node + "/kafka/properties/num.io.threads", "'" + threads + "'");
      String version = VERSIONS.getOrDefault(node, own);
      if (!version.equals(own)) {
        inventory
            .set("/hosts/" + node + "/kafka/version", "'" + version + "'")
            .set(
                "/hosts/" + node + "/kafka/archive",
                KafkaTarballs.repackAs(archive, own, version).toString());
      }
    }
    return inventory;
  }
}
