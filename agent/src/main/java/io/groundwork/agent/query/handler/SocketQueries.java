package io.groundwork.agent.query.handler;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.NodeQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Answers queries that need only a socket. */
final class SocketQueries {
  /** A reply to srvr has about a dozen lines. A longer text is not such a reply. */
  private static final int LONGEST = 64 << 10;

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
    socket.setSoTimeout(Math.max(1, query.timeoutMillis()));
    return readAll(socket.getInputStream(), deadline, LONGEST);
  }

  /** Filters the metrics on the node, because there may be thousands of lines. */
  static Answer metric(NodeQuery.Metric query) {
    long deadline = System.nanoTime() + query.timeoutMillis() * 1_000_000L;
    return get(
        query.host(),
        query.port(),
        "/metrics",
        query.timeoutMillis(),
        http -> {
          String cause = "";
          if (http.getResponseCode() == HttpURLConnection.HTTP_OK) {
            String line = findMetric(http.getInputStream(), query.name(), deadline);
            if (line != null) {
              return new Answer.Text(line);
            }
          } else if (http.getErrorStream() != null) {
            // The JMX agent names there what it cannot serve.
            String page = readAll(http.getErrorStream(), deadline, LONGEST);
            cause = page.replaceFirst("(?s)([^\\r\\n]{0,300}).*", ": $1");
          }
          return new Answer.Failure(
              "%s:%d/metrics has no %s: %s%s"
                  .formatted(
                      query.host(), query.port(), query.name(), http.getHeaderField(0), cause),
              false);
        });
  }

  /** Reads piece by piece, because a user's own rules can yield many megabytes. */
  private static @Nullable String findMetric(InputStream in, String name, long deadline)
      throws IOException {
    Pattern wanted = Pattern.compile("(?m)^(" + Pattern.quote(name) + "[ {].*)\\R");
    String text = "";
    String piece;
    do {
      piece = readAll(in, deadline, LONGEST);
      int begun = Math.max(text.lastIndexOf('\n') + 1, text.length() - LONGEST);
      text = text.substring(begun) + (piece.isEmpty() ? "\n" : piece);
      Matcher line = wanted.matcher(text);
      if (line.find()) {
        return line.group(1);
      }
    } while (!piece.isEmpty());
    return null;
  }

  static Answer status(NodeQuery.HttpStatus query) {
    return get(
        query.host(),
        query.port(),
        query.path(),
        query.timeoutMillis(),
        http -> new Answer.Numeric(http.getResponseCode()));
  }

  private interface ResponseReader {
    Answer read(HttpURLConnection http) throws IOException;
  }

  /** Sends a GET request without a proxy, and does not follow redirects. */
  private static Answer get(String host, int port, String path, int millis, ResponseReader reader) {
    try {
      var http =
          (HttpURLConnection) new URL("http", host, port, path).openConnection(Proxy.NO_PROXY);
      http.setInstanceFollowRedirects(false);
      http.setConnectTimeout(Math.max(1, millis));
      http.setReadTimeout(Math.max(1, millis));
      try {
        return http.getResponseCode() < 0
            ? new Answer.Failure(host + ":" + port + " does not answer in HTTP", false)
            : reader.read(http);
      } finally {
        http.disconnect();
      }
    } catch (IOException e) {
      return failure(host, port, millis, e);
    }
  }

  private static void open(Socket socket, String host, int port, int timeoutMillis)
      throws IOException {
    socket.connect(new InetSocketAddress(host, port), Math.max(1, timeoutMillis));
  }

  private static String readAll(InputStream in, long deadline, int limit) throws IOException {
    ByteArrayOutputStream reply = new ByteArrayOutputStream();
    byte[] buffer = new byte[4096];
    while (reply.size() < limit) {
      if (System.nanoTime() - deadline > 0) {
        throw new SocketTimeoutException();
      }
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
    } else if (error instanceof UnknownHostException) {
      why = "the name cannot be resolved";
    } else if (kind == SystemError.REFUSED) {
      why = "connection refused, no process is listening";
    }
    return new Answer.Failure(host + ":" + port + ": " + why, false, kind);
  }

  private SocketQueries() {}
}
