package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Answers the queries that log in to the clusters of a mirror. Each has clients of its own. */
public record MirrorQueries(QueryDeadline deadline) {
  private static final int CONNECT_MILLIS = 5000;
  private static final int WORKER_MILLIS = 10_000;

  /** Works with one cluster. */
  interface Work<A> {
    A in(ClusterClient cluster) throws UnansweredException, InterruptedException;
  }

  <A> A in(ClusterLogin login, Work<A> work) throws UnansweredException, InterruptedException {
    try (ClusterClient cluster = new ClusterClient(login, deadline)) {
      return work.in(cluster);
    } catch (KafkaException e) {
      throw new UnansweredException(
          "no client for " + login.servers() + ": " + ClientErrors.describe(e), true);
    }
  }

  /**
   * An open port gets much more time than a closed one, so that a busy source never counts as gone.
   */
  public MirrorAnswer.Contact source(MirrorQuery.ReadSource query)
      throws UnansweredException, InterruptedException {
    String servers = query.source().servers();
    if (!hasOpenPort(servers)) {
      return new MirrorAnswer.Silence("no connection to " + servers + " can be opened", false);
    }
    return in(
        query.source(),
        source -> {
          if (!source.succeeds(
              source.admin().describeCluster().clusterId(), "logging in", TimeoutException.class)) {
            return new MirrorAnswer.Silence(
                servers + " accepts connections, but does not answer in the expected protocol",
                true);
          }
          Map<String, String> ids = new TreeMap<>();
          source.topics(query.selection()::hasTopic).values().stream()
              .filter(topic -> !topic.topicId().equals(Uuid.ZERO_UUID))
              .limit(MirrorRecord.MOST_TOPIC_IDS)
              .forEach(topic -> ids.put(topic.name(), topic.topicId().toString()));
          return new MirrorAnswer.Source(source.clusterId(), ids, ownMirrors(source));
        });
  }

  private static boolean hasOpenPort(String servers) throws InterruptedException {
    List<Callable<Boolean>> attempts = new ArrayList<>();
    for (String server : servers.split(",", -1)) {
      int colon = server.lastIndexOf(':');
      attempts.add(() -> {
        try (Socket socket = new Socket()) {
          socket.connect(
              new InetSocketAddress(
                  server.substring(0, colon), Integer.parseInt(server.substring(colon + 1))),
              CONNECT_MILLIS);
          return true;
        }
      });
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      return threads.invokeAny(attempts);
    } catch (ExecutionException e) {
      return false;
    } finally {
      threads.shutdownNow();
    }
  }

  private static List<MirrorRecord> ownMirrors(ClusterClient source)
      throws UnansweredException, InterruptedException {
    try {
      return new MirrorRecords(source)
          .read().values().stream().map(MirrorRecord::withoutTopicIds).toList();
    } catch (UnansweredException e) {
      if (e.isPermanent()) {
        // The mirror's user needs no right to them. The topics with messages still reveal a loop.
        return List.of();
      }
      throw e;
    }
  }

  public MirrorAnswer.Target target(MirrorQuery.ReadTarget query)
      throws UnansweredException, InterruptedException {
    MirrorSelection selection = query.selection();
    return in(
        query.target(),
        target -> {
          SortedMap<String, MirrorRecord> records = new MirrorRecords(target).read();
          records.replaceAll(
              (name, each) -> name.equals(selection.name()) ? each : each.withoutTopicIds());
          MirrorRecord own = records.get(selection.name());
          var added =
              target.topics(topic ->
                  selection.writes(topic) && (own == null || !own.selection().writes(topic)));
          Set<String> foreign = new HashSet<>();
          target.bounds(added.values()).entrySet().stream()
              .filter(each -> !each.getValue().isEmpty())
              .forEach(each -> foreign.add(each.getKey().topic()));
          return new MirrorAnswer.Target(target.clusterId(), records, NameSample.of(foreign));
        });
  }

  public MirrorAnswer.Topics ownMessages(MirrorQuery.FindOwnMessages query)
      throws UnansweredException, InterruptedException {
    MirrorProgress progress = new MirrorProgress().add(query.positions());
    return in(
        query.target(),
        target -> new OwnMessages(query.selection(), progress, target).find(query.copied()));
  }

  public Answer.Text store(MirrorQuery.StoreRecord query)
      throws UnansweredException, InterruptedException {
    return in(
        query.target(), target -> new MirrorRecords(target).store(query.name(), query.stored()));
  }

  public MirrorAnswer.Readiness compare(MirrorQuery.Compare query)
      throws UnansweredException, InterruptedException {
    MirrorSelection selection = query.route().selection();
    MirrorProgress progress = storedOrNone(query.site(), selection);
    return in(
        query.route().source(),
        source ->
            in(
                query.route().target(),
                target ->
                    new ClusterComparison(selection, query.topicIds(), progress, source, target)
                        .compare()));
  }

