package io.groundwork.controller.command.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.command.init.StarterArchives;
import io.groundwork.controller.command.init.SudoPassword;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.kafka.adoption.AdoptionFindings;
import io.groundwork.controller.component.kafka.adoption.FormerHost;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three machines, k1 to k3 at 10.0.0.1 to 3, whose hand-made cluster answers adopt's queries. */
final class RunningCluster {
  static final String VOTERS = "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093";

  final SortedMap<Integer, FormerProcessBuilder> brokers = new TreeMap<>();
  final SortedMap<Integer, FormerProcessBuilder> members = new TreeMap<>();
  final SortedMap<Integer, FormerProcessBuilder> further = new TreeMap<>();
  final List<Integer> hosts = new ArrayList<>(List.of(1, 2, 3));
  final Map<Integer, String> registered = new TreeMap<>();
  final List<Setting> reported = new ArrayList<>();
  HostAnswer.Paths paths = new HostAnswer.Paths(Map.of(), List.of());
  final Map<Class<?>, Answer> answers = new HashMap<>();
  final List<String> ownUnits = new ArrayList<>();
  boolean isSharedAccepted;

  /** What validate says of the written inventory. */
  final List<String> problems = new ArrayList<>();

  private final Map<String, TopicState> topics = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();
  private final Path directory;
  private @Nullable Inventory inventory;

  private RunningCluster(Path directory) {
    this.directory = directory;
    hosts.forEach(n -> registered.put(n, "10.0.0." + n));
    topic("__consumer_offsets", 3, Map.of());
  }

  static RunningCluster withZooKeeper(Path directory, String version) {
    RunningCluster cluster = new RunningCluster(directory);
    for (int n : cluster.hosts) {
      cluster.brokers.put(n, broker(version, n).with("zookeeper.connect=10.0.0.1:2181"));
      cluster.members.put(n, member("3.8.4", n));
    }
    return cluster;
  }

  static RunningCluster combined(Path directory, String version) {
    RunningCluster cluster = new RunningCluster(directory);
    for (int n : cluster.hosts) {
      cluster.brokers.put(
          n,
          broker(version, n)
              .with(
                  """
                  process.roles=broker,controller
                  listeners=PLAINTEXT://10.0.0.%d:9092,CONTROLLER://:9093
                  controller.listener.names=CONTROLLER
                  controller.quorum.voters=%s
                  """
                      .formatted(n, VOTERS)));
    }
    return cluster;
  }

  static FormerProcessBuilder broker(String version, int n) {
    return FormerProcessBuilder.kafka(
            version,
            "broker.id=%d\nlisteners=PLAINTEXT://10.0.0.%d:9092\nlog.dirs=/data/kafka"
                .formatted(n, n))
        .identity("cluster.id", "one")
        .options("-Xmx1G", "-Xms1G", "-server", "-XX:+UseG1GC", "-Dcom.sun.management.jmxremote");
  }

  static FormerProcessBuilder member(String version, int n) {
    return FormerProcessBuilder.zookeeper(
            version,
            n,
            """
            dataDir=/data/zookeeper
            clientPort=2181
            tickTime=2000
            initLimit=10
            syncLimit=5
            autopurge.purgeInterval=1
            server.1=10.0.0.1:2888:3888
            server.2=10.0.0.2:2888:3888
            server.3=10.0.0.3:2888:3888
            """)
        .options("-Xmx512M");
  }

  FormerProcessBuilder broker(int n) {
    return Objects.requireNonNull(brokers.get(n));
  }

  FormerProcessBuilder member(int n) {
    return Objects.requireNonNull(members.get(n));
  }

  void eachBroker(Consumer<FormerProcessBuilder> change) {
    brokers.values().forEach(change);
  }

  /** Adds a topic with two partitions on the first brokers. */
  void topic(String name, int replicas, Map<String, String> own) {
    List<Integer> ids = IntStream.rangeClosed(1, replicas).boxed().toList();
    topics.put(
        name,
        new TopicState(
            Collections.nCopies(2, new TopicState.Partition(1, ids, ids, List.of())),
            own,
            Map.of(),
            List.of()));
  }

