package io.groundwork.controller.session;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException;
import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.controller.report.DebugLog;
import io.groundwork.controller.report.FailureKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one agent. It assigns each reply to its request, uploads the archives that the
 * agent requests, and detects and explains the loss of the agent.
 */
final class AgentConnection implements AutoCloseable {
  /**
   * The agent counts as lost after this time without a message. The agent waits equally long for
   * the controller.
   */
  static final long SILENCE_MILLIS = 30_000;

  private final String host;
  private final AgentChannel channel;
  private final FrameReader<Reply> reader;
  private final FrameWriter<Request> writer;
  private final ArchiveUploads archiveUploads;
  private final LogTail log;
  private final Heartbeat heartbeat;
  private final PendingRequest hello = PendingRequest.hello();
  private final Map<Integer, PendingRequest> pendingRequests =
      new ConcurrentHashMap<>(Map.of(0, hello));
  private final AtomicInteger last = new AtomicInteger();
  private volatile @Nullable String lossReason;
  private @Nullable Consumer<SessionException> onLoss;
  private boolean closing;

  AgentConnection(
      String host, AgentChannel channel, ArchiveSource archiveSource, long silenceMillis) {
    this.host = host;
    this.channel = channel;
    this.reader = new FrameReader<>(channel.out(), Reply.class);
    this.writer = new FrameWriter<>(channel.in(), Request.class);
    this.archiveUploads = new ArchiveUploads(host, writer, archiveSource);
    this.log = new LogTail(host, channel.err());
    this.heartbeat = new Heartbeat(writer, silenceMillis, this::cut);
  }

  /** Starts reading. Returns the pending request that receives the agent's hello. */
  PendingRequest start() {
    DaemonThreads.start("log " + host, log);
    DaemonThreads.start("agent " + host, this::read);
    DaemonThreads.start("heart " + host, heartbeat::beat);
    DaemonThreads.start("watch " + host, heartbeat::watch);
    return hello;
  }

  /**
   * Sends a request that expects replies.
   *
   * @throws TooLargeException if it does not fit into a frame; nothing has been sent then
   */
  PendingRequest sendRequest(Request request) throws TooLargeException {
    PendingRequest pendingRequest = PendingRequest.of(last.incrementAndGet(), request);
    pendingRequests.put(pendingRequest.id(), pendingRequest);
    try {
      send(pendingRequest.id(), request);
    } catch (TooLargeException e) {
      forget(pendingRequest);
      throw e;
    }
    if (lossReason != null) {
      pendingRequest.lose();
    }
    return pendingRequest;
  }

  /** Sends a request that has no reply. */
  void sendOneWay(Request request) {
    try {
      send(0, request);
    } catch (TooLargeException e) {
      throw new IllegalArgumentException("a request without content is too large", e);
    }
  }

  /** Checks for the one resource that may exceed a frame, when a list was halved down to it. */
  private static boolean isManifest(Request request) {
    List<Resource> resources =
        request instanceof Request.Observe observe
            ? observe.resources()
            : request instanceof Request.Apply apply ? apply.resources() : List.of();
    return resources.size() == 1 && resources.get(0) instanceof KubernetesObjects;
  }

  private void send(int id, Request request) throws TooLargeException {
    try {
      if (request instanceof Request.Query || isManifest(request)) {
        writer.sendLong(id, request); // long for moves of many partitions
      } else {
        writer.send(id, request);
      }
    } catch (TooLargeException e) {
      throw e;
    } catch (IOException e) {
      handleLoss("the connection failed: " + e.getMessage());
      throw lossException();
    }
  }