  private static MirrorProgress storedOrNone(MirrorQuery.Site site, MirrorSelection selection)
      throws InterruptedException {
    try {
      return new MirrorProgress()
          .addStored(site.worker(), selection, new QueryDeadline(WORKER_MILLIS));
    } catch (UnansweredException e) {
      // The gates of the workers report that. The pairs can only make the backlog look larger.
      return new MirrorProgress();
    }
  }

  public MirrorAnswer.Backlog backlog(MirrorQuery.ReadBacklog query)
      throws UnansweredException, InterruptedException {
    MirrorSelection selection = query.route().selection();
    MirrorProgress progress =
        new MirrorProgress().addStored(query.site().worker(), selection, deadline);
    return in(
        query.route().source(),
        source ->
            progress.backlog(source, source.bounds(source.topics(selection::hasTopic).values())));
  }

  public MirrorAnswer.Acls acls(MirrorQuery.ReadAcls query)
      throws UnansweredException, InterruptedException {
    return in(
        query.source(),
        source -> {
          var entries = source.admin().describeAcls(AclBindingFilter.ANY).values();
          if (!source.succeeds(entries, "listing ACLs", SecurityDisabledException.class)) {
            return new MirrorAnswer.Acls(List.of());
          }
          return new MirrorAnswer.Acls(
              source.get(entries, "listing ACLs").stream()
                  .filter(each ->
                      each.entry().permissionType() == AclPermissionType.ALLOW
                          && concerns(query.selection(), each.pattern()))
                  .map(each ->
                      new KafkaAcl(
                          each.entry().principal().replaceFirst("^User:", ""),
                          each.entry().operation().name(),
                          each.pattern().resourceType().name(),
                          WriteBlocks.text(each.pattern())))
                  .limit(MirrorAnswer.Acls.MOST)
                  .toList());
        });
  }

  private static boolean concerns(MirrorSelection selection, ResourcePattern pattern) {
    NamePatterns names = new NamePatterns(List.of(WriteBlocks.text(pattern)));
    return (pattern.resourceType() == ResourceType.TOPIC && selection.topics().overlaps(names))
        || (pattern.resourceType() == ResourceType.GROUP && selection.groups().overlaps(names));
  }

  public MirrorAnswer.Clients clients(MirrorQuery.WatchClients query)
      throws UnansweredException, InterruptedException {
    MirrorRoute route = query.route();
    return in(
        route.source(),
        source ->
            in(
                route.target(),
                target ->
                    new ClientWatch(route.selection(), source, target).watch(query.apartMillis())));
  }

  public MirrorAnswer.Positions translate(MirrorQuery.Translate query)
      throws UnansweredException, InterruptedException {
    MirrorRoute route = query.route();
    MirrorProgress progress =
        new MirrorProgress()
            .addStored(query.site().worker(), route.selection(), new QueryDeadline(60_000));
    return in(
        route.source(),
        source ->
            in(
                route.target(),
                target ->
                    new GroupTranslation(route.selection(), target)
                        .byComparing(source, progress, query.isCopying(), query.from())));
  }

  public MirrorAnswer.Positions checkpoints(MirrorQuery.ReadCheckpoints query)
      throws UnansweredException, InterruptedException {
    MirrorRoute route = query.route();
    return in(
        route.target(),
        at ->
            new GroupTranslation(route.selection(), at)
                .byCheckpoints(query.groups(), query.from()));
  }

  public MirrorAnswer.Connectors connectors(MirrorQuery.ReadConnectors query)
      throws UnansweredException, InterruptedException {
    return in(
        query.target(), at -> new StoredConnectors(at, query.selection()).read(query.topic()));
  }

  public MirrorAnswer.Copies copies(MirrorQuery.ReadCopies query)
      throws UnansweredException, InterruptedException {
    MirrorSelection selection = query.selection();
    return in(
        query.target(),
        target -> {
          MirrorMakerTopics notes = new MirrorMakerTopics(target, selection);
          long before = notes.progress();
          Thread.sleep(query.watchedMillis());
          GroupOffsets groups = new GroupOffsets(target);
          return new MirrorAnswer.Copies(
              notes.lastCopyMillis(),
              NameSample.of(groups.active(groups.selected(selection), Set.of(), selection::writes)),
              notes.progress() != before);
        });
  }

  public Answer.Text setPositions(MirrorQuery.SetPositions query)
      throws UnansweredException, InterruptedException {
    return in(query.target(), target -> new GroupOffsets(target).set(query.positions()));
  }

  public Answer.Text checkPositions(MirrorQuery.CheckPositions query)
      throws UnansweredException, InterruptedException {
    return in(query.target(), target -> new GroupOffsets(target).check(query.positions()));
  }
}
