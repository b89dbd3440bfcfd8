package io.groundwork.agent.resource;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.former.Invocation;
import io.groundwork.agent.query.FormerProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Simulates the broker of another installation, and what systemd does when it ends. */
public final class FakeFormerBroker {
  public static final String DATA = "/tmp/kafka-logs";
  static final String CONFIGURATION = "/opt/former/server.properties";

  /** The unit that runs it; null if none does. */
  public String unit;

  public String unitFileState = "enabled";
  public List<String> unitSettings = List.of();
  String data = DATA;
  int uid;
  public int pid;
  public final List<FormerStarter> starters = new ArrayList<>();

  /** Whether something that cannot be switched off starts it again at once. */
  public boolean isSupervised;

  /** Null unless Supervisor has it as a program. */
  FakeSupervisor supervisor;

  /** How often a stop script has run, which signals all brokers and controllers. */
  int stopScripts;

  private final TempMachine machine;
  private int nextPid = 4000;

  FakeFormerBroker(TempMachine machine) {
    this.machine = machine;
  }

  /** Creates its files, and starts it. */
  void install() throws IOException {
    machine.put(CONFIGURATION, "log.dirs=" + data + "\n");
    machine.put(data + "/meta.properties", "broker.id=1\n");
    machine.put(data + "/orders-0/0.log", "messages");
    start();
  }

  public void start() throws IOException {
    if (pid != 0) {
      throw new AssertionError("a second process beside " + pid);
    }
    pid = nextPid++;
    machine.put("/proc/" + pid + "/stat", pid + " (java) S" + " 0".repeat(16) + " 70 0 5000 0\n");
    if (unit != null) {
      machine.systemd.unit(unit).active = "active";
    }
  }

  /** Lets the process end. */
  public void end() throws IOException {
    Files.delete(machine.at("/proc/" + pid + "/stat"));
    Files.delete(machine.at("/proc/" + pid));
    pid = 0;
    boolean isTamed = unit == null || isBlocked(unit);
    stopScripts += isTamed ? 0 : 1;
    if (!isTamed || isSupervised || isChildOfSupervisor()) {
      start();
    }
  }

  private boolean isChildOfSupervisor() {
    return supervisor != null && supervisor.runsBroker();
  }

  private boolean isBlocked(String name) {
    return Stream.of("/etc", "/run")
        .anyMatch(top ->
            Files.exists(
                machine.at(top + "/systemd/system/" + name + ".d/zz-groundwork-kafka.conf")));
  }

  /** Handles the start of a unit, and returns whether it is one that starts this broker. */
  boolean starts(String name) throws IOException {
    Path file = machine.at("/etc/systemd/system/" + name);
    boolean isOwn =
        name.equals(unit) && !(Files.exists(file) && Files.readString(file).contains("Groundwork"));
    if (!isOwn && !name.startsWith("groundwork-former-")) {
      return false;
    }
    if (pid == 0 && !isBlocked(name)) {
      start();
    }
    return true;
  }

  FormerProcesses processes() {
    if (pid == 0) {
      return new FormerProcesses(List.of(), List.of(), List.of());
    }
    List<FormerStarter> all = new ArrayList<>(starters);
    if (isChildOfSupervisor()) {
      all.add(0, supervisor.program);
    }
    if (unit != null) {
      all.add(
          0,
          new FormerStarter.SystemdUnit(
              unit,
              true,
              "/etc/systemd/system/" + unit,
              List.of(),
              unitFileState,
              "simple",
              "always",
              true,
              List.of(),
              List.of(),
              unitSettings));
    }
    FormerProcess process =
        new FormerProcess(
            FormerProcess.Kind.KAFKA,
            pid,
            5000,
            2000,
            new Invocation(
                "/usr/lib/jvm/bin/java",
                List.of("java", "-Dname=it's", "kafka.Kafka", "server.properties"),
                2,
                "/opt/former",
                Map.of("JMX_PORT", "9999"),
                uid == 0 ? "root" : "former",
                uid,
                uid,
                65536,
                null),
            new FormerProcess.Software(
                "2.8.2", "/opt/former", List.of("/opt/former/libs/kafka.jar"), "11.0.2"),
            new FormerProcess.Configuration(
                CONFIGURATION, CONFIGURATION, 1000, Map.of("log.dirs", data), Map.of()),
            List.of(
                new FormerProcess.Data(
                    "log.dirs", data, data, false, true, "root", Map.of(), false, List.of())),
            List.of(9092),
            all);
    return new FormerProcesses(List.of(process), List.of(), List.of());
  }
}
