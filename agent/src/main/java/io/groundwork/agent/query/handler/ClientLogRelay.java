package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the log of the probes' clients to the controller, once that has asked for it. It travels
 * in frames, because a sudo that needs a terminal leaves the agent no stderr of its own.
 */
public final class ClientLogRelay {
  private static final int MOST_LINE = 16 << 10;

  private volatile @Nullable Sink sink;

  /** Receives the lines. */
  public interface Sink {
    void send(String line) throws IOException;
  }

  public void sendTo(Sink receiver) {
    sink = receiver;
  }

  /** Starts a probe, whose command begins with the path of Java. */
  Process start(ProcessBuilder probe) throws IOException {
    Sink receiver = sink;
    if (receiver == null) {
      return probe.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }
    probe
        .command()
        .addAll(
            1,
            List.of(
                "-Dslf4j.provider=io.groundwork.probe.ClientLog",
                "-Dslf4j.internal.verbosity=WARN"));
    Process process = probe.start();
    DaemonThreads.start("client log", () -> relay(process, receiver));
    return process;
  }

  private static void relay(Process process, Sink receiver) {
    try (BufferedReader log = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = log.readLine(); line != null; line = log.readLine()) {
        receiver.send(line.substring(0, Math.min(line.length(), MOST_LINE)));
      }
    } catch (IOException e) {
      System.err.println("the log of the clients ends: " + e.getMessage());
    }
  }
}
