package io.groundwork.agent.query.handler;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.diagnosis.ProcessHealthReader;
import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.former.FormerProcessFinder;
import io.groundwork.agent.former.FormerQueries;
import io.groundwork.agent.guard.Confirmation;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DownloadQuery;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NfsMountStates;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PluginScan;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.query.SourceQuery;
import io.groundwork.agent.resource.FormerMemberSearch;
import io.groundwork.agent.resource.TrialInstallation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Answers queries, either in the agent or with the probe. */
public final class QueryHandler implements AutoCloseable {
  private static final Path ROOT = Path.of("/");

  /** What the agent answers itself, by the type of a query or of its family. */
  private final Map<Class<?>, Function<NodeQuery<?>, Answer>> handlers = new LinkedHashMap<>();

  private final ProbeProcess probe;
  private final PluginScanner plugins = new PluginScanner(new SystemCommands());
  private final DecompressingProbes decompressing;
  private final NfsMounts mounts = new NfsMounts(Path.of("/run"), new SystemCommands());

  /**
   * @param probe directory of the probe's program
   */
  public QueryHandler(Path probe, HostDownloader downloader) {
    this.probe = new ProbeProcess(probe);
    this.decompressing = new DecompressingProbes(probe);
    on(NodeQuery.Connect.class, q -> SocketQueries.connect(q));
    on(PortResults.Query.class, q -> PortTests.answer(q));
    on(
        ProcessHealth.Query.class,
        q -> new ProcessHealthReader(ROOT, new SystemCommands()).answer(q));
    on(NodeQuery.TlsServer.class, q -> TlsHandshake.answer(q));
    on(NodeQuery.TlsClient.class, q -> TlsHandshake.answer(q));
    on(NodeQuery.HttpStatus.class, q -> SocketQueries.status(q));
    on(LoginQuery.Document.class, q -> ProviderHttp.answer(q));
    on(NodeQuery.Metric.class, q -> SocketQueries.metric(q));
    on(NodeQuery.Srvr.class, q -> SocketQueries.srvr(q));
    on(NodeQuery.NfsRoundTrip.class, q -> mounts.answer(q));
    on(NfsMountStates.Query.class, q -> new NfsMountProbe(new SystemCommands()).answer(q));
    on(
        NodeQuery.AdmittedSources.class,
        q -> new FirewalldSources(Path.of("/"), new SystemCommands()).answer(q));
    on(NodeQuery.Guarded.class, q -> confirmation().state(q.guard()));
    on(NodeQuery.Confirm.class, q -> confirmation().confirm(q.guard()));
    on(NodeQuery.Clock.class, q -> new Answer.Numeric(System.currentTimeMillis()));
    on(NodeQuery.MainProcess.class, q -> mainProcess(q.unit()));
    on(NodeQuery.Names.class, q -> DirectoryListing.of(q.directories(), new LiveView()));
    on(NodeQuery.Classes.class, q -> ClassSearch.answer(q));
    on(PluginScan.class, q -> plugins.answer(q));
    on(
        NodeQuery.DiskUsage.class,
        q -> new DiskFree(new LiveView(), new SystemCommands()).answer(q));
    on(NodeQuery.DeletedReplicas.class, q -> DeletedReplicaSizes.answer(q, new LiveView()));
    on(NodeQuery.ExpiredBytes.class, q -> ExpiredSegments.answer(q, new LiveView()));
    on(NodeQuery.TopicIds.class, q -> StoredTopicIds.answer(q, new LiveView()));
    on(NodeQuery.ConfigurationText.class, q -> ConfigurationTextReader.answer(q, new LiveView()));
    on(NodeQuery.SysctlOverrides.class, q -> new SysctlFiles(new LiveView()).answer(q));
    on(NodeQuery.Uncopied.class, q -> DirectoryCopies.answer(q, new LiveView()));
    on(NodeQuery.UnitWork.class, q -> new ServiceActivity(ROOT, new SystemCommands()).of(q.unit()));
    on(
        FormerMembers.Query.class,
        q -> FormerMemberSearch.answer(q, new LiveView().withQueries(this::answer)));
    on(RebootQuery.class, q -> new RebootQueries(ROOT, new SystemCommands()).answer(q));
    on(ReinstallQuery.class, q -> new ReinstallQueries(ROOT, new SystemCommands()).answer(q));
    on(
        FormerProcesses.Query.class,
        q -> new FormerProcessFinder(ROOT, new SystemCommands()).answer());
    on(FormerQuery.class, q -> new FormerQueries(ROOT).answer(q));
    on(NodeQuery.ExitCode.class, q -> exitCode(q));
    on(NodeQuery.Output.class, q -> output(q));
    on(NodeQuery.KubeadmPreflight.class, q -> KubeadmPreflightQuery.ask(q));
    on(
        SourceQuery.PackageTrial.class,
        q -> new TrialInstallation(ROOT, new SystemCommands()).answer(q));
    on(SourceQuery.ImageSearch.class, q -> new ImageSources(ROOT, new SystemCommands()).answer(q));
    on(DownloadQuery.class, q -> new DownloadQueries(downloader).answer(q));
    on(KubernetesQuery.class, q -> new KubernetesCommands(ROOT, new SystemCommands()).answer(q));
  }

