package io.groundwork.agent;

import io.groundwork.agent.download.TrustStores;
import io.groundwork.agent.node.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS server on loopback for the class-data training, since a handshake loads over a thousand
 * classes. Like a Kafka member, it has a P-256 key from a CA, and asks for the client's
 * certificate. It closes each connection after the first byte.
 */
public final class TrainingServer implements AutoCloseable {
  public static final String ADDRESS = "127.0.0.1";
  static final int LIMIT_MILLIS = 30_000;
  private static final String PASSWORD = "training";

  private final Path directory = Files.createTempDirectory("groundwork-training");
  private final Path store = directory.resolve("keys.p12");
  private final CompletableFuture<Boolean> request = new CompletableFuture<>();
  private final ServerSocket socket = new ServerSocket();

  /** Connects to the server. */
  public interface Client {
    void connect(TrainingServer server) throws IOException;
  }

  /**
   * Runs a client. A failure only leaves classes out of the archive, so it does not stop the build:
   * a JDK's security policy may forbid these keys.
   */
  public static void train(Client client) {
    try (TrainingServer server = new TrainingServer()) {
      server.start();
      client.connect(server);
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      System.err.println("the training goes on without TLS: " + e);
    }
  }

  private TrainingServer() throws IOException {}

  private void start() throws IOException, GeneralSecurityException {
    createKey("authority", "-ext", "BasicConstraints:critical");
    createKey("host", "-signer", "authority", "-ext", "SubjectAlternativeName=ip:" + ADDRESS);
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    Files.writeString(authority(), certificate(keys, "authority"));
    byte[] own = keys.getKey("host", PASSWORD.toCharArray()).getEncoded();
    Files.writeString(key(), pem("PRIVATE KEY", own) + certificate(keys, "host"));
    SSLSocketFactory sockets = context(keys).getSocketFactory();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    DaemonThreads.start("training server", () -> serve(sockets));
  }

  public int port() {
    return socket.getLocalPort();
  }

  /** Returns the PEM file with the CA's certificate. */
  public Path authority() {
    return directory.resolve("authority.pem");
  }

  /** Returns the PEM file with a key and a certificate that the server accepts. */
  public Path key() {
    return directory.resolve("host.pem");
  }

  /** Waits until a client has finished its handshake and has sent something. */
  public void awaitRequest() throws IOException {
    if (!request.completeOnTimeout(false, LIMIT_MILLIS, TimeUnit.MILLISECONDS).join()) {
      throw new IOException("no TLS request has reached " + ADDRESS + ":" + port());
    }
  }

  /**
   * Java can sign a certificate only with keytool. The image has its class, but not its program.
   */
  private void createKey(String name, String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "sun.security.tools.keytool.Main"));
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    command.addAll(List.of("-alias", name, "-dname", "CN=" + name));
    command.addAll(List.of(options));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    byte[] output = keytool.getInputStream().readAllBytes();
    if (keytool.onExit().join().exitValue() != 0) {
      throw new IOException("keytool failed: " + new String(output, StandardCharsets.UTF_8));
    }
  }

  private static String certificate(KeyStore keys, String name) throws GeneralSecurityException {
    return pem("CERTIFICATE", keys.getCertificate(name).getEncoded());
  }

  private static String pem(String kind, byte[] content) {
    String text = Base64.getMimeEncoder().encodeToString(content);
    return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
  }

  private static SSLContext context(KeyStore keys) throws GeneralSecurityException, IOException {
    KeyStore trusted = TrustStores.of(List.of(keys.getCertificate("authority")));
    keys.deleteEntry("authority");
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), new TrustManager[] {TrustStores.manager(trusted)}, null);
    return context;
  }

  private void serve(SSLSocketFactory sockets) {
    while (!socket.isClosed()) {
      try (SSLSocket client = (SSLSocket) sockets.createSocket(socket.accept(), null, true)) {
        client.setWantClientAuth(true);
        if (client.getInputStream().read() >= 0) {
          request.complete(true);
        }
      } catch (IOException e) {
        System.err.println("a connection of the training has ended: " + e.getMessage());
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
    for (Path each : List.of(key(), authority(), store, directory)) {
      Files.deleteIfExists(each);
    }
  }
}
