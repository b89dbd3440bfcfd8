package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how the probe logs in at listeners that are not Groundwork's. */
class LocalMembersTest {
  private static final String SASL =
      """
      listeners=BROKER://:9091
      listener.security.protocol.map=BROKER:SASL_PLAINTEXT
      sasl.mechanism.inter.broker.protocol=PLAIN
      """;

  @TempDir Path root;

  private LocalMembers broker(String properties, String jaas) throws IOException {
    Files.createDirectories(root.resolve("proc"));
    Files.createDirectories(root.resolve("etc/kafka"));
    Files.createDirectories(root.resolve("etc/systemd/system"));
    Files.writeString(root.resolve("etc/kafka/server.properties"), properties);
    Files.writeString(root.resolve("jaas.conf"), jaas);
    Files.writeString(
        root.resolve("etc/systemd/system/kafka.service"),
        "ExecStart=java -Djava.security.auth.login.config=" + root + "/jaas.conf kafka.Kafka\n");
    return new LocalMembers(root);
  }

  @Test
  void theListenersOwnStoresTakePrecedence() throws IOException {
    LocalMembers members =
        broker(
            """
            listeners=INTERNAL://:9092,BROKER://:9091
            advertised.listeners=INTERNAL://a:9092,BROKER://a:9091
            listener.security.protocol.map=INTERNAL:SASL_SSL,BROKER:SSL
            ssl.keystore.location=/ssl/all.jks
            ssl.truststore.location=/ssl/trust.jks
            listener.name.broker.ssl.keystore.location=/ssl/broker.jks
            listener.name.broker.ssl.client.auth=required
            listener.name.internal.ssl.truststore.location=/ssl/clients.jks
            """,
            "");

    assertThat(members.clientSettings("BROKER"))
        .isEqualTo(
            Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.location", "/ssl/broker.jks",
                "ssl.truststore.location", "/ssl/trust.jks"));
  }

  @Test
  void thePasswordComesFromTheListenersSectionOfTheJaasFile() throws IOException {
    LocalMembers members =
        broker(
            SASL,
            """
            KafkaServer {
              org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";
            };
            broker.KafkaServer {
              org.apache.kafka.common.security.scram.ScramLoginModule required username="c" password="d";
              org.apache.kafka.common.security.plain.PlainLoginModule required
                username="admin" password="secret" user_app="other";
            };
            """);

    assertThat(members.clientSettings("BROKER"))
        .containsEntry("sasl.mechanism", "PLAIN")
        .containsEntry(
            "sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"secret\";");
  }

  @Test
  void theLoginLastsWhileTheBrokersFilesAreExchanged() throws IOException {
    LocalMembers members = broker(SASL + "listener.name.broker.plain.sasl.jaas.config=line;", "");
    members.clientSettings("BROKER");
    Files.delete(root.resolve("etc/kafka/server.properties"));

    assertThat(members.clientSettings("BROKER")).containsEntry("sasl.jaas.config", "line;");
  }

  @Test
  void aDamagedJaasFileIsNamedAndNotQuoted() throws IOException {
    LocalMembers members = broker(SASL, "KafkaServer { module secret");

    assertThatThrownBy(() -> members.clientSettings("BROKER"))
        .hasMessage(root + "/jaas.conf cannot be read as a JAAS configuration")
        .hasNoCause();
  }
}