  private <Q> void on(Class<Q> type, Function<Q, Answer> handler) {
    handlers.put(type, query -> handler.apply(type.cast(query)));
  }

  /** Returns the answer; a {@link Answer.Failure} if the query failed. */
  public Answer answer(NodeQuery<?> query) {
    for (Map.Entry<Class<?>, Function<NodeQuery<?>, Answer>> each : handlers.entrySet()) {
      if (each.getKey().isInstance(query)) {
        return each.getValue().apply(query);
      }
    }
    return query instanceof MirrorQuery.Decompressing<?> reading
        ? decompressing.ask(query, reading.libraries())
        : probe.ask(query);
  }

  private static Confirmation confirmation() {
    return new Confirmation(ROOT, new SystemCommands());
  }

  private static Answer mainProcess(String unit) {
    try {
      return new Answer.Numeric(new LiveView().unit(unit).mainPid());
    } catch (IOException e) {
      return new Answer.Failure("systemd did not report the state: " + e.getMessage(), false);
    }
  }

  private static Answer exitCode(NodeQuery.ExitCode query) {
    if (SystemCommands.locate(query.command().get(0)) == null) {
      return new Answer.Numeric(127);
    }
    try {
      Duration limit = Duration.ofMillis(query.timeoutMillis());
      return new Answer.Numeric(new SystemCommands().run(limit, query.command()).exitCode());
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  private static Answer output(NodeQuery.Output query) {
    try {
      CommandResult result =
          new SystemCommands().run(Duration.ofMillis(query.timeoutMillis()), query.command());
      return result.ok()
          ? new Answer.Text(result.output())
          : new Answer.Failure(result.output(), true);
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  /** Starts the probe in advance, so that the first query need not wait for it. */
  public void startProbe() {
    probe.start();
  }

  @Override
  public void close() {
    probe.close();
    decompressing.close();
  }

  /** Answers queries that need only a socket. */
  private static final class SocketQueries {
    /** A reply to srvr has about a dozen lines. A longer text is not such a reply. */
    private static final int LONGEST = 64 << 10;

    /** Bytes of metrics that are read at most; a machine with many disks has some 200 KiB. */
    private static final int MOST_METRICS = 4 << 20;

    static Answer connect(NodeQuery.Connect query) {
      try (Socket socket = new Socket()) {
        open(socket, query.host(), query.port(), query.timeoutMillis());
        return new Answer.Text("");
      } catch (IOException e) {
        return failure(query.host(), query.port(), query.timeoutMillis(), e);
      }
    }

    static Answer srvr(NodeQuery.Srvr query) {
      long deadline = System.nanoTime() + query.timeoutMillis() * 1_000_000L;
      try (Socket socket = new Socket()) {
        open(socket, query.host(), query.port(), query.timeoutMillis());
        return new Answer.Text(
            query.isEncrypted() ? srvr(socket, query, deadline) : srvr(socket, deadline));
      } catch (IOException e) {
        return failure(query.host(), query.port(), query.timeoutMillis(), e);
      }
    }

    private static String srvr(Socket socket, NodeQuery.Srvr query, long deadline)
        throws IOException {
      socket.setSoTimeout(query.timeoutMillis());
      try (Socket encrypted =
          EnsembleSocket.encrypt(
              socket, query.host(), query.port(), EnsembleIdentity.ofThisHost())) {
        return srvr(encrypted, deadline);
      }
    }

    private static String srvr(Socket socket, long deadline) throws IOException {
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      return readAll(socket, deadline, LONGEST);
    }

    /** Filters the metrics on the node, because there may be thousands of lines. */
    static Answer metric(NodeQuery.Metric query) {
      try {
        String reply = get(query.host(), query.port(), "/metrics", query.timeoutMillis());
        return reply
            .lines()
            .filter(line -> line.matches(Pattern.quote(query.name()) + "[ {].*"))
            .findFirst()
            .<Answer>map(Answer.Text::new)
            .orElseGet(() -> missing(query, reply));
      } catch (IOException e) {
        return failure(query.host(), query.port(), query.timeoutMillis(), e);
      }
    }

    static Answer status(NodeQuery.HttpStatus query) {
      try {
        String reply = get(query.host(), query.port(), query.path(), query.timeoutMillis());
        return reply.matches("(?s)HTTP/1\\.[01] [0-9]{3}.*")
            ? new Answer.Numeric(Integer.parseInt(reply.substring(9, 12)))
            : new Answer.Failure(
                query.host() + ":" + query.port() + " does not answer in HTTP", false);
      } catch (IOException e) {
        return failure(query.host(), query.port(), query.timeoutMillis(), e);
      }
    }

    private static String get(String host, int port, String path, int millis) throws IOException {
      long deadline = System.nanoTime() + millis * 1_000_000L;
      try (Socket socket = new Socket()) {
        open(socket, host, port, millis);
        String request = "GET " + path + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return readAll(socket, deadline, MOST_METRICS);
      }
    }

    private static Answer missing(NodeQuery.Metric query, String reply) {
      String status = reply.lines().findFirst().orElse("an empty reply");
      return new Answer.Failure(
          query.host() + ":" + query.port() + "/metrics has no " + query.name() + ": " + status,
          false);
    }

    private static void open(Socket socket, String host, int port, int timeoutMillis)
        throws IOException {
      InetSocketAddress address = new InetSocketAddress(host, port);
      if (address.isUnresolved()) {
        throw new IOException("the name cannot be resolved");
      }
      socket.connect(address, Math.max(1, timeoutMillis));
    }

    private static String readAll(Socket socket, long deadline, int limit) throws IOException {
      InputStream in = socket.getInputStream();
      ByteArrayOutputStream reply = new ByteArrayOutputStream();
      byte[] buffer = new byte[4096];
      while (reply.size() < limit) {
        long left = (deadline - System.nanoTime()) / 1_000_000;
        if (left <= 0) {
          throw new SocketTimeoutException();
        }
        socket.setSoTimeout((int) left);
        int count = in.read(buffer);
        if (count < 0) {
          break;
        }
        reply.write(buffer, 0, count);
      }
      return reply.toString(StandardCharsets.UTF_8);
    }

    private static Answer failure(String host, int port, int timeoutMillis, IOException error) {
      String why = error.getMessage();
      if (error instanceof SocketTimeoutException) {
        why = "no answer within " + timeoutMillis + " ms";
      } else if (error instanceof ConnectException && why != null && why.contains("refused")) {
        why = "connection refused, no process is listening";
      }
      return new Answer.Failure(host + ":" + port + ": " + why, false);
    }

    private SocketQueries() {}
  }
}
