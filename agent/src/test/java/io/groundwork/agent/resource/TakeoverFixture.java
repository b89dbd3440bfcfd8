package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.engine.DriftDetector;
import io.groundwork.agent.engine.Outcome;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.node.FileOwners;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.takeover.TakeoverRecord;
import io.groundwork.agent.takeover.TakeoverTarget;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** A simulated broker of another installation on a real file system, and the steps of its turn. */
public abstract class TakeoverFixture {
  public static final String UNIT = "kafka.service";
  public static final String UNITS = "/etc/systemd/system/";
  static final String PROPERTIES = "/etc/kafka/server.properties";
  static final String OURS = "# Written by Groundwork\n";
  static final int KAFKA = 990;
  public static final HandBack HAND_BACK = new HandBack(UNIT);

  @TempDir(factory = MemoryDirectory.class)
  Path root;

  private int machines;
  public TempMachine machine;
  public FakeFormerBroker former;
  public String wanted;

  /** How the broker was installed. */
  public enum Layout {
    /** With Groundwork's names, as links into its own tree, and a user of its own. */
    SAME_NAMES,
    /** With a unit of another name. */
    OTHER_UNIT,
    /** By root, from rc.local and cron, with its data in /tmp, which is another file system. */
    SCRIPTS,
    /** As a program of Supervisor, in a closed directory, and with other files among its data. */
    SUPERVISOR,
    /** The same, in a group with another program. */
    SUPERVISOR_GROUP
  }

  public void install(Layout layout) throws IOException {
    machine = new TempMachine(Files.createDirectory(root.resolve("machine" + machines++)));
    former = machine.former;
    machine.put(
        "/etc/passwd",
        "root:x:0:0::/:/bin/sh\nkafka:x:990:990::/:/bin/sh\nformer:x:1005:1005::/:/bin/sh\n");
    machine.put("/etc/group", "root:x:0:\nkafka:x:990:\n");
    for (String directory :
        List.of("/var/lib/groundwork", "/var/log", UNITS + "multi-user.target.wants")) {
      Files.createDirectories(machine.at(directory));
    }
    wanted = "/var/lib/kafka";
    if (layout == Layout.SCRIPTS) {
      machine.put(
          "/etc/rc.local",
          "#!/bin/sh\nif true; then\n  /opt/former/start \\\n    -daemon\nfi\nother\n");
      machine.put("/etc/cron.d/kafka", "# für Kafka\n* * * * * root /opt/former/start\n");
      former.starters.add(
          new FormerStarter.Line(FormerStarter.Line.Table.RC_LOCAL, "/etc/rc.local", 3, ""));
      former.starters.add(
          new FormerStarter.Line(FormerStarter.Line.Table.CRON, "/etc/cron.d/kafka", 2, ""));
      former.install();
      return;
    }
    former.data = "/opt/former/data";
    former.uid = 1005;
    wanted = former.data;
    if (layout == Layout.SUPERVISOR || layout == Layout.SUPERVISOR_GROUP) {
      former.supervisor = new FakeSupervisor(machine, layout == Layout.SUPERVISOR);
      former.install();
      machine.run(Duration.ofSeconds(9), List.of("chown", "-R", "1005:1005", "--", "/opt/former"));
      machine.put("/opt/former/admin.properties", "password=3\n");
      machine.put("/opt/former/data/backup.tgz", "");
      machine.node().chmod("/opt/former", 0750);
      return;
    }
    former.unit = layout == Layout.SAME_NAMES ? UNIT : "confluent-kafka.service";
    machine.put(UNITS + former.unit, "[Service]\nRestart=always\nExecStop=/opt/former/stop\n");
    machine.put(UNITS + former.unit + ".d/override.conf", "[Service]\nUser=former\n");
    machine.node().link(UNITS + "multi-user.target.wants/" + former.unit, "../" + former.unit);
    former.install();
    machine.run(Duration.ofSeconds(9), List.of("chown", "-R", "1005:1005", "--", former.data));
    if (layout == Layout.SAME_NAMES) {
      machine.node().link("/etc/kafka", "../opt/former");
    } else {
      machine.put("/var/log/kafka/server.log", "former lines\n");
      machine.node().makeDirectory("/etc/kafka", 1005, 1005, 0750);
      machine.node().link(PROPERTIES, "../../opt/former/server.properties");
      machine.put("/etc/kafka/log4j.properties", "password=1\n");
      machine.put("/etc/kafka/jaas.conf", "password=2\n");
    }
  }

  private Takeover takeover() {
    return new Takeover(
        new TakeoverTarget(UNIT, TakeoverTarget.Role.BROKER, List.of(wanted)),
        "kafka",
        List.of("/etc/kafka", "/var/log/kafka"),
        List.of(PROPERTIES, "/etc/kafka/log4j.properties", UNITS + UNIT),
        "/var/log/kafka/server.log");
  }

