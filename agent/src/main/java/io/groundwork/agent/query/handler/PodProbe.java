package io.groundwork.agent.query.handler;

import io.groundwork.agent.error.SystemError;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Connects to other pods and asks the DNS service, from the network that it is started in: {@code
 * PodProbe DNS_SERVER NAME HOST:PORT...}. Exits with 1 after the first target that does not answer.
 */
public final class PodProbe {
  private static final int SOCKET_MILLIS = 3000;
  private static final int DNS_PORT = 53;
  private static final int ATTEMPTS = 3;
  private static final int ID = 0x6777;

  private PodProbe() {}

  public static void main(String[] arguments) {
    List<String> targets = List.of(arguments).subList(2, arguments.length);
    try {
      InetAddress server = InetAddress.getByName(arguments[0]);
      System.out.println(probe(new InetSocketAddress(server, DNS_PORT), arguments[1], targets));
    } catch (IOException e) {
      System.out.println(e.getMessage());
      System.exit(1);
    }
  }

  /**
   * Returns the proof that all pods and the DNS service answer.
   *
   * @throws IOException with the first one that does not
   */
  static String probe(InetSocketAddress server, String name, List<String> targets)
      throws IOException {
    for (String target : targets) {
      connect(target);
    }
    resolve(server, name);
    String reached =
        targets.isEmpty()
            ? ""
            : "reached " + targets.size() + (targets.size() == 1 ? " pod, " : " pods, ");
    return reached + "resolved " + name;
  }

  /** Connects to a pod. A refusal proves that its network is reachable, too. */
  private static void connect(String target) throws IOException {
    int colon = target.lastIndexOf(':');
    String host = target.substring(0, colon);
    int port = Integer.parseInt(target.substring(colon + 1));
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getByName(host), port), SOCKET_MILLIS);
    } catch (ConnectException e) {
      if (SystemError.of(e) != SystemError.REFUSED) {
        throw new IOException("pod " + host + " cannot be reached: " + e.getMessage(), e);
      }
    } catch (SocketTimeoutException e) {
      throw new IOException("pod " + host + " does not answer within " + SOCKET_MILLIS + " ms", e);
    } catch (IOException e) {
      throw new IOException("pod " + host + " cannot be reached: " + e.getMessage(), e);
    }
  }

  /** Asks the DNS server for an IPv4 address, because the JVM would ask that of the machine. */
  private static void resolve(InetSocketAddress server, String name) throws IOException {
    byte[] question = question(name);
    byte[] answer = new byte[512];
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.setSoTimeout(SOCKET_MILLIS);
      for (int attempt = 1; ; attempt++) {
        socket.send(new DatagramPacket(question, question.length, server));
        try {
          socket.receive(new DatagramPacket(answer, answer.length));
          break;
        } catch (SocketTimeoutException e) {
          if (attempt == ATTEMPTS) {
            throw new IOException(described(server) + " does not answer pods", e);
          }
        }
      }
    }
    int errorCode = answer[3] & 0x0f;
    int answers = (answer[6] & 0xff) << 8 | (answer[7] & 0xff);
    if (errorCode != 0 || answers == 0) {
      throw new IOException(described(server) + " does not know " + name);
    }
  }

  private static String described(InetSocketAddress server) {
    return "the DNS service " + server.getAddress().getHostAddress();
  }

  /** Returns a DNS message (RFC 1035) with a question for an A record. */
  private static byte[] question(String name) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(ID);
    out.writeShort(0x0100); // recursion desired
    out.writeShort(1); // one question
    out.writeShort(0);
    out.writeShort(0);
    out.writeShort(0);
    for (String label : name.split("\\.", 0)) {
      out.writeByte(label.length());
      out.write(label.getBytes(StandardCharsets.US_ASCII));
    }
    out.writeByte(0);
    out.writeShort(1); // type A
    out.writeShort(1); // class IN
    return bytes.toByteArray();
  }
}
