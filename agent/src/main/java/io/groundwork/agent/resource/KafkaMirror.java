package io.groundwork.agent.resource;

import io.groundwork.agent.mirror.DeletedRecord;
import io.groundwork.agent.mirror.MirrorConflict;
import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The record of a mirror in the receiving cluster. It is applied before the mirror's connectors,
 * and refuses whatever would mix messages or copy them again.
 *
 * @param unit the unit of the worker on this node; the cluster may not exist before that runs
 * @param ports where that worker answers
 */
public record KafkaMirror(String unit, List<RestEndpoint> ports, MirrorRoute route)
    implements KafkaResource {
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
      return Drift.of(KafkaResource.ofStopped(worker, "worker", "source", servers));
    }
    MirrorAnswer.Target target = readTarget(node, route.selection()).optional().orElse(null);
    if (target == null) {
      return Drift.of(KafkaResource.unanswered("source", servers));
    }
    MirrorRecord stored = target.mirrors().get(route.name());
    if (stored != null && stored.failover() != null) {
      return Drift.NONE;
    }
    NamePatterns excluded = stored == null ? NamePatterns.NONE : stored.excluded();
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
        .compare(
            "exclude",
            String.join(", ", excluded.all()),
            String.join(", ", excluded.plus(route.selection().exclude()).all()))
        .drift();
  }

  private QueryResult<MirrorAnswer.Target> readTarget(NodeView node, MirrorSelection selection) {
    return node.ask(new MirrorQuery.ReadTarget(route.target(), selection, READ_MILLIS));
  }

  /** Keeps the patterns that the inventory has dropped, because their copies stay. */
  private NamePatterns topics(@Nullable MirrorRecord stored) {
    return (stored == null ? NamePatterns.NONE : stored.topics()).plus(route.selection().topics());
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    MirrorAnswer.Target target = readTarget(node, route.selection()).orThrow();
    if (DeletedRecord.isPossible(route.name(), target)) {
      target =
          DeletedRecord.replace(route, target, connector(node), each -> readTarget(node, each));
    }
    MirrorRecord stored = target.mirrors().get(route.name());
    if (stored != null && stored.failover() != null) {
      return;
    }
    MirrorRecord next =
        (stored == null || needsSource(stored, node) ? withRoute(stored, target, node) : stored)
            .excluding(route.selection().exclude());
    String unused =
        node.change(new MirrorQuery.StoreRecord(route.target(), route.name(), next, CHANGE_MILLIS));
    BrokerAgreement.await(this, node);
  }

  private QueryResult<MirrorAnswer.Source> readSource(NodeView node) {
    return node.ask(new MirrorQuery.ReadSource(route.source(), route.selection(), CHANGE_MILLIS))
        .flatMap(MirrorAnswer.Contact::source);
  }

  /** Returns the connector that copies the messages; null if no worker shows one. */
  private @Nullable MirrorConnector connector(NodeView node) {
    for (RestEndpoint port : ports) {
      QueryResult<ConnectAnswer.Connectors> all =
          node.ask(new ConnectQuery.Connectors(port, READ_MILLIS));
      if (all.isAnswered()) {
        ConnectorState own = all.answer().byName().get(route.selection().messagesConnector());
        return own == null ? null : MirrorConnector.of(own.settings());
      }
    }
    return null;
  }

  /**
   * The source may be gone. An edit that only excludes topics does without it, and so does a record
   * that is made from the connector.
   */
  private boolean needsSource(MirrorRecord stored, NodeView node) {
    return !stored.origin().servers().equals(route.source().servers())
        || !stored.prefix().equals(route.selection().prefix())
        || !stored.topics().equals(topics(stored))
        || (!stored.origin().isKnown() && readSource(node).isAnswered());
  }

  private MirrorRecord withRoute(
      @Nullable MirrorRecord stored, MirrorAnswer.Target target, NodeView node) throws IOException {
    MirrorAnswer.Source source = readSource(node).orThrow();
    List<MirrorConflict> conflicts = MirrorConflict.find(route.selection(), source, target);
    if (!conflicts.isEmpty()) {
      throw new IOException(conflicts.get(0).toString());
    }
    return new MirrorRecord(
        route.name(),
        stored == null || !stored.origin().isKnown()
            ? System.currentTimeMillis()
            : stored.createdMillis(),
        new MirrorRecord.Origin(source.clusterId(), route.source().servers()),
        route.selection().prefix(),
        topics(stored),
        stored == null ? NamePatterns.NONE : stored.excluded(),
        topicIds(stored, source),
        null);
  }

  /** Takes only the ids of newly selected topics: another one may have been created again. */
  private static Map<String, String> topicIds(
      @Nullable MirrorRecord stored, MirrorAnswer.Source source) {
    Map<String, String> ids = new TreeMap<>(stored == null ? Map.of() : stored.topicIds());
    source
        .topicIds()
        .forEach((topic, id) -> {
          if (ids.size() < MirrorRecord.MOST_TOPIC_IDS
              && (stored == null || !stored.topics().matches(topic))) {
            ids.put(topic, id);
          }
        });
    return ids;
  }
}
