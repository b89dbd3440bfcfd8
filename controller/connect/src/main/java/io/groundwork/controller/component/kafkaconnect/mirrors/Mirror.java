package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.FailoverOutcome;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.KafkaMirror;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A mirror of the inventory with the workers that run it. It asks both clusters from their hosts.
 */
public final class Mirror {
  /** Longer than the probe waits for a source that has fallen silent. */
  private static final int SOURCE_MILLIS = 40_000;

  static final int QUERY_MILLIS = 60_000;

  /** Comparing the messages of one partition takes as long as reading them. */
  private static final int TRANSLATION_MILLIS = 4 * 3_600_000;

  private final ListedMirror listed;
  private final Workers workers;
  private final MirrorRoute route;

  public Mirror(ListedMirror listed, Workers workers) {
    this(
        listed,
        workers,
        new MirrorRoute(
            listed.selection(),
            SourceLogin.of(listed),
            MirrorConnectors.targetLogin(listed, workers)));
  }

  private Mirror(ListedMirror listed, Workers workers, MirrorRoute route) {
    this.listed = listed;
    this.workers = workers;
    this.route = route;
  }

  /**
   * Returns the mirror with the installed topics, groups and password, less some further topics.
   */
  public Mirror as(InstalledMirror installed, NamePatterns excluded) {
    MirrorSelection copied = installed.selection(selection());
    MirrorSelection rest = copied.withTopics(copied.topics(), copied.exclude().plus(excluded));
    return new Mirror(
        listed,
        workers,
        new MirrorRoute(rest, route.source(), MirrorConnectors.installedLogin(listed, workers)));
  }

  public static List<Mirror> all(Inventory inventory, Workers workers) {
    return ListedMirror.all(inventory).stream().map(listed -> new Mirror(listed, workers)).toList();
  }

  /**
   * Returns the phase that records the mirrors and creates their copies. It precedes their
   * connectors.
   */
  public static List<Phase> recordPhase(List<Mirror> all) {
    return all.isEmpty()
        ? List.of()
        : List.of(
            new Phase(
                    Worker.NAME,
                    "Mirrors",
                    Map.of(
                        all.get(0).host(),
                        all.stream()
                            .<Resource>map(each ->
                                new KafkaMirror(
                                    Worker.UNIT, each.workers.queried().endpoints(), each.route))
                            .toList()))
                .withSteps(all.stream().map(CopyStep::beforeConnectors).toList()));
  }

  /** Returns the phase that follows their connectors. */
  public static List<Phase> arrivalPhase(List<Mirror> all) {
    return all.isEmpty()
        ? List.of()
        : List.of(
            new Phase(Worker.NAME, "Copy", Map.of())
                .withGates(all.stream().<Gate>map(MirrorArrival::new).toList()));
  }

  public String name() {
    return listed.name();
  }

  public ListedMirror listed() {
    return listed;
  }

  public MirrorSelection selection() {
    return route.selection();
  }

  public MirrorRoute route() {
    return route;
  }

  Workers workers() {
    return workers;
  }

  /** Returns the host that reaches both clusters. */
  public String host() {
    return workers.queried().name();
  }

  MirrorQuery.Site site() {
    return new MirrorQuery.Site(
        workers.queried().runningEndpoint(), workers.queried().home() + "/libs");
  }

  QueryResult<MirrorAnswer.Source> readSource(NodeQueries nodeQueries) {
    return readSourceAt(route.source().servers(), nodeQueries)
        .flatMap(MirrorAnswer.Contact::source);
  }

  QueryResult<MirrorAnswer.Contact> readSourceAt(String servers, NodeQueries nodeQueries) {
    ClusterLogin login = new ClusterLogin(servers, route.source().properties());
    return nodeQueries.ask(host(), new MirrorQuery.ReadSource(login, selection(), SOURCE_MILLIS));
  }

  StandbyQueries standby(NodeQueries nodeQueries) {
    return new StandbyQueries(workers, nodeQueries);
  }

  /**
   * Returns its record; empty before its first install.
   *
   * @throws IOException if the cluster does not answer
   */
  public Optional<MirrorRecord> stored(NodeQueries nodeQueries) throws IOException {
    return standby(nodeQueries).stored(name());
  }

  QueryResult<MirrorAnswer.Readiness> compare(MirrorRecord stored, NodeQueries nodeQueries) {
    return nodeQueries.ask(
        host(), new MirrorQuery.Compare(route, site(), stored.topicIds(), QUERY_MILLIS));
  }

  /** Returns the positions of the groups, by comparing the messages of both clusters. */
  public List<GroupPosition> translate(boolean isCopying, NodeQueries nodeQueries)
      throws IOException {
    return pages(
        from -> new MirrorQuery.Translate(route, site(), isCopying, from, TRANSLATION_MILLIS),
        nodeQueries);
  }

  /** Returns the positions of the groups without asking the source. */
  public List<GroupPosition> checkpoints(NodeQueries nodeQueries) throws IOException {
    List<String> groups = standby(nodeQueries).connectors(name()).groups();
    return pages(
        from ->
            new MirrorQuery.ReadCheckpoints(
                route, site().libraries(), groups, from, 10 * QUERY_MILLIS),
        nodeQueries);
  }

  private List<GroupPosition> pages(
      Function<String, NodeQuery.ReadOnly<MirrorAnswer.Positions>> query, NodeQueries nodeQueries)
      throws IOException {
    List<GroupPosition> all = new ArrayList<>();
    for (String from = ""; from != null; ) {
      MirrorAnswer.Positions page = nodeQueries.ask(host(), query.apply(from)).orThrow();
      all.addAll(page.all());
      from = page.next();
    }
    return all;
  }

  /** Looks at the clients of both clusters twice, this far apart. */
  public MirrorAnswer.Clients clients(Duration apart, NodeQueries nodeQueries) throws IOException {
    return nodeQueries
        .ask(host(), new MirrorQuery.WatchClients(route, (int) apart.toMillis(), QUERY_MILLIS))
        .orThrow();
  }

  public MirrorAnswer.Backlog backlog(NodeQueries nodeQueries) throws IOException {
    return nodeQueries
        .ask(host(), new MirrorQuery.ReadBacklog(route, site(), QUERY_MILLIS))
        .orThrow();
  }

  /** Counts what the source has after the last message that the stopped mirror has copied. */
  public FailoverOutcome.Count late(NodeQueries nodeQueries) throws IOException {
    MirrorAnswer.Backlog rest = backlog(nodeQueries);
    return new FailoverOutcome.Count(rest.messages(), rest.topics());
  }

  public MirrorAnswer.Copies copies(Duration watched, NodeQueries nodeQueries) throws IOException {
    return nodeQueries
        .ask(
            host(),
            new MirrorQuery.ReadCopies(
                route.target(),
                selection(),
                site().libraries(),
                (int) watched.toMillis(),
                QUERY_MILLIS))
        .orThrow();
  }

  /** Formats a number of messages: 1 message, 100,000 messages. */
  public static String messages(long number) {
    return String.format(Locale.ROOT, "%,d message%s", number, number == 1 ? "" : "s");
  }

  /** Formats a time since the epoch, in UTC. */
  public static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Mirror mirror && mirror.route.equals(route);
  }

  @Override
  public int hashCode() {
    return route.hashCode();
  }
}
