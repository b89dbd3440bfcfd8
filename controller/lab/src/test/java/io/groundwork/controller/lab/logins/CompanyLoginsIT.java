package io.groundwork.controller.lab.logins;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.LoginQuery.ProviderTrust;
import io.groundwork.agent.query.LoginQuery.TokenRequest;
import io.groundwork.agent.query.handler.ProviderHttp;
import io.groundwork.controller.component.security.pki.PrivateKeyFile;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Company;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import io.groundwork.controller.lab.UnitHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/**
 * Logs clients in with the tokens, tickets and certificates of real servers. Two hosts have
 * brokers, the third is the company's. Needs micromamba.
 */
@Tag(Suite.LOGINS)
@OnLab(own = true)
class CompanyLoginsIT {
  private static final List<String> BROKERS = List.of("node1", "node2");
  private static final String ORDERS = "[write orders, read orders, create]";
  private static final String ETL = "[read orders, create]";
  private static final String BILLING = "[write other, read other, create]";
  private static final String TOPICS =
      "{orders: {partitions: 1, replicas: %1$d}, other: {partitions: 1, replicas: %1$d}}";
  private static final String NOTHING = "[]";

  @TempDir private static Path folder;
  private static Lab lab;
  private static Company company;
  private static Path orders;
  private static Path etl;
  private static Path billing;
  private static Path alice;

  @BeforeAll
  static void install(Lab own) throws Exception {
    lab = own.up("3", "--include", Company.PACKAGES);
    company = Company.start(lab, folder);
    Groundwork.install(inventory()).expectExit(0);
    orders = company.client(inventory(), "orders");
    etl = company.client(inventory(), "etl");
    billing = company.client(inventory(), "billing");
    alice = company.client(inventory(), "alice");
    fill(alice);
  }

  private static void fill(Path client) throws Exception {
    try (TopicClients clients = new TopicClients(ClientSettings.read(client))) {
      clients.write("orders", 1, Duration.ZERO);
      clients.write("other", 1, Duration.ZERO);
    }
  }

  private static HostsYaml withoutLogins() {
    return company
        .encrypt(lab.kafka4Inventory(), "authority")
        .remove("/hosts/" + Company.HOST)
        .remove("/hosts/node2/kafka-controller")
        .set("/hosts/node2/roles", "[kafka]")
        .set("/components/kafka/topics", TOPICS.formatted(2));
  }

  private static HostsYaml inventory() {
    return company.addLogins(withoutLogins());
  }

