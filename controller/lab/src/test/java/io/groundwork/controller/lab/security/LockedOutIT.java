package io.groundwork.controller.lab.security;

import static io.groundwork.controller.lab.ConnectWorkers.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renews all that a worker holds with one edit, and installs the older inventory again. */
@Tag(Suite.SECURITY)
@OnLab
class LockedOutIT {

  private static final String SECURITY = "/components/security";
  private static final Pattern LOGIN = Pattern.compile("username=\"(.+?)\" password=\"(.+?)\"");

  private final Lab lab;
  private final Path folder;
  private final MirrorSites sites;
  private final HostsYaml cluster;

  LockedOutIT(Lab lab, @TempDir Path folder) {
    this.lab = lab;
    this.folder = folder;
    sites = new MirrorSites(lab, folder);
    cluster = sites.standby;
  }

  @Test
  void anOlderInventoryIsNamedAndRevivesNothing() throws Exception {
    lab.markDirty();
    sites.prod.set("/components/kafka/topics/orders", "{partitions: 1}");
    cluster
        .set(SECURITY, "{encryption: required, users: {ann: {}, bob: {}}}")
        .set(
            "/components/kafka/unprotected",
            "[rows, orders, __consumer_offsets, groundwork-connect-configs, groundwork-connect-offsets,"
                + " groundwork-connect-status, groundwork-mirrors.internal, mm2-offset-syncs.prod.internal,"
                + " prod.checkpoints.internal]")
        .set("/components/kafka/topics/rows", "{partitions: 1, retention: 1d}")
        .set(
            SETTINGS + "/connectors/sink",
            "{class: FileStreamSink, topics: {rows: [read]}, properties: {topics: rows, file: /var/lib/kafka-connect/rows}}");
    sites.run(sites.prod, "install").expectExit(0);
    cluster.set(MirrorSites.MIRRORS + "/prod", "{from: {inventory: prod.yaml}, topics: [orders]}");
    sites.run(cluster, "install").expectExit(0);
    Map<String, String> retired = workerLogins();
    assertThat(retired).hasSize(4);
    retired.put("ann", password("ann"));
    retired.put("bob", password("bob"));
    assertThat(accepted(retired)).hasSize(6);
    String retiredKey = restKey();
    assertThat(restAccepts(retiredKey)).isTrue();

    cluster
        .set(SECURITY + "/renewal", "2")
        .set(SECURITY + "/users", "{ann: {renewal: 2}}")
        .set("/components/kafka/topics/rows/retention", "2d");
    assertThat(sites.run(cluster, "install", "--only", "kafka").expectExit(3).out())
        .contains("renewal-scope", "kafka-connect on node2");
    assertThat(sites.run(cluster, "install").expectExit(0).out()).doesNotContain("older-inventory");
    assertThat(accepted(retired)).isEmpty();
    Map<String, String> present = workerLogins();
    List<String> worker = UnitHistory.processes(lab, ConnectWorkers.UNIT, List.of("node2"));

    cluster
        .remove(SECURITY + "/renewal")
        .set(SECURITY + "/users", "{bob: {}, ann: {}}")
        .set("/components/kafka/topics/rows/retention", "1d");
    assertThat(sites.run(cluster, "install").expectExit(3).out())
        .contains("the user bob can log in");
    String back = sites.run(cluster, "install", "--go-back").expectExit(0).out();
    back.lines()
        .filter(line -> line.contains("\"level\":\"warning\""))
        .forEach(System.out::println);
    assertThat(back)
        .contains(
            "installed a newer one on",
            "this run takes back or repairs: ",
            "security.renewal is 1, but 2 was installed",
            "groundwork client bob");
    assertThat(accepted(retired)).isEmpty();
    assertThat(restAccepts(retiredKey)).isFalse();
    assertThat(restAccepts(restKey())).isTrue();
    present.put("ann", password("ann"));
    present.put("bob", password("bob"));
    assertThat(accepted(present)).hasSize(6);
    assertThat(UnitHistory.processes(lab, ConnectWorkers.UNIT, List.of("node2"))).isEqualTo(worker);

    String runs = lab.asRoot("node2", "ls /var/lib/groundwork/runs");
    CommandOutput second = sites.run(cluster, "install").expectExit(0);
    assertThat(second.changedResources()).isEmpty();
    assertThat(second.out()).doesNotContain("older-inventory");
    assertThat(lab.asRoot("node2", "ls /var/lib/groundwork/runs")).isEqualTo(runs);
  }

  private Map<String, String> workerLogins() {
    Map<String, String> logins = new TreeMap<>();
    LOGIN
        .matcher(
            lab.asRoot(
                "node2", "cat /etc/kafka-connect/worker.properties /etc/kafka-connect/secrets/*"))
        .results()
        .forEach(login -> logins.put(login.group(1), login.group(2)));
    return logins;
  }

  private String password(String user) throws IOException {
    Path files = folder.resolve(user);
    sites.run(cluster, "client", user, "-o", files.toString()).expectExit(0);
    String jaas = String.valueOf(ClientSettings.read(files).get("sasl.jaas.config"));
    return LOGIN.matcher(jaas).results().findFirst().orElseThrow().group(2);
  }

  private String restKey() {
    return lab.asRoot("node2", "cat /etc/kafka-connect/rest.pem");
  }

  /** Tries a key at the REST port. With TLS 1.2, a refusal is part of the handshake. */
  private boolean restAccepts(String key) throws IOException {
    Map<String, String> files =
        Map.of(
            "ssl.keystore.type",
            "PEM",
            "ssl.keystore.key",
            key,
            "ssl.keystore.certificate.chain",
            key,
            "ssl.truststore.type",
            "PEM",
            "ssl.truststore.certificates",
            lab.asRoot("node2", "cat /etc/kafka-connect/rest-authority.pem"));
    try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
      tls.configure(new ConfigDef().withClientSslSupport().parse(files));
      try (SSLSocket socket =
          (SSLSocket)
              tls.sslContext()
                  .getSocketFactory()
                  .createSocket(MirrorSites.address(cluster), 8083)) {
        return RetiredKeysIT.completesHandshake(socket);
      }
    }
  }

  /** Returns the accounts that can log in with these passwords. */
  private Map<String, String> accepted(Map<String, String> logins)
      throws IOException, InterruptedException {
    Map<String, String> accepted = new TreeMap<>(logins);
    for (Map.Entry<String, String> login : logins.entrySet()) {
      Map<String, Object> settings = new HashMap<>(ClientSettings.read(folder.resolve("ann")));
      settings.put(
          "sasl.jaas.config",
          "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
              .formatted(login.getKey(), login.getValue()));
      try (Admin admin = Admin.create(settings)) {
        assertThat(admin.describeCluster().clusterId().get()).isNotEmpty();
      } catch (ExecutionException e) {
        assertThat(e).hasCauseInstanceOf(SaslAuthenticationException.class);
        accepted.remove(login.getKey());
      }
    }
    return accepted;
  }
}
