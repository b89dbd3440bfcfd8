package io.groundwork.agent;

import io.groundwork.agent.download.ProxyLogin;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.agent.server.AgentDirectory;
import io.groundwork.agent.server.Server;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.Preamble;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Runs the agent on a node: {@code Agent DIGEST PROBE_DIGEST [HOME]}. It exchanges frames with the
 * controller over standard input and output, logs to standard error, and exits when its input ends.
 * {@code --viewer} in place of the digest lets it answer only a viewer's questions. {@code Agent
 * --train} loads the classes that a normal run needs, to create a class-data sharing archive.
 */
public final class Agent {
  /** Time in milliseconds without any message from the controller after which the agent exits. */
  private static final int SILENCE = Integer.getInteger("groundwork.silence", 30_000);

  private Agent() {}

  public static void main(String[] arguments) {
    // Standard output carries frames only. Anything else that the JVM prints goes to the log.
    FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    System.setOut(System.err);
    ProxyLogin.allowForHttps();
    int exit = 0;
    try {
      if (arguments[0].equals("--train")) {
        AgentClassDataTraining.run();
      } else {
        serve(out, arguments);
      }
    } catch (IOException e) {
      System.err.println("the connection to your machine failed: " + e.getMessage());
      exit = 1;
    }
    // Halts without waiting for other threads: those still running only read.
    Runtime.getRuntime().halt(exit);
  }

  private static void serve(FileOutputStream out, String[] arguments) throws IOException {
    AgentDirectory agentDirectory =
        new AgentDirectory(
            Path.of(arguments.length > 2 ? arguments[2] : RecordStore.FOLDER), arguments[1]);
    ViewerGuard viewer = arguments[0].equals(ViewerFiles.OPTION) ? guard() : null;
    out.write(Preamble.TEXT.getBytes(StandardCharsets.US_ASCII));
    FrameWriter<Reply> writer = new FrameWriter<>(out, Reply.class);
    Server.greet(writer, Preamble.PROTOCOL, arguments[0], agentDirectory);
    FileInputStream in = new FileInputStream(FileDescriptor.in);
    FrameReader<Request> reader = new FrameReader<>(in, Request.class);
    new Server(reader, writer, agentDirectory, new LiveMachine(), SILENCE, viewer).run();
  }

  private static ViewerGuard guard() throws IOException {
    return new ViewerGuard(
        ViewerFiles.readScope(new LiveView())
            .orElseThrow(() -> new IOException(ViewerFiles.SCOPE + " is damaged")));
  }
}
