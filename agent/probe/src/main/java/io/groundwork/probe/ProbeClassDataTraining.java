package io.groundwork.probe;

import io.groundwork.agent.TrainingServer;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionCounter;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Request;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.zookeeper.KafkaZnodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Loads the classes that queries need, to create a class-data archive. The queries are sent to an
 * unused port on loopback.
 */
final class ProbeClassDataTraining {
  private static final int SHORT_MILLIS = 3000;

  static void run() throws IOException {
    String nobody = "127.0.0.1:" + closedPort();
    QueryDispatcher queryDispatcher = new QueryDispatcher();
    List<NodeQuery<?>> asked =
        List.of(
            new NodeQuery.ZkTree(nobody, List.of("/kafka/brokers/ids"), 1, SHORT_MILLIS),
            new NodeQuery.ZkRoundTrip(List.of(nobody), SHORT_MILLIS),
            new NodeQuery.ZkMembers(nobody, List.of(), "", SHORT_MILLIS),
            new KafkaQuery.Registry(nobody, SHORT_MILLIS),
            new KafkaQuery.Quorum(nobody, SHORT_MILLIS),
            new KafkaQuery.RoundTrip(Map.of("0", nobody), 1, SHORT_MILLIS));
    // At the same time, because each waits for its timeout.
    List<CompletableFuture<Answer>> answers = new ArrayList<>();
    for (NodeQuery<?> each : asked) {
      NodeQuery<?> query = travel(new Request.Query(each), Request.Query.class).query();
      answers.add(
          CompletableFuture.supplyAsync(
              () -> queryDispatcher.answer(query), task -> new Thread(task).start()));
    }
    for (CompletableFuture<Answer> answer : answers) {
      System.err.println(travel(answer.join(), Answer.class));
    }
    System.err.println(travel(new ClusterAnswer.Znodes(Map.of("/", "")), Answer.class));
    System.err.println(travel(new Answer.Text(""), Answer.class));
    count();
    KafkaClasses.load(nobody);
    TrainingServer.train(KafkaClasses::connect);
  }

  /** Runs the first query of every gate, as if a server had answered. */
  private static void count() throws IOException {
    KafkaZnodes znodes = new KafkaZnodes();
    List<Integer> all = List.of();
    for (List<Integer> each : znodes.assignment(bytes("{\"partitions\":{\"0\":[1]}}")).values()) {
      all = each;
    }
    PartitionReplicas one =
        new PartitionReplicas("t", 0, all, znodes.inSync(bytes("{\"isr\":[1]}")));
    KafkaQuery.Partitions query =
        new KafkaQuery.Partitions(
            MetadataSource.ofZooKeeper("", ""), BrokerSet.NONE, List.of(), true, 1, SHORT_MILLIS);
    PartitionCounter partitionCounter =
        new PartitionCounter(
            (KafkaQuery.Partitions) travel(new Request.Query(query), Request.Query.class).query(),
            all);
    partitionCounter.add(KafkaZnodes.minimum(bytes("{\"config\":{}}")), List.of(one));
    System.err.println(
        travel(new Answer.Partitions(all, 1, all, partitionCounter.counts()), Answer.class));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static <M> M travel(M message, Class<M> type) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new FrameWriter<>(bytes, type).send(1, message);
    Frame<M> frame = new FrameReader<>(new ByteArrayInputStream(bytes.toByteArray()), type).next();
    if (!(frame instanceof Frame.Control<M> control)) {
      throw new IOException("a message did not come back");
    }
    return control.message();
  }

  private ProbeClassDataTraining() {}

  /** Loads the classes that Kafka's producer and consumer need before they have a connection. */
  static final class KafkaClasses {

    static void load(String nobody) {
      QueryDeadline deadline = new QueryDeadline(500);
      new KafkaProducer<byte[], byte[]>(KafkaClientProperties.producer(nobody, deadline))
          .close(Duration.ZERO);
      KafkaConsumer<byte[], byte[]> consumer =
          new KafkaConsumer<>(KafkaClientProperties.consumer(nobody, deadline));
      consumer.assign(List.of(new TopicPartition("none", 0)));
      consumer.poll(Duration.ofMillis(deadline.remainingMillis()));
      consumer.close(CloseOptions.timeout(Duration.ZERO));
      loadProtocol();
    }

    static void connect(TrainingServer server) throws IOException {
      Map<String, Object> settings =
          KafkaClientProperties.admin(
              "SSL://" + TrainingServer.ADDRESS + ":" + server.port(),
              new QueryDeadline(SHORT_MILLIS));
      settings.put("ssl.keystore.location", server.key().toString());
      settings.put("ssl.truststore.location", server.authority().toString());
      Admin admin = Admin.create(settings);
      try {
        server.awaitRequest();
      } finally {
        admin.close(Duration.ZERO);
      }
    }

    /**
     * Initializes the lists of requests and errors, which refer to some 700 classes. Kafka's
     * clients need them with the first answer, which no server gives here.
     */
    private static void loadProtocol() {
      int count = ApiKeys.values().length + Errors.values().length;
      System.err.println("requests and errors: " + count);
    }

    private KafkaClasses() {}
  }
}
