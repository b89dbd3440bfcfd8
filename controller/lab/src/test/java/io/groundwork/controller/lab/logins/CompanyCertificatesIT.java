package io.groundwork.controller.lab.logins;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.CompanyAuthority;
import io.groundwork.controller.fixture.CompanyAuthority.Days;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs a broker with a company's wildcard certificate, and a password from the store pass. */
@Tag(Suite.LOGINS)
@OnLab(own = true)
class CompanyCertificatesIT {
  private static final String PASSWORD = "from the st0re; $HOME";
  private static final String STORE = "export GNUPGHOME=$PWD/gpg PASSWORD_STORE_DIR=$PWD/store; ";

  private final Lab lab;
  @TempDir private Path folder;
  private HostsYaml inventory;

  CompanyCertificatesIT(Lab lab) {
    this.lab = lab;
  }

  @AfterEach
  void stopTheStoresAgent() throws Exception {
    var _ = CompanyAuthority.run(folder, STORE + "gpgconf --kill all");
  }

  @Test
  void clientsTrustTheBrokerThroughARenewalAndAfterTheWayBack() throws Exception {
    lab.up("1");
    inventory =
        lab.kafka4Inventory()
            .set("/secrets", "{orders: [pass, show, kafka/orders]}")
            .set(
                "/components/kafka/listeners",
                "{office: {port: 9097, advertised: '{host}.example.com', advertised_port: 443}}")
            .set("/components/security/encryption", "required")
            .set("/components/security/authority", folder.resolve("own").toString())
            .set("/components/security/certificates", folder.toString())
            .set(
                "/components/security/users",
                "{orders: {password: '${secret:orders}', topics: {orders-*: [create]}}}");
    CompanyAuthority root =
        CompanyAuthority.root("Root", CompanyAuthority.keys("RSA"), Days.DECADE);
    CompanyAuthority issuing =
        root.intermediate("Issuing", CompanyAuthority.keys("RSA"), Days.DECADE);
    Files.writeString(
        folder.resolve("authority.crt"),
        CompanyAuthority.pem(CompanyAuthority.root("Other").certificate(), root.certificate()));
    KeyPair keys = CompanyAuthority.keys("RSA");
    export(keys, issue(issuing, keys, new Days(-85, 5)), issuing);

    assertThat(run("install").expectExit(5).out())
        .contains("the secret orders cannot be read: pass");
    fillStore();
    assertThat(run("install").expectExit(0).out()).contains("node1.p12 expires at");
    createTopic("orders-1");
    List<String> process = UnitHistory.processes(lab, "kafka.service", List.of("node1"));

    keys = CompanyAuthority.keys("RSA");
    X509Certificate renewed = issue(issuing, keys, new Days(-1, 89));
    export(keys, renewed, issuing);
    String proof = "node1.example.com:443 until " + renewed.getNotAfter().toInstant();
    assertThat(run("install").expectExit(0).out()).contains(proof);
    assertThat(UnitHistory.processes(lab, "kafka.service", List.of("node1"))).isEqualTo(process);
    assertThat(run("verify").expectExit(0).out()).contains(proof).doesNotContain("expires at");
    createTopic("orders-2");

    inventory
        .remove("/components/security/certificates")
        .set("/components/kafka/unprotected", "[orders-1, orders-2]");
    run("install").expectExit(0);
    createTopic("orders-3");
    String found = CompanyAuthority.run(folder, "ls state/groundwork/runs; ! grep -rF st0re state");
    assertThat(found).contains("install");
  }

  private X509Certificate issue(CompanyAuthority issuing, KeyPair keys, Days days)
      throws Exception {
    return issuing.server(keys, days, "*.example.com", inventory.get("/hosts/node1/address"));
  }

  private void export(KeyPair keys, X509Certificate own, CompanyAuthority issuing)
      throws Exception {
    CompanyAuthority.write(folder, "plain", keys, own, issuing.certificate());
    var _ =
        CompanyAuthority.run(
            folder,
            "echo export-password >node1.password; openssl pkcs12 -export -inkey plain.key -in plain.crt"
                + " -certfile authority.crt -passout file:node1.password -out node1.p12");
  }

  private void fillStore() throws Exception {
    var _ =
        CompanyAuthority.run(
            folder,
            STORE
                + "mkdir -pm 700 gpg; gpg --batch --passphrase '' --quick-generate-key ops future-default default;"
                + " pass init ops; pass insert -e kafka/orders <<<'"
                + PASSWORD
                + "'");
  }

  private CommandOutput run(String... command) {
    Map<String, String> environment =
        Map.of(
            "GNUPGHOME", folder + "/gpg",
            "PASSWORD_STORE_DIR", folder + "/store",
            "XDG_STATE_HOME", folder + "/state");
    Stream<String> options = Stream.of("-i", inventory.write().toString(), "--output", "json");
    CommandOutput output =
        Groundwork.start(
                environment, Stream.concat(Stream.of(command), options).toArray(String[]::new))
            .await(Duration.ofMinutes(5));
    assertThat(output.out() + output.err())
        .doesNotContain(PASSWORD, "export-password", "PRIVATE KEY-----\\nMII");
    return output;
  }

  private void createTopic(String topic) throws Exception {
    Path files = folder.resolve("orders");
    run("client", "orders", "-o", files.toString()).expectExit(0);
    Map<String, Object> settings = ClientSettings.read(files);
    assertThat(settings.get("sasl.jaas.config")).asString().contains(PASSWORD);
    try (Admin admin = Admin.create(settings)) {
      admin
          .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
          .all()
          .get(30, TimeUnit.SECONDS);
    }
  }
}
