package io.groundwork.controller.ssh;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.controller.report.NodeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The standard input and output of a ProxyCommand, which the user's shell runs as in ssh. */
final class ProxyCommandLink implements SshLink {
  // Ctrl-C reaches all processes of the terminal, but the run needs the link to end in order.
  private static final String START = "trap '' INT; exec \"${SHELL:-/bin/sh}\" -c \"exec $1\"";
  private static final int KEPT_CHARACTERS = 400;
  private static final int EXIT_SECONDS = 2;

  private final String line;
  private final CountDownLatch errorsRead = new CountDownLatch(1);
  private volatile String errors = "";
  private volatile @Nullable Process process;
  private volatile boolean ended;

  ProxyCommandLink(String line) {
    this.line = line;
  }

  /** Thrown if the command fails for a reason that another attempt does not remove. */
  static final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    Failed(String message) {
      super(message);
    }
  }

  @Override
  public void open() throws IOException {
    Process started = new ProcessBuilder("/bin/sh", "-c", START, "sh", line).start();
    process = started;
    DaemonThreads.start("ssh-proxy-errors", () -> readErrors(started.getErrorStream()));
    if (ended) {
      cut();
    }
  }

  private void readErrors(InputStream stream) {
    byte[] buffer = new byte[KEPT_CHARACTERS];
    try (stream) {
      for (int n = stream.read(buffer); n >= 0; n = stream.read(buffer)) {
        String all = errors + new String(buffer, 0, n, StandardCharsets.UTF_8);
        errors = all.substring(Math.max(0, all.length() - KEPT_CHARACTERS));
      }
    } catch (IOException e) {
      // The command has ended.
    } finally {
      errorsRead.countDown();
    }
  }

  @Override
  public InputStream in() {
    return Objects.requireNonNull(process).getInputStream();
  }

  @Override
  public OutputStream out() {
    return Objects.requireNonNull(process).getOutputStream();
  }

  /**
   * Counts only a silent end, or ssh's own report of a dropped connection, as dropped. Repeating a
   * refused login could lock the user out of the bastion.
   */
  @Override
  public IOException endedEarly() {
    try {
      var _ = errorsRead.await(EXIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    String said = NodeText.clean(errors);
    String message = "the ProxyCommand ended" + (said.isEmpty() ? "" : ": " + said);
    boolean dropped =
        said.isEmpty() || (said.contains("exchange_identification") && !said.contains("denied"));
    return dropped ? new Dropped(message) : new Failed(message);
  }

  @Override
  public void cut() {
    ended = true;
    Process running = process;
    if (running == null || !running.isAlive()) {
      return;
    }
    // By handle, because Process.destroy() waits for a blocked writer.
    ProcessHandle handle = running.toHandle();
    handle.descendants().forEach(ProcessHandle::destroy);
    handle.destroy();
    CompletableFuture.delayedExecutor(EXIT_SECONDS, TimeUnit.SECONDS)
        .execute(handle::destroyForcibly);
  }
}
