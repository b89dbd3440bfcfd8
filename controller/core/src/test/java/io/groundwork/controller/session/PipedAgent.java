package io.groundwork.controller.session;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.agent.condition.ConditionCollector;
import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.Node.ArchiveFetcher;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.server.AgentDirectory;
import io.groundwork.agent.server.Machine;
import io.groundwork.agent.server.Server;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Preamble;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.controller.fixture.FactsBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the agent's server in this process, connected by pipes. A request for a diagnosis fetches a
 * tarball instead.
 */
final class PipedAgent implements Machine {
  static final String DIGEST = "0123abcd";
  static final int RIGHTS = 50_000;
  static final FactRequest.WholeFile LARGE_FILE = new FactRequest.WholeFile("/etc/exports");
  static final int LARGE_BYTES = 2 << 20;
  private ArchiveFetcher fetcher;

  /**
   * Starts an agent whose output passes through the given fault, and returns the controller's end
   * of the connection.
   */
  static AgentChannel start(Path home, UnaryOperator<InputStream> fault) throws IOException {
    Pipe down = Pipe.open();
    Pipe up = Pipe.open();
    InputStream requests = Channels.newInputStream(down.source());
    OutputStream toAgent = Channels.newOutputStream(down.sink());
    InputStream replies = Channels.newInputStream(up.source());
    FrameWriter<Reply> writer = new FrameWriter<>(Channels.newOutputStream(up.sink()), Reply.class);
    DaemonThreads.start("agent", () -> serve(requests, writer, new AgentDirectory(home, "")));
    InputStream log = new ByteArrayInputStream(new byte[0]);
    return new AgentChannel(fault.apply(replies), toAgent, log, replies);
  }

  private static void serve(
      InputStream requests, FrameWriter<Reply> writer, AgentDirectory agentDirectory) {
    try {
      Server.greet(writer, Preamble.PROTOCOL, DIGEST, agentDirectory);
      FrameReader<Request> reader = new FrameReader<>(requests, Request.class);
      new Server(reader, writer, agentDirectory, new PipedAgent(), 30_000).run();
    } catch (IOException e) {
      System.err.println("the piped agent ends: " + e.getMessage());
    }
  }

  @Override
  public NodeView view(List<Resource> resources, Function<NodeQuery<?>, Answer> queryHandler) {
    return resources.stream().anyMatch(KafkaAccounts.class::isInstance)
        ? new ManyRights()
        : new LiveView();
  }

  /** A node with a running broker, whose cluster has {@link #RIGHTS} rights. */
  private static final class ManyRights extends LiveView {
    @Override
    public UnitState unit(String name) {
      return new UnitState("loaded", "active", "running", 7, "enabled", false);
    }

    @Override
    public Answer send(NodeQuery.ReadOnly<?> query) {
      return new ClusterAnswer.Accounts(
          IntStream.range(0, RIGHTS)
              .mapToObj(
                  number -> "billing-service may read topic shop.orders.authorized.v" + number)
              .collect(Collectors.toMap(right -> right, right -> "granted")));
    }
  }

  @Override
  public Node node(ArchiveFetcher fetcher, Function<NodeQuery<?>, Answer> asker) {
    this.fetcher = fetcher;
    return new LiveNode(fetcher, asker);
  }

  @Override
  public Facts facts(List<FactRequest<?>> requests) {
    FactsBuilder facts = new FactsBuilder("h", "10.0.0.1");
    if (requests.contains(LARGE_FILE)) {
      facts.file(LARGE_FILE.path(), "#".repeat(LARGE_BYTES));
    }
    return facts.build(requests);
  }

  @Override
  public Condition conditions(ConditionRequest conditionRequest) throws IOException {
    return new ConditionCollector().collect(conditionRequest);
  }

  /**
   * Fetches the tarball whose digest is given as unit name, and returns the number of bytes
   * received.
   */
  @Override
  public Symptoms diagnose(DiagnosisRequest diagnosisRequest) {
    byte[] buffer = new byte[128 << 10];
    long sum = 0;
    try (InputStream in = fetcher.fetch(diagnosisRequest.unit())) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        sum += count;
      }
      return Symptoms.unavailable(sum + " bytes");
    } catch (IOException e) {
      return Symptoms.unavailable("failed: " + e.getMessage());
    }
  }
}
