package io.groundwork.probe.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaQuery.SetOwnThrottles;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.RunningBrokers;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Throttles moves, with a rate on each broker and a list of replicas on each topic. Only added
 * replicas and their sources are listed, so the replication of all others is never slowed down.
 *
 * <p>The throttles of others stay. The cluster itself shows which are Groundwork's, also after a
 * run was killed: its rates end in certain digits ({@link ThrottleRates}), and its entries in the
 * lists of topics are marked ({@link ThrottledReplicas}). A broker that has a rate of its own keeps
 * it, and that rate then applies to the moves.
 *
 * <p>Kafka before 2.5.1 hides the values of rates. Such a rate is Groundwork's if its entries are
 * in the lists, unless these record that the broker had that rate before.
 *
 * <p>Rates are set before the lists and removed after them. So topics need to be searched only if a
 * broker has a rate.
 */
public final class OwnThrottles {

  static final String FROM = "leader.replication.throttled.replicas";
  static final String TO = "follower.replication.throttled.replicas";

  private static final int PAUSE_MILLIS = 50;

  private final Admin admin;
  private final QueryDeadline deadline;

  /** The settings of a topic that matter here. */
  private record TopicThrottle(
      ThrottledReplicas sources, ThrottledReplicas targets, int minimum, boolean hasOwnMinimum) {

    boolean hasOwnEntries() {
      return !sources.own().isEmpty() || !targets.own().isEmpty();
    }
  }

