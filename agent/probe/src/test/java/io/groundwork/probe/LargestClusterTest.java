package io.groundwork.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.ConsumerGroups;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Reply;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.PartitionSnapshot;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.cluster.ClusterContents;
import io.groundwork.probe.cluster.ConsumerLagReader;
import io.groundwork.probe.cluster.KafkaMetadataReader;
import io.groundwork.probe.cluster.ProcessReports;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.TopicMeasurement;
import io.groundwork.probe.topics.TopicMinimums;
import io.groundwork.probe.topics.TopicStates;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * Reads a cluster at the {@link ClusterLimits} in a process with the probe's heap, and passes the
 * answers through one with the agent's.
 */
class LargestClusterTest {
  private static final int TOPICS = 1000;
  private static final int PARTITIONS_OF_TOPIC = ClusterLimits.PARTITIONS / TOPICS;
  private static final int QUERY_MILLIS = 600_000;

  @Test
  void allAnswersFitIntoTheHeapsOfProbeAndAgent() throws Exception {
    List<Process> processes =
        ProcessBuilder.startPipeline(
            List.of(NodeHeaps.probe(Reads.class), NodeHeaps.agent(Forwards.class)));
    try {
      assertThat(processes.get(1).inputReader(StandardCharsets.UTF_8).lines())
          .containsExactly(
              "counted 250000",
              "lag 2500000",
              "directories 30",
              "located 250000",
              "assigned 250000",
              "described 250000",
              "measured 2500000",
              "named 250000",
              "offsets 250000",
              "minimums 50000");
    } finally {
      processes.forEach(Process::destroyForcibly);
    }
  }

  @Test
  void oneMorePartitionIsNotListedUnlessMostAreLeftOut() throws Exception {
    GeneratedKafka kafka = new GeneratedKafka(1, ClusterLimits.PARTITIONS + 1);
    kafka.withoutLeader.add(new TopicPartition(GeneratedKafka.topic(0), 7));
    KafkaLayouts layouts = new KafkaLayouts(kafka.admin(), new QueryDeadline(QUERY_MILLIS));

    assertThatThrownBy(() -> layouts.read(new KafkaQuery.Layout(Map.of(), List.of(), QUERY_MILLIS)))
        .isInstanceOfSatisfying(
            UnansweredException.class, e -> assertThat(e.isPermanent()).isTrue())
        .hasMessageStartingWith("the cluster has more than 250,000 partitions");
    assertThat(
            layouts
                .read(
                    new KafkaQuery.Layout(
                        Map.of(), List.of(), KafkaQuery.Layout.Selection.UNHEALTHY, QUERY_MILLIS))
                .partitions())
        .extracting(PartitionLayout::number)
        .containsExactly(7);
  }

  /** Stands in for the probe. */
  static final class Reads {
    private Reads() {}

