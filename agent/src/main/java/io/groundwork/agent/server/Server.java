package io.groundwork.agent.server;

import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.history.RunHistory;
import io.groundwork.agent.history.StoredFormat;
import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.handler.QueryHandler;
import io.groundwork.agent.server.RequestHandler.ReplySink;
import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException;
import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves one controller until its input ends. Each request runs in its own thread, so that the
 * thread that reads frames never blocks.
 */
public final class Server {
  /**
   * Maximum time for the last step. A longer one, such as a service that does not stop, is left to
   * systemd.
   */
  private static final long LAST_STEP_SECONDS = 120;

  /** The requests of a viewer that run at once. Further ones wait. */
  private static final int VIEWER_THREADS = 64;

  private final FrameReader<Request> reader;
  private final FrameWriter<Reply> writer;
  private final IncomingArchives incomingArchives;
  private final HostDownloader downloader;
  private final QueryHandler queryHandler;
  private final NodeLock lock;
  private final RunHistory runHistory;
  private final RequestHandler requestHandler;
  private final Watchdog watchdog;
  private final @Nullable ViewerGuard viewer;
  private final ExecutorService readExecutor;
  private final ExecutorService applyExecutor =
      Executors.newCachedThreadPool(new DaemonThreads("settle"));

  public Server(
      FrameReader<Request> reader,
      FrameWriter<Reply> writer,
      AgentDirectory agentDirectory,
      Machine machine,
      long silenceMillis) {
    this(reader, writer, agentDirectory, machine, silenceMillis, null);
  }

  /**
   * @param viewer guards the session of a viewer; null for an operator's
   */
  public Server(
      FrameReader<Request> reader,
      FrameWriter<Reply> writer,
      AgentDirectory agentDirectory,
      Machine machine,
      long silenceMillis,
      @Nullable ViewerGuard viewer) {
    this.viewer = viewer;
    this.readExecutor =
        viewer == null
            ? Executors.newCachedThreadPool(new DaemonThreads("look"))
            : Executors.newFixedThreadPool(VIEWER_THREADS, new DaemonThreads("look"));
    this.reader = reader;
    this.writer = writer;
    this.downloader = new HostDownloader(agentDirectory.path());
    this.incomingArchives = new IncomingArchives(writer, downloader);
    this.queryHandler = new QueryHandler(agentDirectory.probe(), downloader);
    this.lock = new NodeLock(agentDirectory.lock(), Path.of("/run/groundwork.lock"));
    this.runHistory = new RunHistory(agentDirectory.runs());
    this.requestHandler =
        new RequestHandler(machine, incomingArchives, lock, queryHandler, runHistory);
    this.watchdog = new Watchdog(silenceMillis, this::onControllerTimeout);
  }

  /** Serves the controller. Returns after the current step has finished. */
  public void run() throws IOException {
    watchdog.start();
    String why = "your machine has disconnected";
    try {
      for (Frame<Request> next = reader.next(); next != null; next = reader.next()) {
        watchdog.reset();
        take(next);
      }
    } catch (IOException e) {
      why = "the connection to your machine failed";
      throw e;
    } finally {
      watchdog.interrupt();
      end(why);
    }
  }

  private void onControllerTimeout() {
    System.err.println("no message from your machine; the agent stops");
    end("no message from your machine");
    Runtime.getRuntime().halt(1); // the reading thread may block forever
  }

  private void take(Frame<Request> frame) throws IOException {
    if (frame instanceof Frame.Chunk<Request> chunk) {
      if (viewer != null) {
        throw new ProtocolException("a viewer may not upload");
      }
      incomingArchives.chunk(frame.id(), chunk.bytes());
      return;
    }
    Request request = ((Frame.Control<Request>) frame).message();
    if (request instanceof Request.Heartbeat) {
      writer.send(frame.id(), new Reply.Alive());
    } else if (request instanceof Request.StartProbe) {
      readExecutor.execute(queryHandler::startProbe);
    } else if (viewer != null) {
      readExecutor.execute(new Task(frame.id(), request));
    } else if (request instanceof Request.TransferComplete) {
      incomingArchives.completeTransfer(frame.id());
    } else if (request instanceof Request.TransferFailed transferFailed) {
      incomingArchives.failTransfer(frame.id(), transferFailed.why());
    } else if (request instanceof Request.Download asked) {
      incomingArchives.download(frame.id(), asked.download());
    } else if (request instanceof Request.StopApplying) {
      requestHandler.finish();
    } else if (request instanceof Request.BeginRun beginRun) {
      runHistory.begin(beginRun.run());
    } else if (request instanceof Request.RecordChange change) {
      requestHandler.recordChange(change.what());
    } else if (request instanceof Request.EndRun endRun) {
      runHistory.setResult(endRun.result());
    } else if (request instanceof Request.EnableClientLog) {
      queryHandler.clientLog().sendTo(line -> writer.send(0, new Reply.ClientLog(line)));
    } else if (request instanceof Request.UseProxy use) {
      SystemCommands.useProxy(use.proxy().variables());
    } else {
      ExecutorService lane = request instanceof Request.Apply ? applyExecutor : readExecutor;
      lane.execute(new Task(frame.id(), request));
    }
  }

