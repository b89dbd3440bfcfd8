package io.groundwork.controller.component.kafkaconnect.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorValidationTest {
  private static final String MIRRORS = "/components/kafka-connect/mirrors/";

  @TempDir Path folder;
  private final HostsYaml standby = HostsYaml.read(Path.of("../inventory/examples/standby.yaml"));
  private final HostsYaml source =
      HostsYaml.read(Path.of("../inventory/examples/three-nodes.yaml"));

  @BeforeEach
  void openTheSource() {
    source.set("/components/security", "{encryption: none}");
    standby.remove(MIRRORS + "lab/from/user");
  }

  @Test
  void aSourceThatStatesNoEncryptionIsStillReadWithoutAUser() throws IOException {
    source.remove("/components/security");

    assertThat(problems())
        .isEqualTo("mirror lab has no from.user, and lab does not state security.encryption");
  }

  private String problems() throws IOException {
    Files.write(folder.resolve("three-nodes.yaml"), Files.readAllBytes(source.write()));
    Path file = Files.write(folder.resolve("standby.yaml"), Files.readAllBytes(standby.write()));
    LoadResult result =
        InventoryLoader.load(file, new ComponentRegistry().schemas(), SecretSource.ofThisMachine());
    MirrorValidation.check(Objects.requireNonNull(result.draft()), result.checks());
    return result.problems().stream().map(Problem::message).collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "lab/from | {inventory: standby.yaml} | has this cluster as its own source",
        "lab/from | {brokers: '10.78.0.12:9092'} | has this cluster as its own source",
        "lab/from | {inventory: missing.yaml} | has a source whose inventory cannot be read",
        "lab/from | {user: mirror} | needs either from.inventory or from.brokers",
        "lab/from | {brokers: 'k1:9092,k2'} | has a broker without a valid address",
        "lab/from | {brokers: 'k1:9092', client: missing.properties} | missing.properties is missing",
        "lab/from/user | mirror | has from.user, but lab has no TLS",
        "lab/topics | [] | selects no topic",
        "lab/topics | ['a*b'] | 'a*b', which is no topic",
        "lab/topics | [__consumer_offsets] | counts as an internal topic",
        "lab/topics | ['.*'] | takes no regular expression",
        "lab/topics | ['pay-.*'] | selects only topics that begin with 'pay-.'",
        "lab/groups | ['till-.*'] | selects only groups that begin with 'till-.'",
        "lab/exclude | ['audit-eu.*'] | excludes only topics that begin with 'audit-eu.'",
        "lab/exclude | ['a*b'] | excludes 'a*b', which is no topic",
        "lab/exclude | [lab.audit-eu] | excludes lab.audit-eu, which it does not select",
        "lab/exclude | ['*'] | excludes every topic that it selects",
        "lab/groups | ['a,b'] | 'a,b', which is no group",
        "lab/max_lag | 60 | is not a valid lag",
        "a.b | {from: {brokers: 'k1:9092'}, topics: [x]} | is not a valid name",
        "more | {from: {brokers: 'k1:9092'}, topics: [audit-eu]} | writes to the same topics as the mirror lab"
      })
  void badInputIsNamed(String path, String value, String message) throws IOException {
    standby.set(MIRRORS + path, value);

    assertThat(problems()).contains(message);
  }

  @Test
  void aLoopIsRefusedButOtherTopicsMayGoTheOtherWay() throws IOException {
    source.set("/hosts/node1/roles", "[kafka, kafka-controller, kafka-connect]");
    source.set(MIRRORS + "back", "{from: {inventory: standby.yaml}, topics: [audit-eu]}");
    assertThat(problems()).contains("closes a loop: the mirror back of lab");

    source.set(MIRRORS + "back/names", "prefixed");
    assertThat(problems()).isEmpty();
  }

  @Test
  void theUserOfAnEncryptedSourceMustSeeAllThatIsSelected() throws IOException {
    source.set(
        "/components/security",
        "{encryption: required, users: {mirror: {topics: {orders: [read], 'audit*': [read, describe_configs]}}}}");
    assertThat(problems()).contains("needs from.user");

    standby.set(MIRRORS + "lab/from/user", "mirror");
    assertThat(problems()).endsWith("lacks describe_configs on orders, the group orders-*");
  }

  @Test
  void aMirrorWithoutAUserNeedsTheRightsOfClientsWithoutALogin() throws IOException {
    source.set("/components/security", "{encryption: both}");
    assertThat(problems()).isEmpty();

    source.set("/components/security/anonymous", "{topics: {'*': [read, describe_configs]}}");
    assertThat(problems()).endsWith("as the user ANONYMOUS, who lacks the group orders-*");

    source.set("/components/security/anonymous/groups", "['*']");
    assertThat(problems()).isEmpty();
  }
}
