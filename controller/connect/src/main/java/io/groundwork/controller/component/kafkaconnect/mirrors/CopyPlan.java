package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.mirror.TopicConfigs;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicWords;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the copies of a mirror need, by {@link CopyRules}, to have the cleanup and limits of their
 * sources.
 */
final class CopyPlan {
  private final Mirror mirror;
  private final NodeQueries nodeQueries;
  private final CopyRules rules;
  private final List<TopicChange> changes = new ArrayList<>();
  private final List<Difference> drift = new ArrayList<>();
  private final List<String> otherCleanups = new ArrayList<>();
  private final List<String> cleanupLines = new ArrayList<>();
  private final List<String> statedTooLow = new ArrayList<>();
  private final List<String> notInstalled = new ArrayList<>();
  private boolean mayDeleteMessages;

  /** Which existing copies get {@link CopyRules#headroom}. */
  enum Headroom {
    /** Those that change anyway. A mirror that works has no drift. */
    CHANGED,
    ALL
  }

  /** Creates a plan with nothing to do. */
  CopyPlan(Mirror mirror, NodeQueries nodeQueries) {
    this.mirror = mirror;
    this.nodeQueries = nodeQueries;
    this.rules = CopyRules.of(mirror.listed().inventory());
  }

  /**
   * Does the same as {@link #compare}, unless the mirror has no record, has failed over, or had
   * another source.
   */
  CopyPlan compareRecorded(Predicate<String> topics, Headroom headroom) throws IOException {
    MirrorRecord stored = mirror.stored(nodeQueries).orElse(null);
    if (stored == null
        || stored.failover() != null
        || !stored.prefix().equals(mirror.selection().prefix())) {
      return this;
    }
    String source = mirror.readSource(nodeQueries).orThrow().clusterId();
    return stored.origin().is(source, mirror.route().source().servers())
        ? compare(topics.and(stored.topics()::matches), headroom)
        : this;
  }

  /**
   * Adds what the copies of some selected topics need.
   *
   * @throws IOException if a cluster does not answer
   */
  CopyPlan compare(Predicate<String> topics, Headroom headroom) throws IOException {
    MirrorSelection selection = mirror.selection();
    Map<String, TopicConfigs> sources =
        nodeQueries
            .ask(
                mirror.host(),
                new MirrorQuery.ReadConfigs(
                    mirror.route().source(), selection, Mirror.QUERY_MILLIS))
            .orThrow()
            .byTopic();
    sources.keySet().removeIf(topics.negate());
    Map<String, TopicConfigs> copies = mirror.standby(nodeQueries).configs(selection);
    for (Map.Entry<String, TopicConfigs> each : sources.entrySet()) {
      String name = selection.prefix() + each.getKey();
      TopicConfigs source = each.getValue();
      TopicConfigs copy = copies.get(name);
      if (copy != null) {
        compareCopy(name, source, copy, headroom);
      } else if (!rules.standby().topics().containsKey(name)) {
        changes.add(new TopicChange(name, true, source.partitions(), null, rules.creation(source)));
      }
    }
    return this;
  }

  private void compareCopy(String name, TopicConfigs source, TopicConfigs copy, Headroom headroom)
      throws IOException {
    Map<String, String> settings = rules.missingSettings(name, source, copy);
    mayDeleteMessages |= !settings.keySet().stream().allMatch(CopyRules::isLimit);
    if (rules.lacksStatedRetention(name, source, copy)) {
      notInstalled.add(name);
    }
    var policy = new TopicReader.PolicyChange(copy.policy(), copy.with(settings).policy());
    if (settings.containsKey(TopicState.CLEANUP)
        && !ClusterTopics.reader(mirror.workers().brokers(), nodeQueries)
            .deletions(Map.of(name, policy))
            .isEmpty()) {
      settings.remove(TopicState.CLEANUP);
      settings.putAll(rules.unlimitedRetention(name, source, copy));
      otherCleanups.add(name + " (" + cleanup(copy) + " instead of " + cleanup(source) + ")");
      cleanupLines.add(name + ": {cleanup: " + cleanup(source) + "}");
    }
    if (!settings.isEmpty() || headroom == Headroom.ALL) {
      settings.putAll(rules.headroom(name, source, copy));
    }
    if (!settings.isEmpty()) {
      changes.add(new TopicChange(name, false, null, null, settings));
    }
    settings.forEach((key, value) ->
        drift.add(
            new Difference(
                name + " " + TopicWords.key(key),
                shown(key, copy.values().getOrDefault(key, "-1")),
                shown(key, value))));
    rules
        .statedTooLow(name, source, copy)
        .forEach(key ->
            statedTooLow.add(
                name
                    + " ("
                    + key
                    + ", in the source "
                    + shown(key, Long.toString(source.limit(key)))
                    + ")"));
  }

