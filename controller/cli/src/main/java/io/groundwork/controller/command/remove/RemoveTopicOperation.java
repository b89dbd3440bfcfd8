package io.groundwork.controller.command.remove;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafka.topics.FullBrokerRestarts;
import io.groundwork.controller.component.kafka.topics.StrayRemoval;
import io.groundwork.controller.component.kafka.topics.TopicRemoval;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.StageControl;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange.InCluster;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.bind.DidYouMean;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes one topic: shows what it holds and who reads it, refuses while it is in use, and asks for
 * consent. Kafka does not list producers, so a topic counts as written to if it grows meanwhile.
 * Consumers that assign partitions themselves are no members, so a group also counts as reading if
 * its offsets move.
 */
public record RemoveTopicOperation(String topic, boolean dryRun, UserConsent consent)
    implements Operation {
  /** Longer than the 5 s after which Kafka's consumers commit by default. */
  private static final Duration WATCHED = Duration.ofSeconds(6);

  @Override
  public void run(RunContext context) {
    requireUserTopic();
    ReviewedChange<InCluster> reviewed = connect(context, dryRun);
    PlanContext planContext = reviewed.change().planContext();
    if (context.runInputs().inventory().with(Broker.NAME).isEmpty()) {
      throw invalid(
          "no host has the role kafka", "Delete topics of other brokers with kafka-topics.sh.");
    }
    requireNoOwner(context, KafkaOwnership.known(planContext));
    StrayRemoval strays = StrayRemoval.find(new StageControl(context), planContext, topic::equals);
    if (strays.isConfirmed() && !mayBeLive(context, planContext, strays)) {
      note(context, "no running broker has the topic " + topic + ", so only its stray replicas go");
      strays.remove(dryRun, question -> reviewed.confirm(consent, question));
    } else {
      strays.report();
      removeFromCluster(context, reviewed, planContext, strays);
    }
    planContext.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  /** Connects to the hosts, and passes the review. */
  static ReviewedChange<InCluster> connect(RunContext context, boolean dryRun) {
    PlanContext planContext =
        new ClusterReader(context).read(dryRun ? Access.VERIFY : Access.CHANGE);
    if (!planContext.unreachable().isEmpty() && planContext.hostsWith(Broker.NAME).isEmpty()) {
      throw new RunAbortedException("no broker can be reached");
    }
    return new ChangeReview(context, ChangingCommand.REMOVE_TOPIC)
        .require(planContext, hosts -> new InCluster(hosts, true));
  }

  /** A client may have created a deleted topic again. If no broker runs, their disks show it. */
  private boolean mayBeLive(RunContext context, PlanContext hosts, StrayRemoval strays) {
    Brokers brokers = Brokers.of(hosts).orElseThrow();
    if (!ClusterTopics.canBeRead(brokers)) {
      return strays.hasUnconfirmed();
    }
    try {
      return !ClusterTopics.reader(brokers, context.sessionPool())
          .locate(List.of(topic))
          .byName()
          .isEmpty();
    } catch (IOException e) {
      throw refuse(
          context,
          "it cannot be read: " + e.getMessage(),
          "To delete only its stray replicas, run the command again with --stray.");
    }
  }

  private void removeFromCluster(
      RunContext context,
      ReviewedChange<?> reviewed,
      PlanContext planContext,
      StrayRemoval strays) {
    Optional<TopicOnFullDisks> full = TopicOnFullDisks.find(context, planContext, topic);
    if (full.isPresent() && !full.get().isServed()) {
      removeUnserved(context, reviewed, full.get());
      return;
    }
    Brokers brokers =
        Brokers.of(planContext)
            .filter(ClusterTopics::canBeRead)
            .orElseThrow(
                () -> refuse(context, "no broker is running", "Run install or start first."));
    try {
      TopicReader reader = ClusterTopics.reader(brokers, context.sessionPool());
      TopicAnswer.Topics topics = reader.locate(List.of(topic));
      TopicState state = topics.byName().get(topic);
      if (state != null) {
        requireNoUnlistedOwner(context, planContext, brokers);
        new TopicRemoval(brokers, topic).offlinePartitions(state).ifPresent(context::report);
        remove(context, reviewed, brokers, reader, full);
      } else {
        strays.requireAnswers();
        reportMissing(context, topics.others());
      }
    } catch (IOException e) {
      throw refuse(
          context,
          "it cannot be read: " + e.getMessage(),
          "Check the brokers with 'groundwork status', then run the command again.");
    }
  }

  void requireUserTopic() {

    Violation name = TopicValidation.name(topic);
    if (name != null) {
      throw invalid(name.message(), "Give the name of one topic, without a pattern.");
    }
    if (TopicState.INTERNAL.contains(topic)) {
      throw invalid(
          "Kafka keeps the state of its clients in this topic",
          "Give the name of one of your own topics.");
    }
  }

  private void requireNoOwner(RunContext context, KafkaOwnership owned) {
    KafkaOwnership.Topic own = owned.topic(topic).orElse(null);
    if (own != null) {
      throw refuse(context, own.use(), own.owner().release());
    }
  }

  /** Deleting a topic may be what frees a full disk, so only an internal one needs the answer. */
  private void requireNoUnlistedOwner(RunContext context, PlanContext hosts, Brokers brokers) {
    try {
      requireNoOwner(context, KafkaOwnership.of(topic, hosts, brokers, context.sessionPool()));
    } catch (IOException e) {
      String unknown = "it is unknown whether a connector or mirror needs " + topic;
      if (MirrorSelection.isExcluded(topic)) {
        throw refuse(
            context,
            unknown + ": " + e.getMessage(),
            "Check the brokers with 'groundwork status', then run the command again.");
      }
      context.report(
          Finding.warning(
              null,
              TopicChecklist.OWNERS_UNKNOWN,
              unknown,
              String.valueOf(e.getMessage()),
              "Make sure that none does."));
    }
  }

  private void reportMissing(RunContext context, List<String> others) {
    if (!isListed(context)) {
      String similar = DidYouMean.suggest(topic, others);
      throw invalid(
          "the cluster has no such topic",
          "Nothing was changed." + (similar == null ? "" : " Did you mean " + similar + "?"));
    }
    note(
        context,
        "nothing to do: "
            + topic
            + " does not exist; delete it from kafka.topics, or install creates it");
  }

  private void remove(
      RunContext context,
      ReviewedChange<?> reviewed,
      Brokers brokers,
      TopicReader reader,
      Optional<TopicOnFullDisks> full)
      throws IOException {
    TopicRemoval removal = new TopicRemoval(brokers, topic);
    TopicContents first = measure(context, reader, full);
    removal.describe(first, Instant.now()).forEach(line -> note(context, line));
    removal.comebacks(isListed(context)).forEach(context.runInputs().events()::add);
    requireUnused(context, first, first);
    watch(context);
    requireUnused(context, first, measure(context, reader, full));
    Optional<FullBrokerRestarts> restarts = full.map(TopicOnFullDisks::planRestarts);
    if (!dryRun) {
      reviewed.confirm(consent, question(restarts));
      requireUnused(context, first, measure(context, reader, full));
      context.throwIfCancelled();
      restarts.ifPresent(each -> full.orElseThrow().free(each));
    }
    delete(context, brokers);
  }

  private void removeUnserved(
      RunContext context, ReviewedChange<?> reviewed, TopicOnFullDisks full) {
    Brokers brokers = full.disks().brokers();
    requireNoUnlistedOwner(context, full.disks().hosts(), brokers);
    new TopicRemoval(brokers, topic).comebacks(isListed(context)).forEach(context::report);
    note(context, "its brokers do not answer, so its readers and producers are unknown");
    FullBrokerRestarts restarts = full.planRestarts();
    if (!dryRun) {
      reviewed.confirm(consent, question(Optional.of(restarts)));
      full.free(restarts);
    }
    delete(context, brokers);
  }

  private List<String> question(Optional<FullBrokerRestarts> restarts) {
    return Stream.concat(
            restarts.map(FullBrokerRestarts::cost).stream(),
            Stream.of("The topic " + topic + " and its messages will be deleted for good."))
        .toList();
  }

  private void delete(RunContext context, Brokers brokers) {
    TopicRemoval removal = new TopicRemoval(brokers, topic);
    if (!dryRun) {
      context.hostOutcomes().markChanged(brokers.queryHost());
      new GateRunner(context).run(List.of(removal.step()));
      new GateRunner(context).requireOpen(List.of(removal.goneGate()));
    }
    context.report(
        new Event.ResourceDone(
            brokers.queryHost(),
            Broker.NAME,
            "Remove",
            "topic " + topic,
            dryRun ? Outcome.WOULD_CHANGE : Outcome.CHANGED,
            List.of(new Difference("topic", "present", "deleted")),
            0,
            null));
  }

  /** Unknown readers do not keep a disk full, because its broker may be their coordinator. */
  private TopicContents measure(
      RunContext context, TopicReader reader, Optional<TopicOnFullDisks> full) throws IOException {
    TopicContents contents = reader.measureOnline(List.of(topic)).get(topic);
    if (contents == null) {
      throw new IOException("it has just been deleted");
    }
    if (contents.readerGap() != null && full.isEmpty()) {
      throw refuse(
          context,
          "it is unknown who reads it: " + contents.readerGap(),
          "Run groundwork start, or follow 'groundwork status', then run the command again.");
    }
    return contents;
  }

  private static void watch(RunContext context) {
    context.runInputs().ticker().pause(WATCHED);
    context.throwIfCancelled();
  }

  private void requireUnused(RunContext context, TopicContents first, TopicContents now) {
    List<String> groups =
        now.readers().stream()
            .filter(TopicContents.Reader::isActive)
            .map(TopicContents.Reader::group)
            .toList();
    if (!groups.isEmpty()) {
      throw refuse(
          context,
          "it is in use: members of " + Format.shortList(groups) + " read it",
          "Stop these consumers, then run the command again. One that was killed counts until its session ends, 45 s by default.");
    }
    List<String> moved = movedGroups(first, now);
    if (!moved.isEmpty()) {
      throw refuse(
          context,
          "it is in use: the offsets of "
              + Format.shortList(moved)
              + " have moved since this command began",
          "Stop these consumers, then run the command again. They need not be members of their group, as with Flink and Spark.");
    }
    if (!now.ends().equals(first.ends())) {
      throw refuse(
          context,
          "it is in use: messages have arrived since this command began",
          "Stop its producers, then run the command again.");
    }
  }

  /** Returns the groups that have committed another offset, or their first one. */
  private static List<String> movedGroups(TopicContents first, TopicContents now) {
    Map<String, Map<Integer, Long>> before =
        first.readers().stream()
            .collect(
                Collectors.toMap(TopicContents.Reader::group, TopicContents.Reader::committed));
    return now.readers().stream()
        .filter(each ->
            !before
                .getOrDefault(each.group(), Map.of())
                .entrySet()
                .containsAll(each.committed().entrySet()))
        .map(TopicContents.Reader::group)
        .toList();
  }

  private boolean isListed(RunContext context) {
    return TopicSettings.of(context.runInputs().inventory()).containsKey(topic);
  }

  private RunAbortedException refuse(RunContext context, String why, String next) {
    return context.refuse(null, "topic " + topic + " not deleted", why, next);
  }

  private InvalidInputException invalid(String why, String next) {
    return new InvalidInputException("--topic " + topic, why, next);
  }

  private static void note(RunContext context, String text) {
    context.note(null, Broker.NAME, text);
  }
}
