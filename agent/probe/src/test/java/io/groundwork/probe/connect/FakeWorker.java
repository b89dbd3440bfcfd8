package io.groundwork.probe.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.groundwork.agent.query.RestEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A REST port with prepared answers. Like a worker, it refuses a body that is not declared as JSON,
 * sends its answers in chunks, and has only its web server's HTML page for what it does not serve.
 */
final class FakeWorker implements AutoCloseable {
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final Map<String, Deque<Reply>> replies = new ConcurrentHashMap<>();
  private final HttpServer server;

  private record Reply(int status, String body) {}

  FakeWorker(HttpServer server) throws IOException {
    this.server = server;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  RestEndpoint endpoint(RestEndpoint.@Nullable Certificate certificate) {
    return new RestEndpoint("127.0.0.1", server.getAddress().getPort(), certificate);
  }

  /** Adds an answer, with ' in place of ". The last one for a request is repeated. */
  FakeWorker on(String request, int status, String body) {
    replies
        .computeIfAbsent(request, key -> new ArrayDeque<>())
        .add(new Reply(status, body.replace('\'', '"')));
    return this;
  }

  FakeWorker refuses(String request, int status, String message) {
    return on(request, status, "{'error_code':" + status + ",'message':'" + message + "'}");
  }

  private void handle(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add((request + " " + body).strip());
    Deque<Reply> prepared = replies.get(request);
    Reply reply;
    if (!body.isEmpty()
        && !"application/json".equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
      reply = new Reply(415, "{\"error_code\":415,\"message\":\"Unsupported Media Type\"}");
    } else if (prepared == null) {
      reply = new Reply(404, "<html><title>Error 404 Not Found</title></html>");
    } else {
      reply = prepared.size() > 1 ? prepared.remove() : prepared.element();
    }
    exchange.sendResponseHeaders(reply.status(), reply.body().isEmpty() ? -1 : 0);
    if (!reply.body().isEmpty()) {
      exchange.getResponseBody().write(reply.body().getBytes(UTF_8));
    }
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
