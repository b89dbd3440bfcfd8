package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.mirror.TopicConfigs;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A standby with two workers and the mirror prod, and its source on the host old1, as the probes
 * answer.
 */
public final class MirrorClusters implements NodeQueries {
  public static final String PROD = "/components/kafka-connect/mirrors/prod";
  public static final String MESSAGES = "mirror-prod-messages";
  public static final String GROUPS = "mirror-prod-groups";
  private static final MirrorAnswer.Backlog NOTHING =
      new MirrorAnswer.Backlog(0, 0, NameSample.NONE);

  public final ConnectorCluster workers = new ConnectorCluster();
  public final PlanContextBuilder standby = workers.hosts;
  public final HostsYaml source = HostsYaml.read(Path.of("../inventory/examples/standalone.yaml"));

  /** The requests that have changed something, by the names of their types. */
  public final List<String> changes = new CopyOnWriteArrayList<>();

  /** Answers that replace the usual ones, by the type of the query. */
  public final Map<Class<?>, Answer> answers = new ConcurrentHashMap<>();

  /** The same, from the first request that stops a connector on. */
  public final Map<Class<?>, Answer> answersAfterStop = new ConcurrentHashMap<>();

  /** What answers in place of the source, by the addresses that are asked. */
  public final Map<String, Answer> sources = new ConcurrentHashMap<>();

  public final Set<String> blocks = ConcurrentHashMap.newKeySet();
  public final List<GroupPosition> committed = new CopyOnWriteArrayList<>();

  /** What the groups' positions were asked for. */
  public final List<MirrorSelection> translated = new CopyOnWriteArrayList<>();

  /** With which the standby was asked for checkpoints. */
  public final Set<ClusterLogin> logins = ConcurrentHashMap.newKeySet();

  /**
   * The topics of both clusters, and those that the mirror's account may not see in the standby.
   */
  public final Set<String> topics = ConcurrentHashMap.newKeySet();

  public final Set<String> hiddenCopies = ConcurrentHashMap.newKeySet();

  public volatile @Nullable MirrorRecord stored;

  private final Path folder;

  public MirrorClusters(Path folder) {
    this.folder = folder;
    source
        .set("/cluster", "old")
        .set(
            "/hosts",
            "{old1: {address: 10.78.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}}");
    standby
        .remove(ConnectorCluster.SHOP)
        .set(
            PROD,
            "{from: {inventory: '"
                + save("old", source)
                + "'}, topics: [orders], groups: [orders-*]}");
    standby.facts("node1").listener(9092, Broker.UNIT);
    install();
  }

  /** Gives the connectors and the record what the standby's inventory says now. */
  public void install() {
    Mirror mirror = mirror();
    MirrorRecord before = stored;
    MirrorConnectors.wanted(standby.inventory(), mirror.workers())
        .forEach(each -> workers.runs(each.name(), each.settings(), ConnectorCluster.RUNNING));
    stored =
        new MirrorRecord(
            "prod",
            0,
            new MirrorRecord.Origin("source-id", mirror.route().source().servers()),
            mirror.selection().prefix(),
            mirror.selection().topics(),
            (before == null ? NamePatterns.NONE : before.excluded())
                .plus(mirror.selection().exclude()),
            Map.of(),
            null);
  }

  private @Nullable MirrorConnector connector(String name) {
    ConnectorState present = workers.present.get(name);
    return present == null ? null : MirrorConnector.of(present.settings());
  }

