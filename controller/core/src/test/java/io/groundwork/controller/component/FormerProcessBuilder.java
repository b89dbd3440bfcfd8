package io.groundwork.controller.component;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerProcess.Kind;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.former.Invocation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds a process that another installation has started, from the lines of its file. */
public final class FormerProcessBuilder {
  private static final long STARTED = 1_700_000_000_000L;

  private final Kind kind;
  private final String version;
  private final Map<String, String> properties = new LinkedHashMap<>();
  private final Map<String, String> identity = new LinkedHashMap<>();
  private final Map<String, String> files = new LinkedHashMap<>();
  private final Map<String, String> environment = new LinkedHashMap<>();
  private final List<String> options = new ArrayList<>();
  private final List<String> jars = new ArrayList<>();
  private final List<FormerStarter> starters = new ArrayList<>();
  private List<Integer> ports;
  private String home = "/home/kafka/kafka";
  private String user = "kafka";
  private int pid;
  private long modified = STARTED - 60_000;
  private boolean isPrivate;

  private FormerProcessBuilder(Kind kind, String version, String lines) {
    this.kind = kind;
    this.version = version;
    this.pid = kind == Kind.KAFKA ? 4100 : 4000;
    this.ports = List.of(kind == Kind.KAFKA ? 9092 : 2181);
    with(lines);
  }

  public static FormerProcessBuilder kafka(String version, String lines) {
    return new FormerProcessBuilder(Kind.KAFKA, version, lines);
  }

  public static FormerProcessBuilder zookeeper(String version, int id, String lines) {
    return new FormerProcessBuilder(Kind.ZOOKEEPER, version, lines).identity("myid", "" + id);
  }

  /** Adds or replaces properties, as NAME=value on each line. */
  public FormerProcessBuilder with(String lines) {
    lines.lines().map(line -> line.split("=", 2)).forEach(pair -> properties.put(pair[0], pair[1]));
    return this;
  }

  /** Adds a line to meta.properties of every data directory. */
  public FormerProcessBuilder identity(String name, String value) {
    identity.put(name, value);
    return this;
  }

  public FormerProcessBuilder options(String... more) {
    options.addAll(List.of(more));
    return this;
  }

  public FormerProcessBuilder jars(String... more) {
    jars.addAll(List.of(more));
    return this;
  }

  public FormerProcessBuilder file(String path, String text) {
    files.put(path, text);
    return this;
  }

  public FormerProcessBuilder variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  public FormerProcessBuilder startedBy(FormerStarter starter) {
    starters.add(starter);
    return this;
  }

  /** Runs it in an enabled unit, on which other units may depend. */
  public FormerProcessBuilder inUnit(String name, String... dependents) {
    return startedBy(
        new FormerStarter.SystemdUnit(
            name,
            true,
            "/etc/systemd/system/" + name,
            List.of(),
            "enabled",
            "simple",
            "on-abnormal",
            true,
            List.of(dependents),
            List.of(),
            List.of()));
  }

  public FormerProcessBuilder ports(Integer... all) {
    ports = List.of(all);
    return this;
  }

  public FormerProcessBuilder home(String directory) {
    home = directory;
    return this;
  }

  public FormerProcessBuilder user(String name) {
    user = name;
    return this;
  }

  public FormerProcessBuilder pid(int number) {
    pid = number;
    return this;
  }

  public FormerProcessBuilder editedSinceStart() {
    modified = STARTED + 60_000;
    return this;
  }

  public FormerProcessBuilder privateTmp() {
    isPrivate = true;
    return this;
  }

  public FormerProcess build() {
    boolean isKafka = kind == Kind.KAFKA;
    String file = home + (isKafka ? "/config/server.properties" : "/config/zookeeper.properties");
    List<String> argv = new ArrayList<>(List.of("java"));
    argv.addAll(options);
    argv.add(isKafka ? "kafka.Kafka" : "org.apache.zookeeper.server.quorum.QuorumPeerMain");
    argv.add(file);
    List<String> classPath = new ArrayList<>(jars);
    classPath.add(home + (isKafka ? "/libs/kafka_2.13-" : "/libs/zookeeper-") + version + ".jar");
    int uid = user.equals("root") ? 0 : 1001;
    String java = "/usr/lib/jvm/17/bin/java";
    return new FormerProcess(
        kind,
        pid,
        5000,
        STARTED,
        new Invocation(java, argv, argv.size() - 2, "/", environment, user, uid, uid, 4096, null),
        new FormerProcess.Software(version, home, classPath, "17.0.9"),
        new FormerProcess.Configuration(
            file, file, modified, new LinkedHashMap<>(properties), files),
        data(),
        ports,
        List.copyOf(starters));
  }

  private List<FormerProcess.Data> data() {
    List<FormerProcess.Data> data = new ArrayList<>();
    for (String property : List.of("log.dirs", "metadata.log.dir", "dataDir", "dataLogDir")) {
      String absent = kind == Kind.KAFKA && property.equals("log.dirs") ? "/tmp/kafka-logs" : "";
      for (String path : properties.getOrDefault(property, absent).split(",", -1)) {
        if (!path.isEmpty()) {
          data.add(
              new FormerProcess.Data(
                  property, path, path, isPrivate, true, user, identity, false, List.of()));
        }
      }
    }
    return data;
  }
}