  private static String cleanup(TopicConfigs topic) {
    return topic.policy().compacts() && topic.policy().deletes()
        ? "compact+delete"
        : topic.policy().cleanup();
  }

  private static String shown(String key, String value) {
    return value.equals(Long.toString(Long.MAX_VALUE)) ? "unlimited" : TopicWords.value(key, value);
  }

  List<TopicChange> changes() {
    return changes;
  }

  /**
   * Returns the changes of existing copies. A missing one is no drift: MirrorMaker may be about to
   * create it.
   */
  List<Difference> drift() {
    return drift;
  }

  /**
   * Returns an error if a copy may delete what its source keeps. A lower limit only stops the
   * mirror, which a fail-over notices.
   */
  Level severity(Level ofLimits) {
    return mayDeleteMessages || !notInstalled.isEmpty() ? Level.ERROR : ofLimits;
  }

  /** Returns all that is wrong with existing copies. */
  List<Finding> findings(Level level) {
    List<String> changed =
        Stream.concat(
                changes.stream().filter(each -> !each.isNew()).map(TopicChange::name),
                notInstalled.stream())
            .distinct()
            .toList();
    return Stream.concat(
            finding(
                level,
                "copies without the cleanup or limits of their source: ",
                changed,
                "they can delete what the source keeps, or refuse a message, which stops the mirror",
                "Run 'groundwork install'; 'groundwork plan' shows the settings. To keep a shorter retention, state it in kafka.topics."),
            objections(level).stream())
        .toList();
  }

  /** Returns what only an edit of the inventory can put right. */
  List<Finding> objections(Level level) {
    return Stream.concat(
            finding(
                level,
                "copies with another cleanup than their source: ",
                otherCleanups,
                "the source's cleanup would delete messages here, so the inventory must ask for it",
                "Add to kafka.topics: "
                    + NameSample.of(cleanupLines)
                    + ", and run 'groundwork install'. Or state the present cleanup there, to keep it."),
            finding(
                level,
                "copies with a lower limit than their source: ",
                statedTooLow,
                "one message beyond it stops the mirror",
                "Delete this property from kafka.topics, and run 'groundwork install'."))
        .toList();
  }

  private Stream<Finding> finding(
      Level level, String seen, List<String> names, String why, String next) {
    return names.isEmpty()
        ? Stream.of()
        : Stream.of(
            new Finding(
                null,
                ConnectChecklist.NAMED_MIRROR.about(mirror.name()),
                level,
                seen + NameSample.of(names),
                why,
                next,
                false));
  }

  /** Makes the changes, from a broker's host: the mirror's accounts may not alter settings. */
  Verdict apply(NodeChanges nodeChanges) throws IOException {
    Brokers brokers = mirror.workers().brokers();
    for (List<TopicChange> batch : TopicReader.batches(changes)) {
      var _ =
          nodeChanges
              .change(
                  brokers.queryHost(),
                  new TopicQuery.Change(
                      brokers.servers(), batch, Mirror.QUERY_MILLIS + 500 * batch.size()))
              .orThrow();
    }
    long created = changes.stream().filter(TopicChange::isNew).count();
    return new Verdict.Pass(created + " created, " + (changes.size() - created) + " changed");
  }
}