  /**
   * Waits for the next reply. Returns null if none arrives in time.
   *
   * @throws SessionException if the agent is lost, or could not carry out the request
   */
  @Nullable Reply awaitReply(PendingRequest pendingRequest, long millis) {
    Reply reply;
    try {
      reply = pendingRequest.next(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SessionException(
          host, "stopped", "this run was interrupted", "Run the command again.");
    }
    if (reply instanceof Reply.Failed failed) {
      String why = failed.why();
      if (failed.error() == SystemError.INPUT_OUTPUT) {
        throw new SessionException.DiskException(host, FailureKind.DISK.title(), why);
      }
      throw new SessionException(
          host, "the agent failed", why, "Fix the cause, then run the command again.");
    }
    if (reply == null && lossReason != null) {
      throw lossException();
    }
    return reply;
  }

  /** Removes a request. Late replies to it are dropped. */
  void forget(PendingRequest pendingRequest) {
    pendingRequests.remove(pendingRequest.id());
  }

  private void read() {
    String why = "the agent ended";
    try {
      for (Frame<Reply> next = reader.next(); next != null; next = reader.next()) {
        heartbeat.heard();
        take(next);
      }
    } catch (ProtocolException e) {
      why = "invalid data from the agent: " + e.getMessage();
    } catch (IOException e) {
      why = "the connection failed: " + e.getMessage();
    } finally {
      handleLoss(why);
    }
  }

  private void take(Frame<Reply> frame) throws ProtocolException {
    if (!(frame instanceof Frame.Control<Reply> control)) {
      throw new ProtocolException("unexpected file transfer from the agent");
    }
    Reply reply = control.message();
    if (reply instanceof Reply.Fetch fetch) {
      archiveUploads.start(frame.id(), fetch.digest());
    } else if (reply instanceof Reply.Credit credit) {
      archiveUploads.credit(frame.id(), credit.bytes());
    } else if (reply instanceof Reply.Downloaded progress) {
      archiveUploads.downloaded(progress);
    } else if (reply instanceof Reply.CancelTransfer) {
      archiveUploads.stop(frame.id());
    } else if (reply instanceof Reply.ClientLog entry) {
      DebugLog.write(host, "client", entry.line());
    } else if (reply instanceof Reply.Ended) {
      handleLoss("the agent ended");
    } else if (!(reply instanceof Reply.Alive)) {
      PendingRequest pendingRequest = pendingRequests.get(frame.id());
      if (pendingRequest != null) {
        pendingRequest.add(reply, reader.size());
      }
    }
  }

  /**
   * Registers an action for the loss of the agent. It is not called if this side closes the
   * connection.
   */
  void onLoss(Consumer<SessionException> lossListener) {
    synchronized (this) {
      if (lossReason == null) {
        onLoss = lossListener;
        return;
      }
      if (closing) {
        return;
      }
    }
    lossListener.accept(lossException());
  }

  /**
   * Gives up a silent agent and closes its connection. Otherwise an upload could block in a write
   * until TCP gives up, which can take minutes, and would block all other requests.
   */
  private void cut(String why) {
    Consumer<SessionException> lossListener = markLost(why);
    QuietClose.quietly(channel.connection());
    if (lossListener != null) {
      lossListener.accept(lossException());
    }
  }

  private void handleLoss(String why) {
    Consumer<SessionException> lossListener = markLost(why);
    if (lossListener != null) {
      lossListener.accept(lossException());
    }
  }

  /**
   * Marks the agent as lost. Returns the action to call, or null if the loss was known already or
   * no action is registered.
   */
  private synchronized @Nullable Consumer<SessionException> markLost(String why) {
    Consumer<SessionException> lossListener = lossReason == null && !closing ? onLoss : null;
    if (lossReason == null) {
      lossReason = why;
    }
    heartbeat.stop();
    archiveUploads.stopAll();
    for (PendingRequest each : pendingRequests.values()) {
      each.lose();
    }
    notifyAll();
    return lossListener;
  }

  private SessionException lossException() {
    String quote = log.text();
    String why = lossReason + (quote.isEmpty() ? "" : "; last output: " + quote);
    return new SessionException(
        host,
        "connection lost",
        why,
        "Check that the host is running and reachable, then run the command again. It continues"
            + " where it stopped.");
  }

  /**
   * Ends the agent by closing its input. The agent completes its current step and then closes its
   * output.
   */
  @Override
  public void close() {
    synchronized (this) {
      closing = true;
    }
    QuietClose.quietly(channel.in());
    awaitEnd();
    handleLoss("the session was closed");
    QuietClose.quietly(channel.connection());
  }

  private synchronized void awaitEnd() {
    long deadline = System.nanoTime() + QuietClose.PATIENCE_NANOS;
    try {
      for (long left = QuietClose.PATIENCE_NANOS; lossReason == null && left > 0; ) {
        wait(left / 1_000_000 + 1);
        left = deadline - System.nanoTime();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes connections that are no longer needed. */
  private static final class QuietClose {
    /** How long an idle agent may take to end before its connection is cut, in nanoseconds. */
    static final long PATIENCE_NANOS = 2_000_000_000L;

    /** Closes the object and ignores errors, because nothing is in progress on it. */
    static void quietly(AutoCloseable closeable) {
      try {
        closeable.close();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        System.getLogger(QuietClose.class.getName())
            .log(System.Logger.Level.DEBUG, "closing a failed connection", e);
      }
    }

    private QuietClose() {}
  }
}
