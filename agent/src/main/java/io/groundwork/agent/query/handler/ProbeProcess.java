package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.Slowness;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ProbeOptions;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import io.groundwork.agent.wire.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Manages the process of the probe: starts it when it is first needed, restarts it after a crash,
 * and stops it with the agent.
 */
final class ProbeProcess implements AutoCloseable {
  private final Path directory;
  private final ClientLogRelay clientLog;
  private final List<String> options;
  private final List<String> libraries;
  private @Nullable ProbeConnection connection;
  private boolean closed;

  ProbeProcess(Path directory, ClientLogRelay clientLog) {
    this(directory, clientLog, List.of(), List.of());
  }

  /**
   * @param options further ones for Java
   * @param libraries paths of further jars
   */
  ProbeProcess(
      Path directory, ClientLogRelay clientLog, List<String> options, List<String> libraries) {
    this.clientLog = clientLog;
    this.directory = directory;
    this.options = options;
    this.libraries = libraries;
  }

  Answer ask(NodeQuery<?> query) {
    try {
      return connection().ask(query);
    } catch (IOException e) {
      return new Answer.Failure("the probe cannot be started: " + e.getMessage(), false);
    }
  }

  void start() {
    try {
      connection();
    } catch (IOException e) {
      System.err.println("the probe cannot be started: " + e.getMessage());
    }
  }

  private synchronized ProbeConnection connection() throws IOException {
    if (closed) {
      throw new IOException("the agent is shutting down");
    }
    ProbeConnection open = connection;
    if (open == null || !open.alive()) {
      open =
          new ProbeConnection(
              clientLog.start(
                  ProbeCommand.of(MemoryUploads.locate(directory), options, libraries)));
      connection = open;
    }
    return open;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (connection != null) {
      connection.close();
    }
  }

  /**
   * Creates the command that starts the probe, with the Java runtime of the agent and in the
   * directory of the probe.
   */
  private static final class ProbeCommand {
    private static final String JAR = "groundwork-probe.jar";
    private static final String CACHE = "probe.aot";
    private static final String ARCHIVE = "probe.jsa";

    static ProcessBuilder of(Path directory, List<String> options, List<String> libraries)
        throws IOException {
      if (!Files.isRegularFile(directory.resolve(JAR))) {
        throw new IOException(directory.resolve(JAR) + " does not exist");
      }
      return new ProcessBuilder(command(directory, options, libraries))
          .directory(directory.toFile());
    }

    private static List<String> command(
        Path directory, List<String> options, List<String> libraries) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(ProbeOptions.ALL);
      if (Files.isRegularFile(directory.resolve(CACHE))) {
        command.add("-XX:AOTCache=" + CACHE);
      } else if (Files.isRegularFile(directory.resolve(ARCHIVE))) {
        command.add("-XX:SharedArchiveFile=" + ARCHIVE);
      }
      command.addAll(options);
      // The path is relative, since the class-data archive is valid only for a class path that
      // begins the same.
      String classPath =
          JAR + libraries.stream().map(jar -> ":" + jar).collect(Collectors.joining());
      command.addAll(List.of("-cp", classPath, "io.groundwork.probe.Probe"));
      return command;
    }

    private ProbeCommand() {}
  }

  /** The connection to a running probe, with the queries that wait for answers. */
  private static final class ProbeConnection extends Thread implements AutoCloseable {
    /**
     * The probe itself enforces the timeout of a query. After this additional time, it is
     * considered stuck.
     */
    private static final long GRACE_MILLIS = 5000;

    /**
     * Time for the probe to close its ZooKeeper sessions, so that servers need not wait until they
     * expire.
     */
    private static final long ENDING_MILLIS = 500;

    private final Process process;
    private final FrameWriter<Request.Query> writer;
    private final Map<Integer, CompletableFuture<Answer>> pendingAnswers =
        new ConcurrentHashMap<>();
    private final AtomicInteger last = new AtomicInteger();
    private volatile boolean ended;

    ProbeConnection(Process process) {
      super("probe");
      this.process = process;
      this.writer = new FrameWriter<>(process.getOutputStream(), Request.Query.class);
      setDaemon(true);
      start();
    }

    boolean alive() {
      return !ended && process.isAlive();
    }

    Answer ask(NodeQuery<?> query) {
      int id = last.incrementAndGet();
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      pendingAnswers.put(id, answer);
      try {
        writer.sendLong(id, new Request.Query(query));
        if (ended) {
          failPendingQueries();
        }
        return await(answer, query.timeoutMillis() + GRACE_MILLIS);
      } catch (TooLargeException e) {
        return new Answer.Failure("the query is too long: " + e.getMessage(), true);
      } catch (IOException e) {
        return new Answer.Failure("the probe ended: " + e.getMessage(), false);
      } catch (TimeoutException e) {
        // Kill it to stop a change that is reported as failed, or if no other query needs it.
        if (!(query instanceof NodeQuery.ReadOnly<?>) || pendingAnswers.size() == 1) {
          process.destroyForcibly();
        }
        return new Answer.Failure(
            "the probe did not answer within " + query.timeoutMillis() + " ms", false);
      } catch (ExecutionException e) {
        throw new IllegalStateException("answers are never completed by an error", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Answer.Failure("interrupted", false);
      } finally {
        pendingAnswers.remove(id);
      }
    }

    /**
     * The start of the probe does not count for the query's own limit, and a slow machine needs
     * long for it.
     */
    private static Answer await(CompletableFuture<Answer> answer, long millis)
        throws ExecutionException, InterruptedException, TimeoutException {
      try {
        return answer.get(millis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        return answer.get(
            GRACE_MILLIS * 2 * (Slowness.MACHINE.measure() - 1), TimeUnit.MILLISECONDS);
      }
    }

    @Override
    public void run() {
      FrameReader<Answer> reader = new FrameReader<>(process.getInputStream(), Answer.class);
      try {
        for (Frame<Answer> next = reader.next(); next != null; next = reader.next()) {
          take(next);
        }
      } catch (IOException e) {
        System.err.println("the probe failed: " + e.getMessage());
      } finally {
        ended = true;
        process.destroyForcibly();
        failPendingQueries();
      }
    }

    private void take(Frame<Answer> frame) {
      CompletableFuture<Answer> answer = pendingAnswers.get(frame.id());
      if (answer != null && frame instanceof Frame.Control<Answer> control) {
        answer.complete(control.message());
      }
    }

    private void failPendingQueries() {
      for (CompletableFuture<Answer> each : pendingAnswers.values()) {
        each.complete(new Answer.Failure("the probe ended before it answered", false));
      }
    }

    /** Closes the input of the probe, and kills it if it does not end soon after. */
    @Override
    public void close() {
      try {
        process.getOutputStream().close();
        process.waitFor(ENDING_MILLIS, TimeUnit.MILLISECONDS);
      } catch (IOException e) {
        System.err.println("the probe has ended already: " + e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        process.destroyForcibly();
      }
    }
  }
}
