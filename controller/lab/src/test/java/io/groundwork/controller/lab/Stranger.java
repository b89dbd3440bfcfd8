package io.groundwork.controller.lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A client without any login, which asks at every port that a host of the lab listens on. */
public record Stranger(Lab lab) {
  private static final int TIMEOUT_MILLIS = 5000;
  private static final int TLS_ALERT = 0x15;

  /** Requests that only read, by their protocol. */
  private static final Map<String, byte[]> REQUESTS =
      Map.of(
          // Metadata of all topics, in version 1.
          "Kafka", HexFormat.of().parseHex("0000000e0003000100000001ffffffffffff"),
          // Who leads the quorum: DescribeQuorum in version 0, without topics.
          "KRaft", HexFormat.of().parseHex("0000000d0037000000000001ffff000100"),
          "ZooKeeper", "srvr".getBytes(StandardCharsets.US_ASCII),
          "HTTP", "GET /connectors HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

  /** Returns the ports that other machines can reach, except that of SSH. */
  public List<Integer> ports(String node) {
    return lab.asRoot(
            node, "ss -Hltn | awk '$4 !~ /127[.]0[.]|\\[::1]/ {sub(/.*:/, \"\", $4); print $4}'")
        .lines()
        .map(Integer::valueOf)
        .filter(port -> port != 22)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the requests that got an answer, with or without TLS, each as PORT PROTOCOL. */
  public Set<String> answers(String node) throws GeneralSecurityException, IOException {
    String address = lab.inventory().get("/hosts/" + node + "/address");
    Set<String> answered = new TreeSet<>();
    for (int port : ports(node)) {
      for (SocketFactory sockets : List.of(SocketFactory.getDefault(), trustingEveryServer())) {
        for (var request : REQUESTS.entrySet()) {
          try (Socket socket = sockets.createSocket()) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            if (isAnswered(socket, request.getValue())) {
              answered.add(port + " " + request.getKey());
            }
          }
        }
      }
    }
    return answered;
  }

  private static boolean isAnswered(Socket socket, byte[] request) {
    try {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request);
      int first = socket.getInputStream().read();
      return first >= 0 && first != TLS_ALERT;
    } catch (IOException refused) {
      return false;
    }
  }

  private static SocketFactory trustingEveryServer() throws GeneralSecurityException {
    X509TrustManager all =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type) {}

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {all}, null);
    return context.getSocketFactory();
  }
}
