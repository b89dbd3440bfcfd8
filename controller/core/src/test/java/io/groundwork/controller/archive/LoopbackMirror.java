package io.groundwork.controller.archive;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server on this machine. Like simple servers, it ignores ranges. */
public final class LoopbackMirror implements AutoCloseable {
  /** The files by their path. */
  public final Map<String, byte[]> files = new ConcurrentHashMap<>();

  /** The targets of redirects by their path. */
  public final Map<String, String> redirects = new ConcurrentHashMap<>();

  /** Each request as its path, its range and its login, as far as it has them. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  /** The required USER:PASSWORD; empty for none. */
  public volatile String login = "";

  /** Whether responses say their length beforehand. */
  public volatile boolean announcesLength = true;

  private final HttpServer server;

  public LoopbackMirror() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::answer);
    server.start();
  }

  public String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String range = exchange.getRequestHeaders().getFirst("Range");
      String given = login(exchange);
      requests.add((path + (range == null ? "" : " " + range) + " " + given).strip());
      byte[] content = files.get(path);
      if (!login.isEmpty() && !login.equals(given)) {
        exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"mirror\"");
        exchange.sendResponseHeaders(401, -1);
      } else if (redirects.containsKey(path)) {
        exchange.getResponseHeaders().set("Location", redirects.get(path));
        exchange.sendResponseHeaders(302, -1);
      } else if (content == null) {
        exchange.sendResponseHeaders(404, -1);
      } else {
        exchange.sendResponseHeaders(200, announcesLength ? content.length : 0);
        exchange.getResponseBody().write(content);
      }
    }
  }

  private static String login(HttpExchange exchange) {
    String header = exchange.getRequestHeaders().getFirst("Authorization");
    return header == null
        ? ""
        : new String(Base64.getDecoder().decode(header.substring(6)), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
