package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.query.Answer;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/** Reads and writes the records of mirrors in a cluster. */
record MirrorRecords(ClusterClient cluster) {
  /** Uncompressed, because the probe has no codecs; the small segments let compaction work. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "cleanup.policy",
          "compact",
          "compression.type",
          "uncompressed",
          "segment.bytes",
          Integer.toString(16 << 20));

  private static final int REPLICAS = 3;

  /** Returns the records by name; none if the user cannot see their topic. */
  SortedMap<String, MirrorRecord> read() throws UnansweredException, InterruptedException {
    Map<String, String> texts = new HashMap<>();
    cluster.read(
        cluster.bounds(cluster.topics(MirrorRecord.TOPIC::equals).values()),
        message -> {
          String name = new String(message.key(), StandardCharsets.UTF_8);
          if (message.value() == null) {
            texts.remove(name);
          } else {
            texts.put(name, new String(message.value(), StandardCharsets.UTF_8));
          }
          return true;
        });
    SortedMap<String, MirrorRecord> records = new TreeMap<>();
    for (Map.Entry<String, String> each : texts.entrySet()) {
      try {
        records.put(each.getKey(), MirrorRecord.parse(each.getKey(), each.getValue()));
      } catch (IllegalArgumentException e) {
        throw new UnansweredException(
            "the record of the mirror "
                + each.getKey()
                + " in "
                + MirrorRecord.TOPIC
                + " cannot be read: "
                + e.getMessage(),
            true);
      }
    }
    return records;
  }

  Answer.Text store(String name, @Nullable MirrorRecord stored)
      throws UnansweredException, InterruptedException {
    if (cluster.topics(MirrorRecord.TOPIC::equals).isEmpty()) {
      int brokers =
          cluster.get(cluster.admin().describeCluster().nodes(), "listing brokers").size();
      NewTopic topic =
          new NewTopic(MirrorRecord.TOPIC, 1, (short) Math.min(REPLICAS, brokers))
              .configs(SETTINGS);
      boolean unused =
          cluster.succeeds(
              cluster.admin().createTopics(List.of(topic)).all(),
              "creating " + MirrorRecord.TOPIC,
              TopicExistsException.class);
    }
    byte[] value = stored == null ? null : stored.text().getBytes(StandardCharsets.UTF_8);
    try (KafkaProducer<byte[], byte[]> producer = cluster.newProducer()) {
      producer
          .send(
              new ProducerRecord<>(
                  MirrorRecord.TOPIC, 0, name.getBytes(StandardCharsets.UTF_8), value))
          .get();
    } catch (ExecutionException e) {
      throw new UnansweredException(
          "writing to " + MirrorRecord.TOPIC + " failed: " + ClientErrors.describe(e), false);
    }
    return new Answer.Text("recorded in " + MirrorRecord.TOPIC);
  }
}
