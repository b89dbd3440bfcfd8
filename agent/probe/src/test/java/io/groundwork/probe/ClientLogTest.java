package io.groundwork.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientLogTest {
  private final List<String> lines = new ArrayList<>();

  @Test
  void aRequestIsNamedButNotShown() {
    var request = new SaslAuthenticateRequestData().setAuthBytes(new byte[] {7, 7, 7});

    ClientLog.logger("org.apache.kafka.clients.NetworkClient", lines::add)
        .debug("Sending to {}: {}", new Node(1, "k1", 9092), request);

    assertThat(lines)
        .singleElement()
        .asString()
        .startsWith("DEBUG NetworkClient: Sending to k1:9092")
        .endsWith(": <SaslAuthenticateRequestData>");
  }

  @Test
  void aFailedHandshakeHasItsCauses() {
    ClientLog.logger("org.apache.kafka.common.network.Selector", lines::add)
        .debug(
            "Connection with {} disconnected",
            "k1",
            new IOException("TLS", new IOException("expired")));

    assertThat(lines).singleElement().asString().contains("k1 disconnected", "TLS", "expired");
  }

  @ParameterizedTest
  @CsvSource({
    "org.apache.kafka.common.security.authenticator.SaslClientAuthenticator, 0",
    "org.apache.kafka.common.security.scram.internals.ScramSaslClient, 0",
    "org.apache.kafka.common.security.kerberos.KerberosLogin, 0",
    "org.apache.kafka.clients.admin.AdminClientConfig, 0",
    "org.apache.kafka.clients.admin.KafkaAdminClient, 1",
    "org.apache.zookeeper.ClientCnxn, 1",
    "org.apache.kafka.common.network.SslTransportLayer, 2"
  })
  void onlyTheLoggersOfConnectionsGiveDetailsAndNoneRepeatsItself(String name, int written) {
    var logger = ClientLog.logger(name, lines::add);

    logger.trace("bytes");
    logger.debug("details");
    logger.info("news");
    logger.info("news");

    assertThat(lines).hasSize(written);
  }
}
