package io.groundwork.probe.topics;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Validates, creates, changes and deletes topics, many with one request. */
public final class TopicChanges {
  /** Partitions for each request. Kafka's controller refuses more than 10,000 records at once. */
  private static final int BATCH = 500;

  private static final long PAUSE_MILLIS = 250;

  /** The time that must remain for a change after a wait for the quota. */
  private static final long CHANGE_MILLIS = 10_000;

  private final Admin admin;
  private final QueryDeadline deadline;

  public TopicChanges(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Returns Kafka's reasons against changes, without spending the {@link MutationQuota}. */
  public TopicAnswer.Rejections validate(List<TopicChange> changes)
      throws UnansweredException, InterruptedException {
    boolean isLimited =
        changes.stream().anyMatch(change -> change.isNew() || change.partitions() != null)
            && MutationQuota.applies(admin, deadline);
    Map<String, String> rejections = new TreeMap<>();
    for (List<TopicChange> batch : batches(changes)) {
      send(isLimited ? batch.stream().map(TopicChanges::withoutCost).toList() : batch, true)
          .forEach((topic, why) -> {
            if (!(why instanceof ThrottlingQuotaExceededException)
                && !(isLimited && why instanceof InvalidReplicationFactorException)) {
              rejections.put(topic, ClientErrors.describe(why));
            }
          });
    }
    return new TopicAnswer.Rejections(rejections);
  }

  /**
   * Controllers charge the quota for a validation, too, as its last step. They check the name and
   * the settings of a new topic before its replicas, so an impossible number of these ends it
   * early.
   */
  private static TopicChange withoutCost(TopicChange change) {
    return change.isNew()
        ? new TopicChange(change.name(), true, 1, (int) Short.MAX_VALUE, change.settings())
        : new TopicChange(change.name(), false, null, null, change.settings());
  }

  public Answer.Text apply(List<TopicChange> changes)
      throws UnansweredException, InterruptedException {
    for (List<TopicChange> batch : batches(changes)) {
      List<TopicChange> left = batch;
      while (!left.isEmpty()) {
        Map<String, ApiException> refusals = send(left, false);
        for (Map.Entry<String, ApiException> each : refusals.entrySet()) {
          if (!(each.getValue() instanceof ThrottlingQuotaExceededException)) {
            String why = ClientErrors.describe(each.getValue());
            throw new UnansweredException(each.getKey() + ": " + why, true);
          }
        }
        left = left.stream().filter(change -> refusals.containsKey(change.name())).toList();
        if (!left.isEmpty()
            && refusals.get(left.get(0).name()) instanceof ThrottlingQuotaExceededException quota) {
          awaitQuota("changing topic " + left.get(0).name(), quota);
        }
      }
      awaitLeaders(batch);
    }
    return new Answer.Text("topics created or changed: " + changes.size());
  }

  public Answer delete(String topic) throws UnansweredException, InterruptedException {
    String doing = "deleting " + topic;
    var options = new DeleteTopicsOptions().retryOnQuotaViolation(false);
    while (true) {
      ApiException refusal = refusal(admin.deleteTopics(List.of(topic), options).all(), doing);
      if (refusal instanceof ThrottlingQuotaExceededException quota) {
        awaitQuota(doing, quota);
      } else {
        return refusal == null
            ? new Answer.Text("Kafka deletes " + topic)
            : new Answer.Failure(
                "Kafka does not delete " + topic + ": " + ClientErrors.describe(refusal), true);
      }
    }
  }

  /** Waits until the quota allows a change again; fails at once if that takes too long. */
  private void awaitQuota(String doing, ThrottlingQuotaExceededException refusal)
      throws UnansweredException, InterruptedException {
    long millis = Math.max(PAUSE_MILLIS, refusal.throttleTimeMs());
    if (millis + CHANGE_MILLIS > deadline.remainingMillis()) {
      throw new UnansweredException(MutationQuota.describe(doing, refusal), true);
    }
    Thread.sleep(millis);
  }

  private static List<List<TopicChange>> batches(List<TopicChange> changes) {
    List<List<TopicChange>> batches = new ArrayList<>();
    long size = BATCH;
    for (TopicChange change : changes) {
      int partitions = Objects.requireNonNullElse(change.partitions(), 1);
      if (size + partitions > BATCH) {
        batches.add(new ArrayList<>());
        size = 0;
      }
      batches.get(batches.size() - 1).add(change);
      size += partitions;
    }
    return batches;
  }

  /** Sends the changes, and returns why Kafka has rejected some, by topic. */
  private Map<String, ApiException> send(List<TopicChange> batch, boolean validateOnly)
      throws UnansweredException, InterruptedException {
    List<NewTopic> topics = new ArrayList<>();
    Map<String, NewPartitions> partitions = new HashMap<>();
    Map<ConfigResource, Collection<AlterConfigOp>> settings = new HashMap<>();
    for (TopicChange change : batch) {
      if (change.isNew()) {
        topics.add(newTopic(change));
        continue;
      }
      if (change.partitions() != null) {
        partitions.put(change.name(), NewPartitions.increaseTo(change.partitions()));
      }
      if (!change.settings().isEmpty()) {
        settings.put(
            new ConfigResource(ConfigResource.Type.TOPIC, change.name()), operations(change));
      }
    }
    List<Map.Entry<String, KafkaFuture<Void>>> results = new ArrayList<>();
    if (!topics.isEmpty()) {
      var options =
          new CreateTopicsOptions().validateOnly(validateOnly).retryOnQuotaViolation(false);
      results.addAll(admin.createTopics(topics, options).values().entrySet());
    }
    if (!partitions.isEmpty()) {
      var options =
          new CreatePartitionsOptions().validateOnly(validateOnly).retryOnQuotaViolation(false);
      results.addAll(admin.createPartitions(partitions, options).values().entrySet());
    }
    if (!settings.isEmpty()) {
      admin
          .incrementalAlterConfigs(settings, new AlterConfigsOptions().validateOnly(validateOnly))
          .values()
          .forEach((topic, result) -> results.add(Map.entry(topic.name(), result)));
    }
    Map<String, ApiException> rejections = new TreeMap<>();
    for (Map.Entry<String, KafkaFuture<Void>> result : results) {
      String doing = (validateOnly ? "validating topic " : "changing topic ") + result.getKey();
      ApiException rejection = refusal(result.getValue(), doing);
      if (rejection != null) {
        rejections.put(result.getKey(), rejection);
      }
    }
    return rejections;
  }

  private static NewTopic newTopic(TopicChange change) {
    Optional<Short> replicas = Optional.ofNullable(change.replicas()).map(Integer::shortValue);
    return new NewTopic(change.name(), Optional.ofNullable(change.partitions()), replicas)
        .configs(change.settings());
  }

  private static List<AlterConfigOp> operations(TopicChange change) {
    return change.settings().entrySet().stream()
        .map(each -> new ConfigEntry(each.getKey(), each.getValue()))
        .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
        .toList();
  }

  /**
   * Returns why Kafka has said no; null if it has agreed, or the topic is gone.
   *
   * @throws UnansweredException if it has said neither
   */
  private @Nullable ApiException refusal(KafkaFuture<Void> result, String doing)
      throws UnansweredException, InterruptedException {
    try {
      result.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      Throwable cause = ClientErrors.root(e);
      if (cause instanceof ApiException refusal
          && (cause instanceof ThrottlingQuotaExceededException
              || !(cause instanceof RetriableException))) {
        return refusal;
      }
      AdminFutures.await(result, doing, UnknownTopicOrPartitionException.class, deadline);
    }
    return null;
  }

  /** Waits until the leaders of new topics answer, so that brokers are not flooded. */
  private void awaitLeaders(List<TopicChange> batch)
      throws UnansweredException, InterruptedException {
    List<String> created =
        batch.stream().filter(TopicChange::isNew).map(TopicChange::name).toList();
    while (!created.isEmpty() && !leadersAnswer(created)) {
      if (deadline.isExpired()) {
        throw new UnansweredException(
            "not all brokers know the new topics after " + deadline.totalMillis() + " ms", false);
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** Each request may go to another broker, and one that is busy does not know the topics yet. */
  private boolean leadersAnswer(List<String> created)
      throws UnansweredException, InterruptedException {
    AdminPages pages = new AdminPages(admin, deadline);
    List<TopicPartition> partitions = new ArrayList<>();
    pages.topics(
        created,
        topic ->
            topic
                .partitions()
                .forEach(
                    each -> partitions.add(new TopicPartition(topic.name(), each.partition()))));
    return partitions.stream().map(TopicPartition::topic).distinct().count() == created.size()
        && pages.offsets(
            partitions,
            partition -> OffsetSpec.latest(),
            List.of(UnknownTopicOrPartitionException.class),
            (partition, end) -> {});
  }
}
