package io.groundwork.controller.lab.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.CompactedTable;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.SiteContents;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three brokers of Kafka 3 as the source of three brokers of Kafka 4 with two workers, all
 * encrypted.
 */
@Tag(Suite.STANDBY)
@OnLab(own = true)
class StandbyIT {
  private static final String LAW = MirrorSites.MIRRORS + "/law";
  private static final String STORES =
      """
      cd "$0"
      openssl pkcs12 -export -in client.pem -out key.p12 -passout pass:changeit
      "$1/bin/keytool" -importcert -noprompt -file authority.pem -keystore trust.jks -storetype JKS -storepass changeit
      printf '%s\\n' security.protocol=SSL ssl.keystore.{type=PKCS12,location=key.p12} \
        ssl.truststore.location=trust.jks ssl.{key,trust}store.password=changeit >stores.properties
      """;

  @TempDir private Path folder;
  private final Lab lab;
  private MirrorSites sites;
  private NumberedTopics source;
  private NumberedTopics target;
  private SiteContents copies;
  private CompactedTable stock;
  private CompactedTable cases;

  StandbyIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void everyAcceptedMessageArrivesAndCompactedTopicsSurviveBothFailovers() throws Exception {
    installClusters();
    fillTheSource();
    installMirrors();
    checkTheCopies();
    damageLaterTopics();
    killABrokerAndAWorker();
    failOverAsPlanned();
    loseTheSource();
  }

  /**
   * Keeps three hosts. Only the first has the metadata, which spares the machine four processes.
   */
  private static HostsYaml site(HostsYaml all, String cluster, int first, String metadata) {
    List<String> hosts = new ArrayList<>();
    for (int n = first; n < first + 3; n++) {
      String roles =
          n == first ? "[kafka, " + metadata + "], " + metadata + ": {id: 100}" : "[kafka]";
      hosts.add(
          "node%d: {address: '%s', kafka: {id: %d}, roles: %s}"
              .formatted(n, all.get("/hosts/node" + n + "/address"), n, roles));
    }
    return all.set("/cluster", cluster)
        .set("/hosts", "{" + String.join(", ", hosts) + "}")
        .set("/components/kafka/jvm_options", "[-XX:TieredStopAtLevel=1]")
        .set("/components/" + metadata + "/jvm_options", "[-XX:TieredStopAtLevel=1]")
        .set("/components/kafka/properties/log.cleaner.backoff.ms", "2000")
        .set(
            "/components/security",
            "{encryption: required, users: {admin: {administrator: true}}}");
  }

  private void installClusters() throws Exception {
    lab.up("6");
    sites =
        new MirrorSites(
            site(lab.inventory(), "prod", 1, "zookeeper"),
            site(lab.kafka4Inventory(), "standby", 4, "kafka-controller"),
            folder);
    sites
        .prod
        .set("/components/kafka/properties/log.retention.hours", "720")
        .set(
            "/components/security/users/mirror",
            "{login: certificate, topics: {shop-*: [read, describe_configs], audit-*: [read, describe_configs]}, groups: [shop-*, audit-*]}");
    ConnectWorkers.add(sites.standby, ConnectWorkers.VERSION, List.of("node5", "node6"));
    sites.run(sites.prod, "install").expectExit(0);
    source = sites.client(sites.prod, "admin");
  }

  private void fillTheSource() throws Exception {
    source.create("shop-odd", Map.of("message.timestamp.before.max.ms", "3600000"));
    source.write("shop-odd", 1, Duration.ofSeconds(3570));
    source.write("shop-odd", 1, Duration.ofDays(-1));
    source.writeCompressed("shop-odd");
    stock = new CompactedTable(source, "shop-stock");
    cases = new CompactedTable(source, "audit-cases");
    for (String topic : List.of("shop-orders", "audit-eu")) {
      source.create(topic, Map.of());
      source.write(topic, 20_000, Duration.ZERO);
    }
    source.commit("shop-far", "shop-orders", 1000);
    source.commit("audit-far", "audit-eu", 7777);
    source.commit("audit-rewound", "audit-eu", 20_000);
  }