  /** Writes the inventory, checks that it is valid, and returns its text. */
  String adopt() throws IOException {
    Path file = directory.resolve("prod.yaml");
    OutputFiles files = OutputFiles.at(file.toString());
    AdoptionFindings review = new AdoptionFindings(events::add);
    InventoryDraft draft =
        new Adoption(this::answer, new StarterArchives(directory), files, review)
            .describe(
                FormerHost.withOwnNames(hosts.stream().map(this::host).toList()), isSharedAccepted);
    files.write(draft.text(List.of("user: ops"), SudoPassword.NONE, files.cluster()));
    review.reportWarnings();

    List<Component> components =
        ServiceLoader.load(Component.class).stream().map(ServiceLoader.Provider::get).toList();
    InventoryLoader.LoadResult read =
        InventoryLoader.load(
            file,
            components.stream().map(Component::schema).toList(),
            SecretSource.ofThisMachine());
    components.forEach(each -> each.validate(Objects.requireNonNull(read.draft()), read.checks()));
    assertThat(read.hasErrors()).as("%s%n%s", read.problems(), Files.readString(file)).isFalse();
    inventory = read.inventory();
    read.problems().forEach(problem -> problems.add(problem.toString()));
    return Files.readString(file);
  }

  /** Returns what was read from the written file. */
  Inventory inventory() {
    return Objects.requireNonNull(inventory);
  }

  /** Expects that nothing is written, and returns each refusal as: exit host what: why. */
  List<String> refusals() {
    assertThatThrownBy(this::adopt).isInstanceOf(RunAbortedException.class);
    assertThat(directory).isEmptyDirectory();
    return events(Event.Failed.class)
        .map(e ->
            "%d %s %s: %s"
                .formatted(e.exitCode(), e.host() == null ? "-" : e.host(), e.what(), e.why()))
        .toList();
  }

  List<String> warnings() {
    return events(Event.Finding.class).map(Event.Finding::seen).distinct().toList();
  }

  <E extends Event> Stream<E> events(Class<E> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  private FormerHost host(int n) {
    List<FormerProcess> processes =
        Stream.of(members, brokers, further)
            .flatMap(all -> Stream.ofNullable(all.get(n)))
            .map(FormerProcessBuilder::build)
            .toList();
    String address = "10.0.0." + n;
    return new FormerHost(
        "node" + n,
        new NamedHost("node" + n, address, address),
        new FactsBuilder("k" + n + ".example.com", address).build(),
        new FormerProcesses(processes, n == 1 ? ownUnits : List.of(), List.of()));
  }

  private Answer answer(String host, NodeQuery.ReadOnly<?> query) {
    assertThat(host).startsWith("node");
    if (answers.containsKey(query.getClass())) {
      return answers.get(query.getClass());
    } else if (query instanceof NodeQuery.Srvr) {
      return new Answer.Text("Mode: follower\n");
    } else if (query instanceof NodeQuery.ZkTree tree) {
      return registry(tree.roots().get(0) + "/", "{\"endpoints\":[\"PLAINTEXT://%s:9092\"]}");
    } else if (query instanceof KafkaQuery.Registry) {
      return registry();
    } else if (query instanceof KafkaQuery.Settings settings) {
      return new Answer.Settings(
          settings.nodes().stream().collect(Collectors.toMap(id -> id, id -> reported)), Map.of());
    } else if (query instanceof TopicQuery.Describe describe) {
      Map<String, TopicState> asked = new TreeMap<>(topics);
      asked.keySet().retainAll(describe.names());
      List<String> others =
          topics.keySet().stream().filter(name -> !asked.containsKey(name)).toList();
      return new TopicAnswer.Topics(List.copyOf(registered.keySet()), asked, others);
    } else if (query instanceof FormerQuery.Paths) {
      return paths;
    } else if (query instanceof FormerQuery.Jar jar) {
      byte[] content =
          jar.offset() == 0 ? jar.path().getBytes(StandardCharsets.UTF_8) : new byte[0];
      return new Answer.Text(Base64.getEncoder().encodeToString(content));
    } else if (query instanceof MigrationQuery.OtherZnodes
        || query instanceof FormerQuery.Clients) {
      return new Answer.Text("");
    }
    return new Answer.Failure("no answer", false);
  }

  private Answer registry() {
    Map<Integer, String> brokers = new TreeMap<>(registered);
    brokers.replaceAll((id, address) -> address + ":9092");
    return new ClusterAnswer.Registry(brokers, null);
  }

  private Answer registry(String prefix, String form) {
    Map<String, String> tree = new TreeMap<>();
    registered.forEach((id, address) -> tree.put(prefix + id, form.replace("%s", address)));
    return new ClusterAnswer.Znodes(tree);
  }
}
