package io.groundwork.agent.query.handler;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.NodeQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Answers queries that need only a socket. */
final class SocketQueries {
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

  static Answer srvr(NodeQuery.Srvr query, Supplier<EnsembleIdentity> identity) {
    try (Socket socket = new Socket()) {
      open(socket, query.host(), query.port(), query.timeoutMillis());
      if (!query.isEncrypted()) {
        return new Answer.Text(reply(socket, query));
      }
      socket.setSoTimeout(query.timeoutMillis());
      try (Socket tls =
          EnsembleSocket.encrypt(socket, query.host(), query.port(), identity.get())) {
        return new Answer.Text(reply(tls, query));
      }
    } catch (IOException e) {
      return failure(query.host(), query.port(), query.timeoutMillis(), e);
    }
  }

  /** The member's time starts here: on a busy host, this process needs seconds to prepare TLS. */
  private static String reply(Socket socket, NodeQuery.Srvr query) throws IOException {
    long deadline = System.nanoTime() + query.timeoutMillis() * 1_000_000L;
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
    SystemError kind = SystemError.of(error);
    String why = error.getMessage();
    if (error instanceof SocketTimeoutException) {
      why = "no answer within " + timeoutMillis + " ms";
    } else if (kind == SystemError.REFUSED) {
      why = "connection refused, no process is listening";
    }
    return new Answer.Failure(host + ":" + port + ": " + why, false, kind);
  }

  private SocketQueries() {}
}
