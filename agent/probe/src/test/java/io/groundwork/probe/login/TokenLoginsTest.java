package io.groundwork.probe.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.LoginQuery.SaslListener;
import io.groundwork.probe.client.QueryDeadline;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows forged tokens to brokers that check them badly. */
class TokenLoginsTest {
  private static final char[] PASSWORD = "changeit".toCharArray();
  private static SSLContext tls;
  private static Path authority;

  @BeforeAll
  static void createCertificate(@TempDir Path folder) throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    List<String> command = new ArrayList<>(List.of(keytool));
    command.addAll(
        List.of("-genkeypair -keyalg EC -dname CN=k -storepass changeit -keystore k".split(" ")));
    assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(folder.resolve("k").toFile(), PASSWORD);
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD);
    tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    authority =
        Files.writeString(
            folder.resolve("authority"),
            "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(store.getCertificate("mykey").getEncoded())
                + "\n-----END CERTIFICATE-----\n");
  }

  private static Answer forge(Predicate<String> accepts) throws Exception {
    try (ServerSocket broker =
        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Void> _ =
          CompletableFuture.runAsync(
              () -> serve(broker, accepts), work -> new Thread(work).start());
      SaslListener listener =
          new SaslListener("127.0.0.1", broker.getLocalPort(), authority.toString());
      return TokenLogins.forged(
          new LoginQuery.ForgedTokens(listener, "https://login", "kafka", "sub", 0),
          new QueryDeadline(60_000));
    }
  }

  private static void serve(ServerSocket broker, Predicate<String> accepts) {
    while (!broker.isClosed()) {
      try (Socket client = broker.accept()) {
        while (true) {
          answer(client, accepts);
        }
      } catch (IOException e) {
        // The client has finished, or the test has.
      }
    }
  }

  private static void answer(Socket client, Predicate<String> accepts) throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    byte[] request = in.readNBytes(in.readInt());
    RequestHeader header = RequestHeader.parse(ByteBuffer.wrap(request));
    String token = new String(request, UTF_8).replaceAll("(?s).*Bearer |\1", "");
    String error = accepts.test(token) ? "" : "{\"status\":\"invalid_token: not signed\"}";
    ApiMessage body =
        switch (header.apiKey()) {
          case SASL_HANDSHAKE -> new SaslHandshakeResponseData();
          case SASL_AUTHENTICATE ->
              new SaslAuthenticateResponseData().setAuthBytes(error.getBytes(UTF_8));
          default -> new ApiVersionsResponseData();
        };
    ByteBuffer reply =
        RequestUtils.serialize(
            header.toResponseHeader().data(), (short) 0, body, header.apiVersion());
    DataOutputStream out = new DataOutputStream(client.getOutputStream());
    out.writeInt(reply.remaining());
    out.write(Utils.toArray(reply));
  }

  @Test
  void aBrokerThatRefusesBothIsQuoted() throws Exception {
    assertThat(forge(token -> false)).isEqualTo(new Answer.Text("not signed"));
  }

  @Test
  void aBrokerThatAcceptsOneFailsForGood() throws Exception {
    assertThat(forge(token -> token.endsWith(".")))
        .isEqualTo(new Answer.Failure("the broker accepts a token without a signature", true));
    assertThat(forge(token -> !token.endsWith(".")))
        .isEqualTo(new Answer.Failure("the broker accepts a token of another signer", true));
  }
}