  private void end(String why) {
    requestHandler.finish();
    incomingArchives.fail(why);
    downloader.close();
    applyExecutor.shutdown();
    try {
      finishStep();
      // Sent now, so that the controller need not wait for the rest.
      writer.send(0, new Reply.Ended());
      writer.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      System.err.println("the agent stops: " + e.getMessage());
    }
    queryHandler.close();
    if (viewer != null) {
      endQueries();
    }
  }

  /** Nothing of a viewer may outlive its session. An interrupted query removes its own files. */
  private void endQueries() {
    List<ProcessHandle> programs = ProcessHandle.current().descendants().toList();
    readExecutor.shutdownNow();
    programs.forEach(ProcessHandle::destroyForcibly);
    try {
      var unused = readExecutor.awaitTermination(2, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void finishStep() throws InterruptedException, IOException {
    boolean finished = applyExecutor.awaitTermination(LAST_STEP_SECONDS, TimeUnit.SECONDS);
    remember();
    if (finished) {
      lock.release();
    } else {
      System.err.println("the current step takes too long; the agent stops without waiting for it");
    }
  }

  /**
   * Completes the history. An error, such as a full disk, must not keep the lock from being
   * released.
   */
  private void remember() {
    try {
      runHistory.complete();
    } catch (IOException e) {
      System.err.println("this run could not be recorded on the node: " + e);
    }
  }

  private final class Task implements Runnable, ReplySink {
    private final int id;
    private final Request request;

    private Task(int id, Request request) {
      this.id = id;
      this.request = request;
    }

    @Override
    public void run() {
      try {
        requestHandler.execute(request, viewer, this);
      } catch (IOException e) {
        // The controller is gone. The reading thread notices that too, and ends the agent.
        System.err.println("an answer could not be sent: " + e.getMessage());
      }
    }

    @Override
    public void reply(Reply reply) throws IOException {
      if (reply instanceof Reply.Answered answered) {
        answered(answered);
      } else if (reply instanceof Reply.Observed || reply instanceof Reply.Applied) {
        writer.sendLong(id, reply); // One drift may list all rights of a cluster.
      } else if (reply instanceof Reply.CollectedFacts) {
        writer.sendLong(id, reply); // They contain whole files, such as /etc/exports.
      } else {
        writer.send(id, reply);
      }
    }

    /**
     * Sends an answer. If it is too large, a failure is sent instead, so that the controller does
     * not wait in vain.
     */
    private void answered(Reply.Answered answered) throws IOException {
      try {
        writer.sendLong(id, answered);
      } catch (TooLargeException e) {
        String why = "the answer is too long: " + e.getMessage();
        writer.send(id, new Reply.Answered(new Answer.Failure(why, true)));
      }
    }
  }

  /** Sends the greeting, which must be the first message. */
  public static void greet(
      FrameWriter<Reply> writer, int protocol, String digest, AgentDirectory agentDirectory)
      throws IOException {
    long pid = ProcessHandle.current().pid();
    StoredFormat records = StoredFormat.of(agentDirectory.path());
    writer.send(0, new Reply.Hello(protocol, digest, pid, agentDirectory.hasProbe(), records));
  }

  /**
   * Detects half-open connections: runs an action once when nothing was received for a given time.
   */
  private static final class Watchdog extends Thread {
    private final long silenceNanos;
    private final Runnable onTimeout;
    private volatile long heard = System.nanoTime();

    Watchdog(long silenceMillis, Runnable onTimeout) {
      super("watchdog");
      this.silenceNanos = TimeUnit.MILLISECONDS.toNanos(silenceMillis);
      this.onTimeout = onTimeout;
      setDaemon(true);
    }

    void reset() {
      heard = System.nanoTime();
    }

    @Override
    public void run() {
      try {
        for (long left = silenceNanos; left > 0; left = heard + silenceNanos - System.nanoTime()) {
          TimeUnit.NANOSECONDS.sleep(left);
        }
        onTimeout.run();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