  /** Writes an inventory, and returns its path. */
  public Path save(String name, HostsYaml inventory) {
    try {
      return Files.write(folder.resolve(name + ".yaml"), Files.readAllBytes(inventory.write()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives the source an authority, the mirror's user, and the user shop. */
  public void encryptSource() {
    String security =
        """
        {encryption: required, authority: '%s', users: {
          mirror: {topics: {orders: [read, describe_configs]}, groups: [orders-*]},
          shop: {topics: {ord*: [read, write]}, groups: [orders-shop]}}}\
        """
            .formatted(folder.resolve("old-authority"));
    var _ = PlanContextBuilder.kafka4().set("/components/security", security).preflight("security");
    save("old", source.set("/components/security", security));
    standby.set(PROD + "/from/user", "mirror");
    install();
  }

  Mirror mirror() {
    return Mirror.all(standby.inventory(), Workers.of(standby.planContext()).orElseThrow()).get(0);
  }

  /** Returns what status and verify say of the mirror, each with its level. */
  public List<String> status() {
    return new MirrorReadiness(mirror(), this)
        .findings().stream().map(each -> each.level() + " " + each.seen()).toList();
  }

  public static MirrorAnswer.Positions positions(long repeats, Basis basis) {
    return positions(repeats, 0, basis);
  }

  public static MirrorAnswer.Positions positions(long repeats, long skipped, Basis basis) {
    return new MirrorAnswer.Positions(
        List.of(new GroupPosition("orders-shop", "orders", 0, 42, "", repeats, skipped, basis)),
        null);
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    return answer(query);
  }

  public Answer answer(NodeQuery<?> query) {
    Answer given = answers.get(query.getClass());
    if (given != null) {
      return given;
    } else if (query instanceof MirrorQuery.FindPosition) {
      return new MirrorAnswer.Topics(NameSample.of(List.of("orders")));
    } else if (query instanceof NodeQuery.ReadOnly) {
      return read(query);
    }
    changes.add(query.getClass().getSimpleName());
    if (query instanceof MirrorQuery.StoreRecord store) {
      MirrorRecord next = store.stored();
      stored = next == null ? null : MirrorRecord.parse(next.name(), next.text());
    } else if (query instanceof MirrorQuery.SetBlock block) {
      blocks.add(block.name());
    } else if (query instanceof MirrorQuery.LiftBlock block) {
      blocks.remove(block.name());
    } else if (query instanceof MirrorQuery.SetPositions set) {
      committed.addAll(set.positions());
    } else if (query instanceof ConnectQuery.Put put) {
      var state = new ConnectorState.Instance(put.initial().state(), null, null);
      if (workers.present.putIfAbsent(
              put.name(), new ConnectorState("source", put.settings(), state, List.of()))
          != null) {
        workers.runs(put.name(), put.settings());
      }
    } else if (query instanceof ConnectQuery.SetState set) {
      answers.putAll(answersAfterStop);
      var state = new ConnectorState.Instance(set.state().state(), null, null);
      workers.present.computeIfPresent(
          set.name(),
          (name, before) -> new ConnectorState("source", before.settings(), state, List.of()));
    } else if (query instanceof ConnectQuery.Delete delete) {
      workers.present.remove(delete.name());
    }
    return new Answer.Text("done");
  }

  private Answer read(NodeQuery<?> query) {
    MirrorRecord present = stored;
    return switch (query) {
      case MirrorQuery.ReadTarget _ ->
          new MirrorAnswer.Target(
              "target-id", present == null ? Map.of() : Map.of("prod", present), NameSample.NONE);
      case MirrorQuery.ReadSource read ->
          sources.getOrDefault(
              read.source().servers(), new MirrorAnswer.Source("source-id", Map.of(), List.of()));
      case MirrorQuery.Compare _ -> new MirrorAnswer.Readiness(1, 1, NOTHING, Map.of());
      case MirrorQuery.ReadConfigs read -> {
        boolean isAccount = read.cluster().properties().toString().contains(MESSAGES);
        List<String> seen =
            topics.stream()
                .filter(read.selection()::hasTopic)
                .filter(topic -> !isAccount || !hiddenCopies.contains(topic))
                .toList();
        yield new MirrorAnswer.Configs(
            List.of(
                new MirrorAnswer.Configs.TopicGroup(
                    new TopicConfigs(1, Map.of(), List.of()), seen)));
      }
      case MirrorQuery.ReadBacklog _ -> NOTHING;
      case MirrorQuery.WatchClients _ ->
          new MirrorAnswer.Clients(NameSample.NONE, NameSample.NONE, NameSample.NONE, "same");
      case MirrorQuery.Translate _ -> positions(0, Basis.COMPARED);
      case MirrorQuery.PlanBlock _ ->
          new MirrorAnswer.BlockScope(NameSample.of(List.of("orders")), NameSample.NONE);
      case MirrorQuery.ReadConnectors read ->
          new MirrorAnswer.Connectors(
              connector(read.selection().messagesConnector()),
              connector(read.selection().groupsConnector()),
              List.of());
      case MirrorQuery.ReadCheckpoints read -> {
        logins.add(read.route().target());
        translated.add(read.route().selection());
        yield positions(1234, Basis.CHECKPOINT);
      }
      case MirrorQuery.ReadCopies _ -> new MirrorAnswer.Copies(1000L, NameSample.NONE, false);
      case MirrorQuery.CheckPositions _ -> new Answer.Text("read back");
      case TopicQuery.Describe _ -> new TopicAnswer.Topics(List.of(0), Map.of(), List.of());
      default -> workers.answer(query);
    };
  }
}
