package io.groundwork.agent.resource;

import io.groundwork.agent.mirror.MirrorConflict;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of a mirror in the receiving cluster. It is applied before the mirror's connectors,
 * and refuses whatever would mix messages or copy them again.
 *
 * @param unit the unit of the worker on this node; the cluster may not exist before that runs
 */
public record KafkaMirror(String unit, MirrorRoute route) implements KafkaResource {
  private static final int READ_MILLIS = 25_000;
  private static final int CHANGE_MILLIS = 60_000;

  @Override
  public String id() {
    return "mirror " + route.name();
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    String servers = route.source().servers();
    UnitState worker = node.unit(unit);
    if (worker.mainPid() == 0) {
      return Drift.of(
          "source", worker.load().equals("loaded") ? "unknown until the worker runs" : "", servers);
    }
    if (!(readTarget(node) instanceof MirrorAnswer.Target target)) {
      return Drift.of("source", UNANSWERED, servers);
    }
    MirrorRecord stored = target.mirrors().get(route.name());
    if (stored != null && stored.failover() != null) {
      return Drift.NONE;
    }
    return new Drift.Collector()
        .compare("source", stored == null ? "" : stored.origin().servers(), servers)
        .compare(
            "prefix",
            stored == null ? route.selection().prefix() : stored.prefix(),
            route.selection().prefix())
        .compare(
            "topics",
            stored == null ? "" : String.join(", ", stored.topics().all()),
            String.join(", ", topics(stored).all()))
        .drift();
  }

  private Answer readTarget(NodeView node) {
    return node.ask(new MirrorQuery.ReadTarget(route.target(), route.selection(), READ_MILLIS));
  }

  /** Keeps the patterns that the inventory has dropped, because their copies stay. */
  private NamePatterns topics(@Nullable MirrorRecord stored) {
    NamePatterns before = stored == null ? new NamePatterns(List.of()) : stored.topics();
    Stream<String> added =
        route.selection().topics().all().stream().filter(each -> !before.matches(each));
    return new NamePatterns(Stream.concat(before.all().stream(), added).toList());
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    MirrorAnswer.Target target = MirrorAnswer.require(readTarget(node), MirrorAnswer.Target.class);
    MirrorRecord stored = target.mirrors().get(route.name());
    if (stored != null && stored.failover() != null) {
      return;
    }
    MirrorAnswer.Source source =
        MirrorAnswer.require(
            node.ask(new MirrorQuery.ReadSource(route.source(), route.selection(), CHANGE_MILLIS)),
            MirrorAnswer.Source.class);
    List<MirrorConflict> conflicts = MirrorConflict.find(route.selection(), source, target);
    if (!conflicts.isEmpty()) {
      throw new IOException(conflicts.get(0).toString());
    }
    MirrorRecord next =
        new MirrorRecord(
            route.name(),
            stored == null ? System.currentTimeMillis() : stored.createdMillis(),
            new MirrorRecord.Origin(source.clusterId(), route.source().servers()),
            route.selection().prefix(),
            topics(stored),
            topicIds(stored, source),
            null);
    String unused =
        node.change(new MirrorQuery.StoreRecord(route.target(), route.name(), next, CHANGE_MILLIS));
    BrokerAgreement.await(this, node);
  }

  /** Takes only the ids of newly selected topics: another one may have been created again. */
  private static Map<String, String> topicIds(
      @Nullable MirrorRecord stored, MirrorAnswer.Source source) {
    Map<String, String> ids = new TreeMap<>(stored == null ? Map.of() : stored.topicIds());
    source
        .topicIds()
        .forEach(
            (topic, id) -> {
              if (ids.size() < MirrorRecord.MOST_TOPIC_IDS
                  && (stored == null || !stored.topics().matches(topic))) {
                ids.put(topic, id);
              }
            });
    return ids;
  }
}
