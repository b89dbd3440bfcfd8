package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicReview;
import io.groundwork.agent.topics.TopicRisk;
import io.groundwork.agent.topics.TopicWords;
import io.groundwork.agent.topics.WantedTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Topics of a Kafka cluster. They are created and changed, but never deleted, and settings that are
 * not listed stay. Nothing is changed while {@link TopicReview} refuses any of the changes.
 *
 * @param unit the unit of the broker on this node
 * @param brokers host:port of the brokers, separated by commas
 * @param topics at most {@link TopicReader#BATCH}
 */
public record KafkaTopics(
    String unit, String brokers, Route route, Part part, List<WantedTopic> topics)
    implements KafkaResource {
  private static final int CHANGE_MILLIS = 120_000;
  private static final int MILLIS_PER_TOPIC = 500;
  private static final int SHOWN = 5;
  private static final int BRIEF_MILLIS = 2000;

  /** Through which brokers the cluster is asked. */
  public enum Route {
    /** No other broker ran during the plan, so nothing is asked while this node's is stopped. */
    OWN_BROKER,
    ANY_BROKER,
    /** As ANY_BROKER, but ZooKeeper was down, so a plan does not wait long for an answer. */
    WITHOUT_ZOOKEEPER
  }

  /** Which differences the resource covers. */
  public enum Part {
    /**
     * See {@link WantedTopic#changeBeforeRestarts}. A cluster that does not answer has none of
     * them, so that the run can go on and repair it.
     */
    BEFORE_RESTARTS,
    /**
     * The same differences, before restarts whose lower default would delete messages without them.
     * A cluster that does not answer is drift, so it is asked again, or the run stops.
     */
    BEFORE_LOWER_DEFAULT,
    ALL
  }

  /**
   * The topics as a plan has read them for the part before the restarts. The other part uses the
   * same answer, and shows only what remains.
   */
  public static final class Planned {
    private final Map<String, TopicAnswer.Topics> byFirstName = new TreeMap<>();
  }

  @Override
  public String id() {
    return part == Part.ALL ? "topics" : "topic settings";
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return observe(node, new Planned(), false);
  }

  /** Returns the drift that remains after the earlier resources of a plan. */
  public Drift observe(NodeView node, Planned planned) throws IOException {
    return observe(node, planned, route == Route.WITHOUT_ZOOKEEPER);
  }

  private Drift observe(NodeView node, Planned planned, boolean isBrief) throws IOException {
    UnitState broker = node.unit(unit);
    if (route == Route.OWN_BROKER && broker.mainPid() == 0) {
      return part == Part.BEFORE_RESTARTS
          ? Drift.NONE
          : unread((name, value) -> KafkaResource.ofStopped(broker, "broker", name, value));
    }
    TopicAnswer.Topics earlier = planned.byFirstName.get(topics.get(0).name());
    TopicAnswer.Topics present;
    try {
      present = earlier == null ? read(node, isBrief) : earlier;
    } catch (IOException e) {
      return part == Part.BEFORE_RESTARTS ? Drift.NONE : unread(KafkaResource::unanswered);
    }
    planned.byFirstName.put(topics.get(0).name(), present);
    List<Difference> differences = new ArrayList<>();
    for (WantedTopic topic : topics) {
      TopicState state = present.byName().get(topic.name());
      List<Difference> own = differences(change(topic, state), state);
      if (earlier != null) {
        own.removeAll(differences(topic.changeBeforeRestarts(state), state));
      }
      differences.addAll(own);
    }
    return new Drift(differences);
  }

  private TopicAnswer.Topics read(NodeView node, boolean isBrief) throws IOException {
    return isBrief
        ? node.ask(new TopicQuery.Describe(brokers, names(), true, BRIEF_MILLIS)).orThrow()
        : reader(node).describe(names());
  }

  private Drift unread(BiFunction<String, String, Difference> difference) {
    return new Drift(
        topics.stream()
            .map(topic -> difference.apply(topic.name(), describe(topic.creation())))
            .toList());
  }

  private @Nullable TopicChange change(WantedTopic topic, @Nullable TopicState state) {
    return part == Part.ALL ? topic.change(state) : topic.changeBeforeRestarts(state);
  }

  private static List<Difference> differences(
      @Nullable TopicChange change, @Nullable TopicState state) {
    List<Difference> all = new ArrayList<>();
    if (change == null) {
      return all;
    }
    if (state == null) {
      all.add(
          new Difference(change.name(), "missing", describe(change))
              .comparedBy(
                  String.valueOf(change.partitions()),
                  String.valueOf(change.replicas()),
                  new TreeMap<>(change.settings())));
      return all;
    }
    if (change.partitions() != null) {
      String count = Integer.toString(state.partitions().size());
      all.add(new Difference(change.name() + " partitions", count, change.partitions().toString()));
    }
    if (change.replicas() != null) {
      String count = TopicWords.replicas(state);
      all.add(new Difference(change.name() + " replicas", count, change.replicas().toString()));
    }
    change
        .settings()
        .forEach((name, value) ->
            all.add(
                new Difference(
                    change.name() + " " + TopicWords.key(name),
                    seen(state, name),
                    TopicWords.value(name, value))));
    return all;
  }

  private static String seen(TopicState state, String name) {
    String value = state.setting(name);
    return value == null
        ? "default"
        : TopicWords.value(name, value) + (state.own().containsKey(name) ? "" : " (default)");
  }

  private static String describe(TopicChange creation) {
    List<String> parts = new ArrayList<>();
    if (creation.partitions() != null) {
      parts.add("partitions " + creation.partitions());
    }
    if (creation.replicas() != null) {
      parts.add("replicas " + creation.replicas());
    }
    creation
        .settings()
        .forEach(
            (name, value) -> parts.add(TopicWords.key(name) + " " + TopicWords.value(name, value)));
    return parts.isEmpty() ? "the brokers' defaults" : String.join(", ", parts);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    TopicAnswer.Topics present = reader(node).describe(names());
    TopicReview review = new TopicReview(reader(node), present, TopicReview.Moment.APPLY);
    List<TopicChange> changes = new ArrayList<>();
    List<WantedTopic> changed = new ArrayList<>();
    for (WantedTopic topic : topics) {
      TopicChange change = change(topic, present.byName().get(topic.name()));
      if (change != null) {
        review.add(topic, change);
        changes.add(change);
        changed.add(topic);
      }
    }
    List<String> refusals =
        review.risks().stream().filter(TopicRisk::isRefusal).map(TopicRisk::summary).toList();
    if (!refusals.isEmpty()) {
      throw new IOException(
          String.join("; ", refusals.subList(0, Math.min(SHOWN, refusals.size())))
              + ". None of these topics was changed; 'groundwork plan' says what to do");
    }
    if (!changes.isEmpty()) {
      int millis = CHANGE_MILLIS + MILLIS_PER_TOPIC * changes.size();
      String unused = node.change(new TopicQuery.Change(brokers, changes, millis));
      BrokerAgreement.await(new KafkaTopics(unit, brokers, route, part, changed), node);
    }
  }

  /** Returns the topics that have some of this drift. */
  public List<WantedTopic> topicsWith(Drift drift) {
    Set<String> names = new HashSet<>();
    drift.differences().forEach(each -> names.add(each.what().split(" ", 2)[0]));
    return topics.stream().filter(topic -> names.contains(topic.name())).toList();
  }

  private List<String> names() {
    return topics.stream().map(WantedTopic::name).toList();
  }

  private TopicReader reader(NodeView node) {
    return new TopicReader(brokers, node);
  }
}
