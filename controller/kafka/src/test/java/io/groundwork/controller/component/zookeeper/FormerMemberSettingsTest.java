package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.FormerProcessBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerMemberSettingsTest {
  private final FormerProcessBuilder member =
      FormerProcessBuilder.zookeeper(
          "3.5.9",
          2,
          """
          tickTime=2000
          initLimit=10
          syncLimit=5
          autopurge.purgeInterval=24
          dataDir=/data/zookeeper/
          clientPort=2181
          server.1=zk1:2888:3888
          server.2=zk2:2889:3889
          server.3=[fd00::3]:2888:3888:participant
          """);

  private FormerMemberSettings settings() {
    return FormerMemberSettings.of(member.build());
  }

  @Test
  void whatGroundworkWritesAnywayIsLeftOut() {
    FormerMemberSettings settings = settings();

    assertThat(settings.id()).isEqualTo(2);
    assertThat(settings.dataDir()).isEqualTo("/data/zookeeper");
    assertThat(settings.peerPort()).isEqualTo(2889);
    assertThat(settings.electionPort()).isEqualTo(3889);
    assertThat(settings.servers()).isEqualTo(Map.of(1, "zk1", 2, "zk2", 3, "fd00::3"));
    assertThat(settings.properties()).isEmpty();
    assertThat(settings.refusals()).isEmpty();
  }

  @Test
  void aStandaloneServerKeepsZooKeepersOwnDefaults() {
    FormerMemberSettings settings =
        FormerMemberSettings.of(
            FormerProcessBuilder.zookeeper("3.6.3", 0, "dataDir=data\nclientPort=2182")
                .identity("myid", "")
                .ports(2182, 8080)
                .build());

    assertThat(settings.id()).isEqualTo(1);
    assertThat(settings.clientPort()).isEqualTo(2182);
    assertThat(settings.dataDir()).isEqualTo("/data");
    assertThat(settings.servers()).isEmpty();
    assertThat(settings.properties())
        .isEqualTo(
            Map.of(
                "tickTime", "3000", "autopurge.purgeInterval", "0", "admin.enableServer", "true"));
  }

  @Test
  void theLogDirectoryWhitelistAndAdminPortAreKept() {
    member
        .with("dataLogDir=/var/log/zookeeper\n4lw.commands.whitelist=ruok,mntr")
        .options("-Dzookeeper.admin.serverPort=9090")
        .ports(2181, 9090);

    assertThat(settings().properties())
        .isEqualTo(
            Map.of(
                "dataLogDir", "/var/log/zookeeper",
                "4lw.commands.whitelist", "ruok,mntr, srvr",
                "admin.enableServer", "true",
                "admin.serverPort", "9090"));
  }

  @Test
  void aMemberThatNamesItselfByTheWildcardGoesOnListeningEverywhere() {
    member.with("server.2=0.0.0.0:2888:3888;0.0.0.0:2191\nclientPort=0");

    assertThat(settings().clientPort()).isEqualTo(2191);
    assertThat(settings().properties()).isEqualTo(Map.of("quorumListenOnAllIPs", "true"));
  }

  @Test
  void aMisspeltPropertyIsReportedAndNotCorrected() {
    member.with("maxClientCnxn=0\njaasLoginRenew=3600000");

    assertThat(settings().properties()).containsOnlyKeys("jaasLoginRenew");
    assertThat(settings().notes()).singleElement().asString().contains("'maxClientCnxn'");
  }

  @ParameterizedTest
  @CsvSource({
    "server.4=zk4:2888:3888:observer, observers",
    "weight.1=2, weights",
    "dynamicConfigFile=/conf/zoo.cfg.dynamic, dynamic reconfiguration",
    "server.3=a:2888:3888|b:2888:3888, server.3 is not of the form",
    "sessionRequireClientSASLAuth=true, only clients that log in",
    "clientPort=0, no clientPort"
  })
  void otherKindsOfEnsemblesAreRefused(String line, String why) {
    member.with(line);

    assertThat(settings().refusals()).singleElement().asString().contains(why);
  }
}