  /** Returns the resources of the member's turn. */
  public List<Resource> turn() {
    return List.of(
        takeover(),
        new Directory("/etc/kafka", "root", "root", "0755", false),
        new Directory(wanted, "kafka", "kafka", "0750", true),
        new File(PROPERTIES, OURS, "root", "kafka", "0640", false),
        new File("/etc/kafka/log4j.properties", OURS, "root", "kafka", "0640", false),
        new Unit(UNIT, OURS),
        new Service(UNIT, List.of(), "/var/lib/groundwork/started/" + UNIT, ""),
        new Takeover.Confirmed(UNIT));
  }

  public void apply(List<Resource> resources) throws IOException {
    assertThat(applyUntilKilled(resources, Integer.MAX_VALUE)).isTrue();
  }

  /** The end of the agent's process. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** Applies resources, and returns whether that took no more than this many changes. */
  public boolean applyUntilKilled(List<Resource> resources, int changes) throws IOException {
    Set<String> writing =
        Set.of("write", "makeDirectory", "chown", "chmod", "link", "delete", "rename", "run");
    int[] left = {changes};
    Node real = machine.node();
    Node node =
        (Node)
            Proxy.newProxyInstance(
                Node.class.getClassLoader(),
                new Class<?>[] {Node.class},
                (proxy, method, arguments) -> {
                  if (method.isDefault()) {
                    return InvocationHandler.invokeDefault(proxy, method, arguments);
                  }
                  if (writing.contains(method.getName()) && left[0]-- <= 0) {
                    throw new Killed();
                  }
                  if (method.getName().equals("rename")
                      && arguments[0].toString().startsWith("/tmp/")
                          != arguments[1].toString().startsWith("/tmp/")) {
                    return false;
                  }
                  try {
                    return method.invoke(real, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
    try {
      for (Resource resource : resources) {
        Drift drift = resource.observe(node);
        if (!drift.isEmpty()) {
          resource.apply(node, drift);
          assertThat(resource.observe(node)).as(resource.id()).isEqualTo(Drift.NONE);
        }
      }
      return true;
    } catch (Killed e) {
      return false;
    }
  }

  /** Returns what lasts through a reboot, without Groundwork's records. */
  public Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(machine.root)) {
      for (Path path : paths.toList()) {
        String name = "/" + machine.root.relativize(path);
        if (!name.matches("/(proc|run|var/lib/groundwork)/.*|/etc/kafka(\\.kept-by-reset)?")
            || Files.isSymbolicLink(path)) {
          String content =
              Files.isSymbolicLink(path)
                  ? "-> " + Files.readSymbolicLink(path)
                  : Files.isRegularFile(path) ? Files.readString(path) : "";
          PathStatus status = FileOwners.stat(path);
          files.put(
              name, List.of(status.kind(), status.mode(), status.uid(), status.gid()) + content);
        }
      }
    }
    return files;
  }

  public void assertTakenOver() throws IOException {
    assertThat(former.pid).as("the former process").isZero();
    assertThat(former.stopScripts).as("runs of the stop script").isZero();
    assertThat(machine.at(wanted + "/orders-0/0.log")).hasContent("messages");
    assertThat(machine.node().stat(wanted + "/orders-0/0.log").uid()).isEqualTo(KAFKA);
    assertThat(machine.at(FakeFormerBroker.CONFIGURATION)).hasContent("log.dirs=" + former.data);
    assertThat(machine.at("/run/systemd/system/" + UNIT + ".d")).doesNotExist();
    assertThat(machine.at(UNITS + UNIT + ".d")).doesNotExist();
  }

  public void assertHandedBack(Map<String, String> original) throws IOException {
    assertThat(files()).isEqualTo(original);
    assertThat(former.pid).as("the former process").isNotZero();
    assertThat(former.stopScripts).as("runs of the stop script").isZero();
    assertThat(machine.at(TakeoverRecord.path(UNIT))).doesNotExist();
  }

  public List<String> plan() {
    DriftDetector detector = new DriftDetector(machine.view());
    PlannedFiles planned = new PlannedFiles();
    List<String> lines = new ArrayList<>();
    for (Resource resource : turn()) {
      Outcome outcome = detector.observe(resource, planned);
      if (outcome.error() != null) {
        return List.of(outcome.error());
      }
      if (resource instanceof Takeover || resource instanceof Service) {
        outcome
            .drift()
            .differences()
            .forEach(each -> lines.add(each.what() + ": " + each.seen() + " -> " + each.wanted()));
      }
    }
    return lines;
  }
}