    public static void main(String[] arguments) throws Exception {
      FrameWriter<Answer> out =
          new FrameWriter<>(new FileOutputStream(FileDescriptor.out), Answer.class);
      GeneratedKafka kafka = new GeneratedKafka(TOPICS, PARTITIONS_OF_TOPIC);
      // Five groups read everything, and 500 read ten topics each.
      for (int at = 0; at < 505; at++) {
        int first = at < 5 ? 0 : at % 100 * 10;
        kafka.group(
            "group-" + (1000 + at), first, at < 5 ? TOPICS : first + 10, GeneratedKafka.END - 1);
      }
      Admin admin = kafka.admin();
      QueryDeadline time = new QueryDeadline(QUERY_MILLIS);
      MetadataSource source = MetadataSource.ofBrokers("");
      KafkaMetadataReader reader = new KafkaMetadataReader(admin, time);
      List<String> topics = List.copyOf(reader.topicNames());
      BrokerSet all = new BrokerSet(List.of(), true);

      // status has two snapshots while it reads the lag.
      List<PartitionSnapshot> snapshots =
          new ArrayList<>(List.of(reader.snapshot(true), reader.snapshot(false)));
      out.sendLong(
          1,
          snapshots
              .get(0)
              .countByHealth(
                  new KafkaQuery.Partitions(source, all, List.of(), true, 100, QUERY_MILLIS)));
      out.sendLong(1, new ConsumerLagReader(admin, time).read(kafka.groups.size()));
      out.sendLong(
          1, new ProcessReports(admin, time).offlineDirectories(snapshots.get(1).registered()));
      snapshots.clear();
      out.sendLong(
          1,
          new KafkaLayouts(admin, time)
              .read(new KafkaQuery.Layout(Map.of(), List.of(), QUERY_MILLIS)));
      out.sendLong(
          1, reader.listAssignments(new KafkaQuery.Assignments(source, all, QUERY_MILLIS)));
      out.sendLong(
          1,
          new TopicStates(admin, time)
              .read(new TopicQuery.Describe("", topics, true, QUERY_MILLIS)));
      out.sendLong(
          1,
          new TopicMeasurement(admin, time)
              .read(new TopicQuery.Measure("", topics, Map.of(), false, QUERY_MILLIS)));
      MigrationAnswer.Names names = new ClusterContents(admin, time).names();
      out.sendLong(1, names);
      out.sendLong(
          1,
          new ClusterContents(admin, time)
              .offsets(
                  new MigrationQuery.Offsets(
                      "", names.groups(), names.partitions(), QUERY_MILLIS)));
      // All settings of this many topics would not fit at once.
      Admin many = new GeneratedKafka(50_000, 1).admin();
      Set<String> manyTopics = new AdminPages(many, time).topicNames();
      int minimums = new TopicMinimums(many, time).ofTopics(manyTopics, List.of()).size();
      out.sendLong(1, new Answer.Text("minimums " + minimums));
    }
  }

  /**
   * Stands in for the agent, which decodes each answer and encodes it again. Prints what they hold.
   */
  static final class Forwards {
    private Forwards() {}

    public static void main(String[] arguments) throws IOException {
      FrameReader<Answer> in = new FrameReader<>(System.in, Answer.class);
      FrameWriter<Reply> out = new FrameWriter<>(OutputStream.nullOutputStream(), Reply.class);
      for (Frame<Answer> frame = in.next(); frame != null; frame = in.next()) {
        Answer answer = ((Frame.Control<Answer>) frame).message();
        out.sendLong(1, new Reply.Answered(answer));
        System.out.println(summary(answer));
      }
    }

    private static String summary(Answer answer) {
      return switch (answer) {
        case Answer.Partitions partitions ->
            "counted " + sum(partitions.counts(), Answer.PartitionCount::partitionCount);
        case ConsumerGroups groups ->
            "lag " + sum(groups.behind().first(), ConsumerGroups.Group::lag);
        case Answer.OfflineDirectories directories ->
            "directories " + directories.byBroker().size();
        case Answer.Layout layout ->
            "located " + sum(layout.partitions(), each -> each.bytes().contains(0L) ? 0 : 1);
        case Answer.AssignedPartitions assigned -> "assigned " + assigned.partitions().size();
        case TopicAnswer.Topics topics ->
            "described " + sum(topics.byName().values(), each -> each.partitions().size());
        case TopicAnswer.Contents contents ->
            "measured "
                + sum(
                    contents.byName().values(),
                    topic -> sum(topic.readers(), each -> each.committed().size()));
        case MigrationAnswer.Names names -> "named " + names.partitions();
        case MigrationAnswer.OffsetPage page ->
            "offsets " + sum(page.groups(), MigrationAnswer.GroupOffsets::count);
        default -> ((Answer.Text) answer).text();
      };
    }

    private static <T> long sum(Collection<T> all, ToLongFunction<T> value) {
      return all.stream().mapToLong(value).sum();
    }
  }
}
