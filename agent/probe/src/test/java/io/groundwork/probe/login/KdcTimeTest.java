package io.groundwork.probe.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kerby.kerberos.kerb.KrbErrorCode;
import org.apache.kerby.kerberos.kerb.type.KerberosTime;
import org.apache.kerby.kerberos.kerb.type.base.KrbError;
import org.junit.jupiter.api.Test;

class KdcTimeTest {
  private final List<String> requests = new ArrayList<>();

  /** Asks a server that answers every request with these bytes. */
  private Answer ask(String reply) throws Exception {
    try (ServerSocket kdc = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      LoginQuery.KdcClock query =
          new LoginQuery.KdcClock("127.0.0.1", kdc.getLocalPort(), "EXAMPLE.COM", 20_000);
      CompletableFuture<Answer> answer =
          CompletableFuture.supplyAsync(() -> KdcTime.compare(query));
      try (Socket client = kdc.accept()) {
        DataInputStream in = new DataInputStream(client.getInputStream());
        String request = new String(in.readNBytes(in.readInt()), ISO_8859_1);
        requests.add(request);
        assertThat(request).startsWith("j").contains("krbtgt", "EXAMPLE.COM");
        DataOutputStream out = new DataOutputStream(client.getOutputStream());
        out.writeInt(reply.length());
        out.writeBytes(reply);
        return answer.get();
      }
    }
  }

  /** Returns a KRB-ERROR with one character for each byte. */
  private static String error(Instant client, Instant server) throws IOException {
    KrbError error = new KrbError();
    error.setCtime(new KerberosTime(client.toEpochMilli()));
    error.setStime(new KerberosTime(server.toEpochMilli()));
    error.setErrorCode(KrbErrorCode.KDC_ERR_C_PRINCIPAL_UNKNOWN);
    return new String(error.encode(), ISO_8859_1);
  }

  @Test
  void theServersTimeCountsAndNotTheClientsThatPrecedesIt() throws Exception {
    Instant now = Instant.now();
    Answer answer = ask(error(now, now.minusSeconds(600)));
    assertThat(((Answer.Numeric) answer).value()).isBetween(600L, 660L);
  }

  @Test
  void noRequestIsRepeatedBecauseAKdcWouldSendItsEarlierTime() throws Exception {
    String reply = error(Instant.now(), Instant.now());
    assertThat(List.of(ask(reply), ask(reply))).hasOnlyElementsOfType(Answer.Numeric.class);
    assertThat(requests).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void anotherServerIsNamedAsSuch() throws Exception {
    assertThat(ask("SSH-2.0-OpenSSH").toString()).contains("does not answer like a KDC");
  }
}
