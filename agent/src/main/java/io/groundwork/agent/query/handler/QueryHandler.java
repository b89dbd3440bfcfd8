package io.groundwork.agent.query.handler;

import io.groundwork.agent.former.FormerProcessFinder;
import io.groundwork.agent.former.FormerQueries;
import io.groundwork.agent.guard.Confirmation;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RebootQuery;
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
import java.util.regex.Pattern;

/** Answers queries, either in the agent or with the probe. */
public final class QueryHandler implements AutoCloseable {
  private final ProbeProcess probe;
  private final NfsMounts mounts = new NfsMounts(Path.of("/run"), new SystemCommands());

  /**
   * @param probe directory of the probe's program
   */
  public QueryHandler(Path probe) {
    this.probe = new ProbeProcess(probe);
  }

  /** Returns the answer; a {@link Answer.Failure} if the query failed. */
  public Answer answer(NodeQuery query) {
    if (query instanceof NodeQuery.Connect) {
      return SocketQueries.connect((NodeQuery.Connect) query);
    }
    if (query instanceof NodeQuery.TlsServer) {
      return TlsHandshake.answer((NodeQuery.TlsServer) query);
    }
    if (query instanceof NodeQuery.HttpStatus page) {
      return SocketQueries.status(page);
    }
    if (query instanceof NodeQuery.Metric) {
      return SocketQueries.metric((NodeQuery.Metric) query);
    }
    if (query instanceof NodeQuery.Srvr) {
      return SocketQueries.srvr((NodeQuery.Srvr) query);
    }
    if (query instanceof NodeQuery.NfsRoundTrip) {
      return mounts.answer((NodeQuery.NfsRoundTrip) query);
    }
    if (query instanceof NodeQuery.Guarded) {
      return confirmation().state(((NodeQuery.Guarded) query).guard());
    }
    if (query instanceof NodeQuery.Confirm) {
      return confirmation().confirm(((NodeQuery.Confirm) query).guard());
    }
    if (query instanceof NodeQuery.Clock) {
      return new Answer.Text(Long.toString(System.currentTimeMillis()));
    }
    if (query instanceof NodeQuery.MainProcess) {
      return mainProcess(((NodeQuery.MainProcess) query).unit());
    }
    if (query instanceof NodeQuery.Names) {
      return DirectoryListing.of(((NodeQuery.Names) query).directories(), new LiveView());
    }
    if (query instanceof NodeQuery.Classes) {
      return ClassSearch.answer((NodeQuery.Classes) query);
    }
    if (query instanceof NodeQuery.DiskUsage) {
      return new DiskFree(new LiveView(), new SystemCommands()).answer((NodeQuery.DiskUsage) query);
    }
    if (query instanceof NodeQuery.DeletedReplicas) {
      return DeletedReplicaSizes.answer((NodeQuery.DeletedReplicas) query, new LiveView());
    }
    if (query instanceof NodeQuery.TopicIds topicIds) {
      return StoredTopicIds.answer(topicIds, new LiveView());
    }
    if (query instanceof NodeQuery.Configuration file) {
      return ConfigurationReader.answer(file, new LiveView());
    }
    if (query instanceof NodeQuery.SysctlOverrides) {
      return new SysctlFiles(new LiveView()).answer((NodeQuery.SysctlOverrides) query);
    }
    if (query instanceof NodeQuery.Uncopied) {
      return DirectoryCopies.answer((NodeQuery.Uncopied) query, new LiveView());
    }
    if (query instanceof NodeQuery.UnitWork) {
      return new ServiceActivity(Path.of("/"), new SystemCommands())
          .of(((NodeQuery.UnitWork) query).unit());
    }
    if (query instanceof FormerMembers.Query members) {
      return FormerMemberSearch.answer(members, new LiveView().withQueries(this::answer));
    }
    if (query instanceof RebootQuery) {
      return new RebootQueries(Path.of("/"), new SystemCommands()).answer((RebootQuery) query);
    }
    if (query instanceof FormerProcesses.Query) {
      return new FormerProcessFinder(Path.of("/"), new SystemCommands()).answer();
    }
    if (query instanceof FormerQuery former) {
      return new FormerQueries(Path.of("/")).answer(former);
    }
    if (query instanceof NodeQuery.ExitCode) {
      return exitCode((NodeQuery.ExitCode) query);
    }
    if (query instanceof NodeQuery.KubeadmPreflight) {
      return KubeadmPreflightQuery.ask((NodeQuery.KubeadmPreflight) query);
    }
    if (query instanceof SourceQuery.PackageTrial trial) {
      return new TrialInstallation(Path.of("/"), new SystemCommands()).answer(trial);
    }
    if (query instanceof SourceQuery.ImageSearch search) {
      return new ImageSources(Path.of("/"), new SystemCommands()).answer(search);
    }
    if (query instanceof KubernetesQuery) {
      return new KubernetesCommands(Path.of("/"), new SystemCommands())
          .answer((KubernetesQuery) query);
    }
    return probe.ask(query);
  }

  private static Confirmation confirmation() {
    return new Confirmation(Path.of("/"), new SystemCommands());
  }

  private static Answer mainProcess(String unit) {
    try {
      return new Answer.Text(Integer.toString(new LiveView().unit(unit).mainPid()));
    } catch (IOException e) {
      return new Answer.Failure("systemd did not report the state: " + e.getMessage(), false);
    }
  }

  private static Answer exitCode(NodeQuery.ExitCode query) {
    if (SystemCommands.locate(query.command().get(0)) == null) {
      return new Answer.Text("127");
    }
    try {
      Duration limit = Duration.ofMillis(query.timeoutMillis());
      return new Answer.Text(
          Integer.toString(new SystemCommands().run(limit, query.command()).exitCode()));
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
            ? new Answer.Text(reply.substring(9, 12))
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