  public OwnThrottles(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Returns the entries for the hidden rates that others have set. */
  private static List<String> hiddenOfOthers(
      Map<Integer, List<ConfigEntry>> rates, Collection<TopicThrottle> topics) {
    List<String> hidden = new ArrayList<>();
    rates.forEach((id, all) ->
        all.stream()
            .filter(e -> e.value() == null)
            .forEach(e -> hidden.add(ThrottleRates.entry(id, e))));
    Set<String> recorded = new HashSet<>();
    for (TopicThrottle topic : topics) {
      recorded.addAll(topic.sources().own());
      recorded.addAll(topic.targets().own());
    }
    if (!recorded.isEmpty()) {
      hidden.retainAll(recorded);
    }
    return hidden;
  }

  public Answer.Throttled read() throws UnansweredException, InterruptedException {
    Map<Integer, List<ConfigEntry>> rates = rates();
    Map<String, TopicThrottle> topics = topics(rates, Set.of());
    List<String> hidden = hiddenOfOthers(rates, topics.values());
    return new Answer.Throttled(
        ThrottleRates.brokers(rates, (id, rate) -> ThrottleRates.isOwnRate(id, rate, hidden)),
        List.copyOf(topics.keySet()));
  }

  public Answer.Text set(SetOwnThrottles query) throws UnansweredException, InterruptedException {
    Map<String, List<PartitionMove>> moves =
        query.moves().stream().collect(Collectors.groupingBy(PartitionMove::topic));
    Map<Integer, List<ConfigEntry>> rates = rates();
    Map<String, TopicThrottle> topics = topics(rates, moves.keySet());
    List<String> hidden = hiddenOfOthers(rates, topics.values());
    Map<ConfigResource, Collection<AlterConfigOp>> lists = new HashMap<>();
    topics.forEach((name, topic) ->
        lists.put(
            new ConfigResource(ConfigResource.Type.TOPIC, name),
            changes(topic, moves.getOrDefault(name, List.of()), query.keepsWritable(), hidden)));
    int changed = alterRates(ThrottleRates.rateChanges(rates, hidden, query, OpType.SET));
    changed += alter(lists);
    changed += alterRates(ThrottleRates.rateChanges(rates, hidden, query, OpType.DELETE));
    List<Integer> others =
        ThrottleRates.brokers(rates, (id, rate) -> !ThrottleRates.isOwnRate(id, rate, hidden));
    return new Answer.Text(
        "configurations changed: "
            + changed
            + (others.isEmpty()
                ? ""
                : "; the brokers " + others + " keep the rates that they had"));
  }

  /**
   * Returns the changes of a topic, which Kafka applies together.
   *
   * <p>Kafka requires no more replicas in sync than a partition has, and counts those that are
   * still being added. A partition with one replica and a minimum of two would therefore refuse
   * messages until its second replica has caught up.
   */
  private static List<AlterConfigOp> changes(
      TopicThrottle topic, List<PartitionMove> moves, boolean keepsWritable, List<String> hidden) {
    List<AlterConfigOp> operations = new ArrayList<>();
    OptionalInt fewest =
        moves.stream()
            .filter(move -> keepsWritable && move.to().size() > move.from().size())
            .mapToInt(move -> move.from().size())
            .min();
    OptionalInt former = topic.targets().formerMinimum();
    if (fewest.isEmpty() && former.isPresent()) {
      int minimum = former.getAsInt();
      operations.add(
          ThrottleRates.operation(
              TopicMinimums.SETTING,
              minimum == ThrottledReplicas.INHERITED ? "" : Integer.toString(minimum)));
      former = OptionalInt.empty();
    } else if (fewest.isPresent()
        && fewest.getAsInt() < topic.minimum()
        && !topic.targets().isAll()) {
      operations.add(
          ThrottleRates.operation(TopicMinimums.SETTING, Integer.toString(fewest.getAsInt())));
      former =
          OptionalInt.of(
              former.orElse(topic.hasOwnMinimum() ? topic.minimum() : ThrottledReplicas.INHERITED));
    }
    ThrottledReplicas sources = topic.sources().with(sources(moves), hidden, OptionalInt.empty());
    ThrottledReplicas targets = topic.targets().with(targets(moves), hidden, former);
    if (!sources.equals(topic.sources())) {
      operations.add(ThrottleRates.operation(FROM, sources.text()));
    }
    if (!targets.equals(topic.targets())) {
      operations.add(ThrottleRates.operation(TO, targets.text()));
    }
    return operations;
  }

  /** Returns the replicas that the moves of a topic copy from, as PARTITION:BROKER. */
  private static List<String> sources(List<PartitionMove> moves) {
    return moves.stream()
        .flatMap(move -> move.from().stream().map(id -> move.number() + ":" + id))
        .toList();
  }

  /** Returns the replicas that they add. */
  private static List<String> targets(List<PartitionMove> moves) {
    return moves.stream()
        .flatMap(move ->
            move.to().stream()
                .filter(id -> !move.from().contains(id))
                .map(id -> move.number() + ":" + id))
        .toList();
  }

  /**
   * Also waits until each broker shows its change. A move without data ends within milliseconds,
   * and the removal would miss the rate of a broker that is behind.
   */
  private int alterRates(Map<ConfigResource, Collection<AlterConfigOp>> changes)
      throws UnansweredException, InterruptedException {
    int changed = alter(changes);
    while (changed > 0 && !ThrottleRates.areInForce(rates(), changes)) {
      if (deadline.remainingMillis() <= PAUSE_MILLIS) {
        throw new UnansweredException("a broker does not show its changed throttle yet", false);
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return changed;
  }

  private int alter(Map<ConfigResource, Collection<AlterConfigOp>> changes)
      throws UnansweredException, InterruptedException {
    changes.values().removeIf(Collection::isEmpty);
    if (!changes.isEmpty()) {
      for (var done : admin.incrementalAlterConfigs(changes).values().values()) {
        AdminFutures.await(done, "throttling", UnknownTopicOrPartitionException.class, deadline);
      }
    }
    return changes.size();
  }

  /** Returns the rates that are set for each running broker, by its id. */
  private Map<Integer, List<ConfigEntry>> rates() throws UnansweredException, InterruptedException {
    Map<Integer, List<ConfigEntry>> rates = new TreeMap<>();
    new RunningBrokers(admin, deadline)
        .settings()
        .forEach((id, config) ->
            rates.put(
                id,
                config.entries().stream()
                    .filter(entry -> ThrottleRates.RATES.contains(entry.name()))
                    .filter(entry -> entry.source() != ConfigSource.DEFAULT_CONFIG)
                    .filter(entry -> entry.source() != ConfigSource.STATIC_BROKER_CONFIG)
                    .toList()));
    return rates;
  }

  /** Returns the named topics, and all that have entries of Groundwork. */
  private Map<String, TopicThrottle> topics(
      Map<Integer, List<ConfigEntry>> rates, Set<String> named)
      throws UnansweredException, InterruptedException {
    AdminPages pages = new AdminPages(admin, deadline);
    Set<String> names = new TreeSet<>(named);
    if (rates.values().stream().anyMatch(each -> !each.isEmpty())) {
      names.addAll(pages.topicNames());
    }
    Map<String, TopicThrottle> topics = new TreeMap<>();
    pages.topicSettings(
        names,
        (name, settings) -> {
          TopicThrottle throttle = throttle(settings);
          if (named.contains(name) || throttle.hasOwnEntries()) {
            topics.put(name, throttle);
          }
        });
    return topics;
  }

  private static TopicThrottle throttle(Config topic) {
    ConfigEntry minimum = topic.get(TopicMinimums.SETTING);
    return new TopicThrottle(
        list(topic, FROM),
        list(topic, TO),
        minimum == null ? 1 : Integer.parseInt(minimum.value().strip()),
        minimum != null && minimum.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG);
  }

  private static ThrottledReplicas list(Config topic, String name) {
    ConfigEntry entry = topic.get(name);
    return ThrottledReplicas.parse(entry == null || entry.value() == null ? "" : entry.value());
  }
}
