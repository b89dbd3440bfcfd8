package io.groundwork.probe.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.utils.Utils;

/** A broker's listener with TLS and one SASL mechanism. Its certificate is for 127.0.0.1. */
final class FakeListener implements AutoCloseable {
  private static final char[] PASSWORD = "changeit".toCharArray();

  /** The number of further connections that it closes without an answer. */
  final AtomicInteger drops = new AtomicInteger();

  private final ServerSocket socket;
  private final String mechanism;
  private final Supplier<Login> logins;

  /** The broker's side of one login. */
  interface Login {
    byte[] answer(byte[] message) throws SaslException;
  }

  /** A key, and the path of its certificate. */
  record Identity(SSLContext tls, Path authority) {
    static Identity create(Path folder) throws Exception {
      String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
      List<String> command = new ArrayList<>(List.of(keytool));
      command.addAll(
          List.of(
              "-genkeypair -keyalg EC -dname CN=k -ext san=ip:127.0.0.1 -storepass changeit -keystore k"
                  .split(" ")));
      assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
      KeyStore store = KeyStore.getInstance(folder.resolve("k").toFile(), PASSWORD);
      KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
      keys.init(store, PASSWORD);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(keys.getKeyManagers(), null, null);
      return new Identity(
          tls,
          Files.writeString(
              folder.resolve("authority"),
              "-----BEGIN CERTIFICATE-----\n"
                  + Base64.getMimeEncoder()
                      .encodeToString(store.getCertificate("mykey").getEncoded())
                  + "\n-----END CERTIFICATE-----\n"));
    }
  }

  FakeListener(Identity identity, String mechanism, Supplier<Login> logins) throws IOException {
    this.mechanism = mechanism;
    this.logins = logins;
    socket =
        identity
            .tls()
            .getServerSocketFactory()
            .createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    new Thread(this::serve).start();
  }

  int port() {
    return socket.getLocalPort();
  }

  private void serve() {
    while (!socket.isClosed()) {
      try (Socket client = socket.accept()) {
        Login login = logins.get();
        while (true) {
          answer(client, login);
        }
      } catch (IOException e) {
        // The client has finished, or the test has.
      }
    }
  }

  private void answer(Socket client, Login login) throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    ByteBuffer request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
    if (drops.getAndDecrement() > 0) {
      throw new IOException("dropped");
    }
    RequestHeader header = RequestHeader.parse(request);
    var fields = new ByteBufferAccessor(request);
    ApiMessage body =
        switch (header.apiKey()) {
          case SASL_HANDSHAKE -> {
            String asked =
                SaslHandshakeRequest.parse(fields, header.apiVersion()).data().mechanism();
            Errors error =
                asked.equals(mechanism) ? Errors.NONE : Errors.UNSUPPORTED_SASL_MECHANISM;
            yield new SaslHandshakeResponseData().setErrorCode(error.code());
          }
          case SASL_AUTHENTICATE ->
              authenticate(
                  login,
                  SaslAuthenticateRequest.parse(fields, header.apiVersion()).data().authBytes());
          default -> new ApiVersionsResponseData();
        };
    ByteBuffer reply =
        RequestUtils.serialize(
            header.toResponseHeader().data(), (short) 0, body, header.apiVersion());
    DataOutputStream out = new DataOutputStream(client.getOutputStream());
    out.writeInt(reply.remaining());
    out.write(Utils.toArray(reply));
  }

  private static ApiMessage authenticate(Login login, byte[] message) {
    try {
      return new SaslAuthenticateResponseData().setAuthBytes(login.answer(message));
    } catch (SaslException e) {
      return new SaslAuthenticateResponseData()
          .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code());
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
