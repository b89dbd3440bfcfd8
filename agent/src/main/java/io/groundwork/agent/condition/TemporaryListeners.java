package io.groundwork.agent.condition;

import io.groundwork.agent.condition.Condition.PortEndpoint;
import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.node.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Listens temporarily on unused ports, so that other hosts can test connections to them. The
 * listeners close on request, after their time limit, or with the agent, whichever comes first.
 */
public final class TemporaryListeners implements AutoCloseable {
  private static final int BACKLOG = 200;

  /** Room for what a test of large packets sends, whatever the default of the kernel is. */
  private static final int RECEIVED_BYTES = 1 << 17;

  private final List<ServerSocket> open = new ArrayList<>();
  private long generation;

  /**
   * Opens all ports that are free.
   *
   * @param millis time after which they close automatically
   * @return the results, in the order of the endpoints
   */
  public synchronized List<EndpointResult> open(List<PortEndpoint> endpoints, int millis) {
    List<EndpointResult> results = new ArrayList<>();
    for (PortEndpoint portEndpoint : endpoints) {
      results.add(open(portEndpoint));
    }
    closeLater(++generation, millis);
    return results;
  }

  /**
   * Debian's installer maps the machine's DNS name to loopback, which install corrects only later.
   * For such a name, the port opens on all addresses.
   */
  static InetSocketAddress socket(PortEndpoint endpoint, InetAddress resolved) {
    boolean meansLoopback = endpoint.address().matches("localhost|[\\d.]+|.*:.*");
    return resolved.isLoopbackAddress() && !meansLoopback
        ? new InetSocketAddress(endpoint.port())
        : new InetSocketAddress(resolved, endpoint.port());
  }

  private EndpointResult open(PortEndpoint portEndpoint) {
    try {
      ServerSocket listener = new ServerSocket();
      try {
        listener.setReceiveBufferSize(RECEIVED_BYTES);
        // Connections need not be accepted: they wait in the backlog, and end when the listener
        // closes.
        listener.bind(socket(portEndpoint, InetAddress.getByName(portEndpoint.address())), BACKLOG);
      } catch (IOException e) {
        listener.close();
        throw e;
      }
      open.add(listener);
      return EndpointResult.OPEN;
    } catch (IOException e) {
      return new EndpointResult(SystemError.of(e), String.valueOf(e.getMessage()));
    }
  }

  private void closeLater(long of, int millis) {
    DaemonThreads.start(
        "doors",
        () -> {
          try {
            TimeUnit.MILLISECONDS.sleep(millis);
            close(of);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private synchronized void close(long of) {
    if (of == generation) {
      close();
    }
  }

  @Override
  public synchronized void close() {
    for (ServerSocket each : open) {
      try {
        each.close();
      } catch (IOException e) {
        System.err.println("a temporary listener did not close: " + e.getMessage());
      }
    }
    open.clear();
  }
}
