package io.groundwork.agent;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.server.AgentDirectory;
import io.groundwork.agent.server.Server;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Preamble;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs a complete agent session in one process, so that a class-data sharing archive can be created
 * from the classes that it loads. The session is like a run that changes nothing: it only reads
 * from the machine, and writes only to its own temporary directory.
 */
final class AgentClassDataTraining {

  static void run() throws IOException {
    Path directory = Files.createTempDirectory("groundwork-training");
    try {
      serve(new AgentDirectory(directory, "none"));
    } finally {
      Files.deleteIfExists(directory.resolve("lock"));
      Files.delete(directory);
    }
  }

  private static void serve(AgentDirectory agentDirectory) throws IOException {
    PipedInputStream requests = new PipedInputStream();
    PipedInputStream replies = new PipedInputStream(1 << 20);
    FrameWriter<Request> to = new FrameWriter<>(new PipedOutputStream(requests), Request.class);
    FrameWriter<Reply> back = new FrameWriter<>(new PipedOutputStream(replies), Reply.class);
    Server.greet(back, Preamble.PROTOCOL, "none", agentDirectory);
    FrameReader<Request> reader = new FrameReader<>(requests, Request.class);
    Server server = new Server(reader, back, agentDirectory, new LiveMachine(), 60_000);
    Thread serving = new Thread(() -> serve(server), "serve");
    serving.start();
    FrameReader<Reply> from = new FrameReader<>(replies, Reply.class);
    ask(to, from);
    TrainingServer.train(tls -> askTls(to, from, tls));
    to.close();
    try {
      serving.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void serve(Server server) {
    try {
      server.run();
    } catch (IOException e) {
      System.err.println("training failed: " + e.getMessage());
    }
  }

  private static void ask(FrameWriter<Request> to, FrameReader<Reply> from) throws IOException {
    from.next(); // skips the greeting
    to.send(1, new Request.Heartbeat());
    to.send(
        2,
        new Request.CollectFacts(
            List.of(
                new PathState("/etc/hostname"),
                FileLines.all("/etc/hosts"),
                new FactRequest.MachineNames(false),
                new FactRequest.RecordOfData(),
                new PathState("/nonexistent/groundwork"))));
    to.send(3, new Request.Lock("training"));
    to.send(4, observeAll());
    to.send(
        5,
        new Request.Query(
            new PortResults.Query(
                List.of(new PortResults.Target("127.0.0.1", 1, PortResults.Protocol.FRAMES)),
                250)));
    to.send(6, new Request.Query(new NodeQuery.Srvr("127.0.0.1", 1, false, 500)));
    to.send(7, new Request.Query(new NodeQuery.ZkTree("127.0.0.1:1", List.of("/"), 0, 500)));
    to.send(8, new Request.Apply(List.of()));
    awaitReplies(from, 8);
  }

  private static void askTls(FrameWriter<Request> to, FrameReader<Reply> from, TrainingServer tls)
      throws IOException {
    String host = TrainingServer.ADDRESS;
    int millis = TrainingServer.LIMIT_MILLIS;
    PortResults.Target port = new PortResults.Target(host, tls.port(), PortResults.Protocol.TLS);
    String trusted = tls.authority().toString();
    to.send(9, new Request.Query(new PortResults.Query(List.of(port), millis)));
    to.send(10, new Request.Query(new NodeQuery.TlsServer(host, tls.port(), millis)));
    to.send(
        11, new Request.Query(new NodeQuery.TlsClient(host, tls.port(), host, trusted, millis)));
    awaitReplies(from, 3);
  }

  private static void awaitReplies(FrameReader<Reply> from, int count) throws IOException {
    for (int open = count; open > 0; ) {
      Frame<Reply> reply = from.next();
      if (reply == null) {
        throw new IOException("training ended early");
      }
      System.err.println(reply);
      open -= isLast(reply) ? 1 : 0;
    }
  }

  private static Request observeAll() throws IOException {
    try {
      return new Request.Observe(SampleResources.resources());
    } catch (ReflectiveOperationException e) {
      throw new IOException("a kind of resource has no sample", e);
    }
  }

  private static boolean isLast(Frame<Reply> frame) {
    return !(frame instanceof Frame.Control<Reply> control)
        || !(control.message() instanceof Reply.Observed);
  }

  private AgentClassDataTraining() {}

  /**
   * Creates one resource of each type by reflection, for class-data training. None of them exists
   * on the node.
   */
  static final class SampleResources {

    static List<Resource> resources() throws ReflectiveOperationException {
      List<Resource> samples = new ArrayList<>();
      for (Class<?> kind : Resource.types()) {
        samples.add((Resource) sample(kind));
      }
      return samples;
    }

    private static Object sample(Class<?> kind) throws ReflectiveOperationException {
      RecordComponent[] components = kind.getRecordComponents();
      Class<?>[] types = new Class<?>[components.length];
      Object[] values = new Object[components.length];
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        values[i] = value(components[i]);
      }
      Constructor<?> constructor = kind.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    }

    private static Object value(RecordComponent component) throws ReflectiveOperationException {
      Class<?> type = component.getType();
      if (type == boolean.class) {
        return false;
      }
      if (type == int.class) {
        return 0;
      }
      if (type == long.class) {
        return 0L;
      }
      if (type == List.class) {
        return List.of();
      }
      if (type == NodeQuery.class) {
        return new NodeQuery.Clock(0);
      }
      if (type.isEnum()) {
        return type.getEnumConstants()[0];
      }
      if (type.isRecord()) {
        return sample(type);
      }
      return type == Map.class ? Map.of() : text(component.getName());
    }

    /**
     * Returns a value that is valid for the record component of this name, since resources parse
     * modes, owners and units.
     */
    private static String text(String name) {
      return switch (name) {
        case "mode" -> "0644";
        case "owner", "group" -> "root";
        case "algorithm" -> "sha256";
        case "unit" -> "groundwork-training.service";
        default -> "/nonexistent/groundwork";
      };
    }

    private SampleResources() {}
  }
}
