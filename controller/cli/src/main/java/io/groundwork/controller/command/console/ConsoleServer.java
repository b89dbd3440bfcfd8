package io.groundwork.controller.command.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one page on loopback. The token keeps other users of the machine out. The check of the
 * Host header keeps out web sites whose name was made to resolve to loopback.
 */
final class ConsoleServer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int TOKEN_BYTES = 16;
  private static final int HTTP_PORT = 80;

  private final HttpServer server;
  private final Supplier<String> page;
  private final String query;

  /**
   * Starts to listen.
   *
   * @param port 0 for a free one
   * @param page called for each request that is allowed, and for no other
   */
  ConsoleServer(int port, Executor threads, Supplier<String> page) {
    byte[] token = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(token);
    this.query = "token=" + HexFormat.of().formatHex(token);
    this.page = page;
    try {
      InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
      server = HttpServer.create(new InetSocketAddress(loopback, port), 0);
    } catch (IOException e) {
      throw new InvalidInputException(
          "--port " + port,
          "cannot listen on " + LOOPBACK + ": " + e.getMessage(),
          "Choose another port, or leave --port out to get a free one.");
    }
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  /** Returns the address of the page, with the token. */
  String address() {
    return "http://" + LOOPBACK + ":" + server.getAddress().getPort() + "/?" + query;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String given = String.valueOf(exchange.getRequestURI().getRawQuery());
      if (!isOwnHost(exchange.getRequestHeaders().get("Host"))) {
        refuse(exchange, HttpURLConnection.HTTP_FORBIDDEN, "This is not the console's host name.");
      } else if (!MessageDigest.isEqual(given.getBytes(UTF_8), query.getBytes(UTF_8))) {
        refuse(exchange, HttpURLConnection.HTTP_FORBIDDEN, "The token is missing or wrong.");
      } else if (!"/".equals(exchange.getRequestURI().getRawPath())) {
        refuse(exchange, HttpURLConnection.HTTP_NOT_FOUND, "The console has only one page.");
      } else if (!exchange.getRequestMethod().equals("GET")) {
        exchange.getResponseHeaders().set("Allow", "GET");
        refuse(exchange, HttpURLConnection.HTTP_BAD_METHOD, "The console answers only GET.");
      } else {
        send(exchange, HttpURLConnection.HTTP_OK, "text/html", page.get());
      }
    }
  }

  private boolean isOwnHost(@Nullable List<String> hosts) {
    if (hosts == null || hosts.size() != 1) {
      return false;
    }
    int port = server.getAddress().getPort();
    String host = hosts.get(0).toLowerCase(Locale.ROOT);
    String withPort = host.contains(":") ? host : host + ":" + HTTP_PORT;
    return withPort.equals(LOOPBACK + ":" + port) || withPort.equals("localhost:" + port);
  }

  private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
    String next = " Open the address that 'groundwork console' has printed.\n";
    send(exchange, status, "text/plain", why + next);
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type + "; charset=utf-8");
    headers.set("Cache-Control", "no-store");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Content-Security-Policy", "frame-ancestors 'none'");
    headers.set("Referrer-Policy", "no-referrer");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
      return;
    }
    byte[] body = text.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
