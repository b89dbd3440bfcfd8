package io.groundwork.controller.ssh;

import io.groundwork.agent.node.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A direct TCP connection, opened within a time limit that includes the name lookup. */
final class TcpLink implements SshLink {
  private final Socket socket = new Socket();
  private final SshTarget sshTarget;
  private final Duration limit;

  TcpLink(SshTarget sshTarget, Duration limit) {
    this.sshTarget = sshTarget;
    this.limit = limit;
  }

  @Override
  public void open() throws IOException {
    long end = System.nanoTime() + limit.toNanos();
    InetAddress resolved = resolve(sshTarget.address(), limit);
    int left = (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime()));
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket.connect(new InetSocketAddress(resolved, sshTarget.port()), left);
  }

  @Override
  public InputStream in() throws IOException {
    return socket.getInputStream();
  }

  @Override
  public OutputStream out() throws IOException {
    return socket.getOutputStream();
  }

  @Override
  public void cut() {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }

  private static InetAddress resolve(String address, Duration limit) throws IOException {
    if (isLiteral(address)) {
      return InetAddress.getByName(address);
    }
    // Resolves the name in a separate thread: a lookup with unreachable name servers takes long and
    // cannot be interrupted.
    CompletableFuture<InetAddress> found = new CompletableFuture<>();
    DaemonThreads.start(
        "resolve-" + address,
        () -> {
          try {
            found.complete(InetAddress.getByName(address));
          } catch (UnknownHostException e) {
            found.completeExceptionally(e);
          }
        });
    try {
      return found.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new UnknownHostException("the name " + address + " was not resolved in time");
    } catch (ExecutionException e) {
      throw new UnknownHostException("the name " + address + " cannot be resolved");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static boolean isLiteral(String address) {
    for (int i = 0; i < address.length(); i++) {
      char c = address.charAt(i);
      if (c == ':') {
        return true;
      }
      if ((c < '0' || c > '9') && c != '.') {
        return false;
      }
    }
    return true;
  }
}
