package io.groundwork.controller.archive;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP proxy that requires a login, and leads every CONNECT to one port of this machine. */
public final class LoopbackProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> logins = new CopyOnWriteArrayList<>();
  private final List<String> heads = new CopyOnWriteArrayList<>();
  private final String login;
  private final int target;

  public LoopbackProxy(String login, int target) throws IOException {
    this.login = login;
    this.target = target;
    var _ = threads.submit(this::accept);
  }

  public int port() {
    return server.getLocalPort();
  }

  /** Returns the login and the destination of each request that had a login. */
  public List<String> logins() {
    return logins;
  }

  /** Returns the head of each request. */
  public List<String> heads() {
    return heads;
  }

  private Void accept() throws IOException {
    while (true) {
      Socket client = server.accept();
      var _ = threads.submit(() -> serve(client));
    }
  }

  private Void serve(Socket client) throws IOException {
    try (client) {
      String head = head(client.getInputStream());
      heads.add(head);
      String[] basic = head.split("(?i)Proxy-Authorization: Basic ", -1);
      String given =
          basic.length < 2
              ? ""
              : new String(
                  Base64.getDecoder().decode(basic[1].lines().findFirst().orElseThrow()),
                  StandardCharsets.UTF_8);
      if (!given.isEmpty()) {
        logins.add(given + " " + head.split(" ", -1)[1]);
      }
      if (!given.equals(login)) {
        answer(client, "407 Login\r\nProxy-Authenticate: Basic realm=\"p\"\r\nConnection: close");
        return null;
      }
      try (Socket far = new Socket(InetAddress.getLoopbackAddress(), target)) {
        answer(client, "200 OK");
        var _ = threads.submit(() -> client.getInputStream().transferTo(far.getOutputStream()));
        far.getInputStream().transferTo(client.getOutputStream());
      }
      return null;
    }
  }

  private static void answer(Socket client, String status) throws IOException {
    client
        .getOutputStream()
        .write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int b = in.read(); b >= 0; b = in.read()) {
      if (head.append((char) b).indexOf("\r\n\r\n") >= 0) {
        break;
      }
    }
    return head.toString();
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