  private static CommandOutput groundwork(HostsYaml inventory, String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("-i", inventory.write().toString(), "--output", "json"));
    return Groundwork.run(all.toArray(String[]::new));
  }

  private static List<String> processes() {
    return UnitHistory.processes(lab, "kafka.service", BROKERS);
  }

  private static void assertJavaClientsHaveTheirRights(Path token, Path ticket, Path certificate) {
    assertThat(company.javaClient(token)).isEqualTo(ORDERS);
    assertThat(company.javaClient(ticket)).isEqualTo(ETL);
    assertThat(company.javaClient(certificate)).isEqualTo(BILLING);
  }

  @Test
  void eachLoginHasExactlyItsRights() {
    SoftAssertions.assertSoftly(softly -> {
      softly.assertThat(company.javaClient(orders)).isEqualTo(ORDERS);
      softly.assertThat(company.javaClient(etl)).isEqualTo(ETL);
      softly.assertThat(company.javaClient(billing)).isEqualTo(BILLING);
      softly.assertThat(company.kcat(orders)).containsExactly("write orders", "read orders");
      softly.assertThat(company.kcat(etl)).containsExactly("read orders");
      softly.assertThat(company.kcat(billing)).containsExactly("write other", "read other");
    });
    assertThat(groundwork(inventory(), "verify").expectExit(0).out())
        .contains(
            "an unsigned and a foreign token are refused; a token of kafka-check logs in",
            "a ticket for kafka/node2.example.test@EXAMPLE.TEST logs in");
    assertThat(lab.asRoot("node1", "cat /etc/krb5.conf")).doesNotContain("EXAMPLE.TEST");
  }

  @Test
  void whatTheCompanyHasNotIssuedForThisClusterIsRefused() throws Exception {
    assertThat(company.javaClient(company.changed(orders, ":9443", ":9444")))
        .contains("refused", "not a JWT that the provider has signed");
    assertThat(company.javaClient(company.changed(orders, ":9443", ":9445")))
        .contains("refused", "for another audience");
    assertThat(company.javaClient(company.changed(orders, ":9443", ":9446")))
        .contains("refused", "has expired");
    assertThat(company.javaClient(withCertificate("laptop"))).startsWith("refused");
  }

  @Test
  void aNameOfTheCompanyIsNeitherTheSuperUserNorAPasswordUser() throws Exception {
    for (String name : List.of("groundwork", "alice")) {
      assertThat(company.javaClient(company.changed(orders, "\"orders\"", '"' + name + '"')))
          .isEqualTo(NOTHING);
      assertThat(company.javaClient(company.changed(etl, "etl@", name + "@"))).isEqualTo(NOTHING);
    }
    assertThat(company.javaClient(withCertificate("groundwork"))).startsWith("refused");
    assertThat(lab.asRoot("node1", "cat /var/log/kafka/*.log"))
        .contains("no user in components.security.users has the subject CN=groundwork");
  }

  private static Path withCertificate(String name) throws IOException {
    Path pem = folder.resolve(name + ".pem");
    Files.writeString(
        pem,
        PrivateKeyFile.read(folder.resolve(name + ".key"), null).pem()
            + Files.readString(folder.resolve(name + ".crt")));
    return company.changed(billing, billing.resolve("client.pem").toString(), pem.toString());
  }

  @Test
  void usersKeysAndKeytabsChangeWithoutARestart() throws Exception {
    List<String> before = processes();
    lab.asRoot(Company.HOST, "rm /srv/company/key.json; systemctl restart provider");
    String keytab = "/srv/company/files/keytabs/node1.keytab";
    lab.asRoot(Company.HOST, "kadmin.local -q 'ktadd -k " + keytab + " kafka/node1.example.test'");
    HostsYaml fewer =
        inventory()
            .remove("/components/security/users/orders")
            .remove("/components/security/users/billing");
    assertThat(Groundwork.install(fewer).expectExit(3).out())
        .contains("the KDC has another key for kafka/node1.example.test@EXAMPLE.TEST");
    Files.write(
        folder.resolve("keytabs/node1.keytab"),
        Base64.getMimeDecoder().decode(lab.asRoot(Company.HOST, "base64 " + keytab)));

    try (Admin connected = Admin.create(ClientSettings.read(billing))) {
      assertThat(connected.listTopics().names().get()).contains("other");
      Groundwork.install(fewer).expectExit(0);
      assertThat(connected.listTopics(new ListTopicsOptions().timeoutMs(3000)).names())
          .failsWithin(Duration.ofMinutes(1));
    }
    assertThat(company.javaClient(orders)).isEqualTo(NOTHING);
    Groundwork.install(inventory()).expectExit(0);

    assertThat(company.javaClient(orders)).isEqualTo(ORDERS);
    assertThat(processes()).isEqualTo(before);
  }

  @Test
  void theClusterOutlastsTheCompanysServers() throws Exception {
    Path holder = holderOfAToken();
    lab.asRoot(Company.HOST, "systemctl stop provider krb5-kdc");
    try {
      List<String> before = processes();
      assertThat(Groundwork.install(inventory()).expectExit(0).count("changed")).isZero();
      for (CommandOutput refused :
          List.of(
              Groundwork.install(inventory().set("/components/kafka/heap", "600m")),
              groundwork(inventory(), "restart", "--limit", "node2", "--yes"),
              groundwork(inventory(), "reboot", "--limit", "node2", "--yes"))) {
        assertThat(refused.expectExit(3).out()).contains("oauth-provider");
      }
      assertThat(processes()).isEqualTo(before);

      lab.kill("node2");
      lab.start("node2");
      String node2 = inventory().get("/hosts/node2/address");
      lab.awaitPort(node2 + ":9098");
      groundwork(inventory(), "start", "--yes").expectExit(0);
      assertThat(groundwork(inventory(), "verify").expectExit(3).out()).contains("was tried");
      assertThat(groundwork(inventory(), "status").out()).contains("the last keys that it had");
      String node1 = inventory().get("/hosts/node1/address");
      assertThat(company.javaClient(company.changed(holder, node1 + ":9098,", "")))
          .isEqualTo(ORDERS);
    } finally {
      lab.asRoot(Company.HOST, "systemctl start provider krb5-kdc");
    }
    groundwork(inventory(), "verify").expectExit(0);
  }

  /** Returns a client that has got its token already. */
  private static Path holderOfAToken() throws IOException {
    String endpoint = "https://" + company.address() + ":9443/token";
    TokenRequest request =
        new TokenRequest(
            endpoint,
            new ProviderTrust(Files.readString(folder.resolve("root.crt")), null),
            "orders",
            Files.readString(folder.resolve("secret")).strip(),
            "kafka");
    String reply = ProviderHttp.requestToken(request, 20_000).body();
    Path token = folder.resolve("token");
    Files.writeString(token, new ObjectMapper().readTree(reply).get("access_token").asString(""));
    return company.changed(orders, endpoint, "file:" + token);
  }

  @Test
  void theLoginsAreSwitchedOffAndOnWhileTheClusterServes() throws Exception {
    List<String> controller = UnitHistory.processes(lab, "kafka-controller", List.of("node1"));
    try (Admin connected = Admin.create(ClientSettings.read(billing))) {
      connected.describeCluster().nodes().get();
      assertThat(Groundwork.install(withoutLogins()).expectExit(3).out())
          .contains("clients still log in with company-certificate at port 9100");
    }

    installWhileAliceWrites(withoutLogins());
    lab.asRoot(
        "node2",
        "test ! -e /etc/kafka/logins && ! ls /opt/groundwork-login | grep -v ^refused-keys-");
    installWhileAliceWrites(inventory());

    assertJavaClientsHaveTheirRights(orders, etl, billing);
    assertThat(UnitHistory.processes(lab, "kafka-controller", List.of("node1")))
        .isEqualTo(controller);
  }

  private static void installWhileAliceWrites(HostsYaml inventory) throws Exception {
    Map<String, Object> login = ClientSettings.read(alice);
    try (var producer = new KafkaProducer<>(login, new StringSerializer(), new StringSerializer());
        TopicClients clients = new TopicClients(login)) {
      RunningCommand install = Groundwork.start("install", "-i", inventory.write().toString());
      long last = 0;
      while (!install.endsWithin(Duration.ofMillis(200))) {
        last = producer.send(new ProducerRecord<>("other", "during a change")).get().offset();
      }
      install.await(Duration.ofSeconds(1)).expectExit(0);
      clients.assertKept("other", (int) last + 1);
    }
  }

  @Test
  void kafka3WithZooKeeperHasTheSameLogins() throws Exception {
    HostsYaml alone =
        company
            .addLogins(company.encrypt(lab.inventory(), "authority-3"))
            .remove("/hosts/node1")
            .remove("/hosts/node2")
            .set("/cluster", "older")
            .set("/components/kafka/topics", TOPICS.formatted(1));
    try {
      Groundwork.install(alone).expectExit(0);
      fill(company.client(alone, "alice"));
      assertJavaClientsHaveTheirRights(
          company.client(alone, "orders"),
          company.client(alone, "etl"),
          company.client(alone, "billing"));
    } finally {
      lab.asRoot(Company.HOST, "systemctl stop kafka zookeeper || true");
    }
  }
}