  private void installMirrors() throws Exception {
    Object brokers = sites.client(sites.prod, "mirror").with(Map.of()).get("bootstrap.servers");
    RunningCommand.start(
            Map.of(),
            List.of(
                "bash",
                "-euc",
                STORES,
                folder.resolve("prod-mirror").toString(),
                System.getProperty("java.home")))
        .await(MirrorSites.LONGEST)
        .expectExit(0);
    sites
        .standby
        .set(
            MirrorSites.MIRRORS + "/prod",
            "{from: {inventory: prod.yaml, user: mirror}, topics: [shop-*], groups: [shop-*]}")
        .set(
            LAW,
            "{from: {brokers: '"
                + brokers
                + "', client: prod-mirror/stores.properties}, topics: [audit-*], groups: [audit-*], names: prefixed}");
    sites.inStandby(0, "install");
    target = sites.client(sites.standby, "admin");
    copies = new SiteContents(target);
  }

  private void checkTheCopies() throws Exception {
    source.commit("audit-rewound", "audit-eu", 5000);
    source.create("shop-late", Map.of("message.downconversion.enable", "false"));
    source.write("shop-late", 1, Duration.ofDays(-1));
    stock.writeUntilCompacted(copies, "shop-stock");
    cases.writeUntilCompacted(copies, "law.audit-cases");
    copies.awaitMessages("shop-odd", 3);
    copies.awaitMessages("shop-late", 1);
    for (String topic : List.of("shop-orders", "shop-late")) {
      assertThat(copies.setting(topic, "retention.ms"))
          .as(topic)
          .isEqualTo(Long.toString(Duration.ofDays(30).toMillis()));
    }
    sites.inStandby(0, "verify");
  }

  private void damageLaterTopics() throws Exception {
    target.create("law.audit-mixed", Map.of());
    target.write("law.audit-mixed", 5, Duration.ZERO);
    List<String> topics = List.of("audit-again", "audit-lost", "audit-mixed");
    for (String topic : topics) {
      source.create(topic, Map.of());
      source.write(topic, 300, Duration.ZERO);
    }
    for (String topic : topics) {
      copies.awaitMessages("law." + topic, 300);
    }
    source.delete("audit-again");
    target.delete("law.audit-lost");
    MirrorSites.await(
        "the new copy",
        () -> copies.has("law.audit-lost") && !new SiteContents(source).has("audit-again"));
    source.create("audit-again", Map.of());
    assertThat(sites.inStandby(3, "status"))
        .contains(
            "created again in the source: audit-again",
            "deleted or cut short here: law.audit-lost",
            "messages of their own here: law.audit-mixed");
  }

  private void killABrokerAndAWorker() throws Exception {
    source.write("shop-orders", 5000, Duration.ZERO);
    lab.asRoot("node6", "systemctl kill --signal=KILL kafka kafka-connect");
    source.write("shop-orders", 5000, Duration.ZERO);
    sites.inStandby(0, "start");
    copies.awaitMessages("shop-orders", 30_000);
  }

  private void failOverAsPlanned() throws Exception {
    CommandOutput failover = sites.run(sites.standby, "failover", "prod", "--yes").expectExit(0);
    assertThat(target.repeats("shop-far", "shop-orders", 1000, source.written("shop-orders")))
        .isEqualTo(MirrorSites.announced(failover, "shop-far"));
    stock.assertCompletedFrom(copies, "shop-stock");
    source.create("shop-new", Map.of());
    assertThatThrownBy(() -> source.write("shop-new", 1, Duration.ZERO))
        .hasRootCauseInstanceOf(TopicAuthorizationException.class);
  }

  /** The operator has lost the source's files, too, and remembers one address. */
  private void loseTheSource() throws Exception {
    sites.prod.hosts().forEach(lab::kill);
    sites.standby.set(LAW + "/exclude", "[audit-again, audit-lost, audit-mixed]");
    sites.standby.set(LAW + "/from", "{brokers: '" + MirrorSites.address(sites.prod) + ":9092'}");
    sites.inStandby(0, "failover", "law", "--gone", "--yes");
    cases.assertCompletedFrom(copies, "law.audit-cases");
    Map.of("audit-far", 7777, "audit-rewound", 5000)
        .forEach((group, offset) ->
            assertThat(target.repeats(group, "law.audit-eu", offset, 20_000))
                .as(group)
                .isEqualTo(copies.sinceLastPair("law", "audit-eu", offset)));
  }
}
