package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.read.InventoryFixture.SampleKafka;
import io.groundwork.inventory.read.InventoryFixture.SampleKafkaController;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostRangesTest {
  private static final String COMPONENTS =
      """
      cluster: c
      components:
        jdk: {archive: /jdk.tgz}
        kafka: {version: 3.9.1, archive: "/kafka-{version}.tgz"}
      """;

  private static Inventory valid(String hosts) {
    LoadResult result = InventoryFixture.load(COMPONENTS + hosts);
    assertThat(problems(result)).isEmpty();
    return result.inventory();
  }

  private static List<String> problemsOf(String hosts) {
    return problems(InventoryFixture.load(COMPONENTS + hosts));
  }

  private static SampleKafka kafka(Inventory inventory, String host) {
    return inventory.hosts().get(host).settings("kafka", SampleKafka.class);
  }

  @Test
  void aRangeDefinesOneHostForEachNumber() {
    Inventory inventory =
        valid(
            """
            hosts:
              k[01-30]:
                address: 10.0.0.[101-130]
                roles: [kafka]
            """);

    assertThat(inventory.hosts()).hasSize(30);
    assertThat(inventory.hosts().get("k07").address()).isEqualTo("10.0.0.107");
    assertThat(kafka(inventory, "k07").id()).isEqualTo(7);
  }

  @Test
  void controllersAreNumberedFrom3000SoThatTheirIdsDifferFromThoseOfBrokers() {
    Inventory inventory =
        valid("hosts: {'k[1-3]': {address: 10.0.0.1-3, roles: [kafka, kafka-controller]}}\n");
    Host host = inventory.hosts().get("k3");

    assertThat(kafka(inventory, "k3").id()).isEqualTo(3);
    assertThat(host.settings("kafka-controller", SampleKafkaController.class).id()).isEqualTo(3003);
  }

  @Test
  void idsCanBeARangeOfTheirOwn() {
    Inventory inventory =
        valid(
            "hosts: {'k[1-2,5]': {address: '10.0.0.[1-3]', roles: [kafka], kafka: {id: [11-13]}}}");

    assertThat(inventory.hosts().keySet()).containsExactly("k1", "k2", "k5");
    assertThat(kafka(inventory, "k5").id()).isEqualTo(13);
    assertThat(
            kafka(
                    valid(
                        "hosts: {'k[1-2]': {address: 10.0.0.1-2, roles: [kafka], kafka: {id: 8-9}}}"),
                    "k2")
                .id())
        .isEqualTo(9);
  }

  @Test
  void aPlainHostGetsNoIdFromItsName() {
    assertThat(kafka(valid("hosts: {k1: {address: 10.0.0.1, roles: [kafka]}}"), "k1").id())
        .isNull();
  }

  @Test
  void aBlockWithoutAnAddressChangesHostsOfARange() {
    Inventory inventory =
        valid(
            """
            hosts:
              k[1-3]:
                address: 10.0.0.1-3
                roles: [kafka]
                ssh: {bastion: {address: jump}}
                kafka: {heap: 2g}
              k2: {ssh: {port: 2222}, kafka: {heap: 4g}}
            """);

    assertThat(inventory.hosts().get("k2").ssh().port()).isEqualTo(2222);
    assertThat(inventory.hosts().get("k3").ssh().portOrDefault()).isEqualTo(22);
    assertThat(kafka(inventory, "k2").heap()).hasToString("4g");
    assertThat(kafka(inventory, "k2").id()).isEqualTo(2);
    assertThat(kafka(inventory, "k3").heap()).hasToString("2g");
  }

  @Test
  void theArchiveFollowsTheVersionOfEachHost() {
    Inventory inventory =
        valid(
            """
            hosts:
              k[1-2]: {address: 10.0.0.1-2, roles: [kafka]}
              k2: {kafka: {version: 3.9.2}}
            """);

    assertThat(kafka(inventory, "k1").archive()).isEqualTo("/kafka-3.9.1.tgz");
    assertThat(kafka(inventory, "k2").archive()).isEqualTo("/kafka-3.9.2.tgz");
  }

  @Test
  void aRangeMustMatchItsAddresses() {
    assertThat(problemsOf("hosts:\n  k[01-30]:\n    address: 10.0.0.[101-129]\n"))
        .containsExactly(
            "7:14 k[01-30] has 30 hosts, but '10.0.0.[101-129]' has 29 values"
                + " [write a range with 30 numbers]");
    assertThat(problemsOf("hosts:\n  k[1-3]: {address: 10.0.0.1}\n"))
        .containsExactly(
            "6:21 k[1-3] has 3 hosts, but '10.0.0.1' has 1 value"
                + " [write a range with 3 numbers]");
  }

  @Test
  void anInvalidRangeIsReportedAtItsPlace() {
    assertThat(problemsOf("hosts: {'k[a-c]': {address: 10.0.0.1}, k: {address: 10.0.0.2}}"))
        .containsExactly("5:9 [a-c] is not a range of numbers: expected [01-30] or [1-6,8]");
    assertThat(problemsOf("hosts: {'k[3-1]': {address: 10.0.0.1}, k: {address: 10.0.0.2}}"))
        .containsExactly("5:9 the range 3-1 must begin with the lower end");
    assertThat(problemsOf("hosts: {k1: {address: '10.0.0.[1-3]'}}"))
        .containsExactly(
            "5:23 address: '10.0.0.[1-3]' is neither an IP address nor a host name"
                + " [a range of addresses needs a range of host names, such as node[1-3]]");
  }

  @Test
  void aHostOfTwoRangesIsReportedOnce() {
    assertThat(
            problemsOf(
                """
                hosts:
                  k[1-4]: {address: 10.0.0.1-4}
                  k[3-6]: {address: 10.0.0.13-16}
                """))
        .containsExactly(
            "7:3 k3 is already defined at 6:3 [define each host once; a second block without an"
                + " address can change its settings]");
  }

  @Test
  void aMistakeInARangeIsReportedOnceAndNotForEachHost() {
    assertThat(
            problemsOf(
                """
                hosts:
                  k[1-3]: {address: 10.0.0.1-3, roles: [kafka], zookeeper: {heap: 1g}, kafak: {heap: 1g}}
                """))
        .containsExactly(
            "6:49 k1 has settings for zookeeper, but does not have this component"
                + " [add zookeeper to its roles]",
            "6:72 k1: unknown key 'kafak' [kafka]");
  }

  @Test
  void hostsGetTheSettingsOfTheirGroups() {
    Inventory inventory =
        valid(
            """
            groups:
              brokers: {roles: [kafka]}
              gen9: {kafka: {heap: 8g, properties: {num.io.threads: 16}}, zookeeper: {heap: 1g}}
              rack-b: {kafka: {properties: {broker.rack: b}}, ssh: {port: 2222}}
            hosts:
              k[1-2]: {address: 10.0.0.1-2, groups: [brokers, gen9, rack-b]}
              k2: {kafka: {heap: 16g}}
            """);
    Collection<String> groups = inventory.hosts().get("k1").groups();

    assertThat(groups).containsExactly("brokers", "gen9", "rack-b");
    assertThat(inventory.hosts().get("k1").roles()).containsExactly("kafka");
    assertThat(inventory.hosts().get("k1").ssh().port()).isEqualTo(2222);
    assertThat(kafka(inventory, "k1").heap()).hasToString("8g");
    assertThat(kafka(inventory, "k1").properties())
        .containsEntry("num.io.threads", "16")
        .containsEntry("broker.rack", "b");
    assertThat(kafka(inventory, "k1").id()).isEqualTo(1);
    assertThat(kafka(inventory, "k2").heap()).hasToString("16g");
  }

  @Test
  void rolesOfGroupsAndHostsAddUp() {
    Inventory inventory =
        valid(
            """
            groups: {brokers: {roles: [kafka]}, controllers: {roles: [kafka-controller]}}
            hosts: {k1: {address: 10.0.0.1, groups: [brokers, controllers], roles: [nfs, kafka]}}
            components: {}
            """
                .replace("components: {}\n", "")
                .replace("nfs, ", ""));

    assertThat(inventory.hosts().get("k1").roles()).containsExactly("kafka", "kafka-controller");
  }

  @Test
  void unknownGroupsAreReported() {
    assertThat(
            problemsOf(
                """
                groups: {gen9: {kafka: {heap: 8g}}}
                hosts: {'k[1-2]': {address: 10.0.0.1-2, groups: [gen8]}}
                """))
        .containsExactly("6:50 unknown group 'gen8' [gen9]");
    assertThat(problemsOf("hosts: {k1: {address: 10.0.0.1, groups: [gen8]}}"))
        .containsExactly(
            "5:42 unknown group 'gen8' [define it at the top of the file, with groups: {gen8: {…}}]");
  }

  @Test
  void groupsOfAHostMustNotContradictEachOther() {
    String groups =
        """
        groups:
          gen9: {kafka: {heap: 8g}}
          rack-a: {kafka: {heap: 4g}}
        """;

    assertThat(
            problemsOf(
                groups
                    + "hosts: {'k[1-2]': {address: 10.0.0.1-2, roles: [kafka], groups: [gen9, rack-a]}}"))
        .containsExactly(
            "7:26 heap has another value at 6:24 [a host is in both groups: set it in one of them,"
                + " or for the host itself]");
    Inventory decided =
        valid(
            groups
                + "hosts: {k1: {address: 10.0.0.1, roles: [kafka], groups: [gen9, rack-a], kafka:"
                + " {heap: 6g}}}");
    assertThat(kafka(decided, "k1").heap()).hasToString("6g");
  }

  @Test
  void aGroupHasNoAddress() {
    assertThat(
            problemsOf(
                "groups: {a: {address: 10.0.0.9}}\nhosts: {k1: {address: 10.0.0.1, groups: [a]}}"))
        .singleElement()
        .asString()
        .startsWith("5:14 a: unknown key 'address'");
  }

  @Test
  void aVariableIsWrittenOnce() {
    LoadResult result =
        InventoryFixture.load(
            """
            cluster: c
            components:
              jdk: {archive: "${dist}/jdk.tgz"}
              kafka: {version: 3.9.1, archive: "${dist}/kafka-{version}.tgz"}
            variables: {dist: /srv/dist}
            hosts: {k1: {address: 10.0.0.1, roles: [kafka]}}
            """);

    assertThat(problems(result)).isEmpty();
    assertThat(kafka(result.inventory(), "k1").archive()).isEqualTo("/srv/dist/kafka-3.9.1.tgz");
    assertThat(result.inventory().secrets()).isEmpty();
  }

  @Test
  void aVariableCanBeASecret() {
    LoadResult result =
        InventoryFixture.load(
            """
            cluster: c
            variables: {password: "${env:SUDO_PASSWORD}"}
            sudo: {password: "${password}"}
            hosts: {k1: {address: 10.0.0.1}}
            """);

    assertThat(problems(result)).isEmpty();
    assertThat(result.inventory().secrets()).hasSize(1);
  }

  @Test
  void unknownVariablesAreReportedWithTheOneThatWasMeant() {
    assertThat(
            problems(
                InventoryFixture.load(
                    """
                    cluster: "${nmae}"
                    variables: {name: c, hosts: [a]}
                    hosts: {k1: {address: 10.0.0.1}}
                    """)))
        .containsExactly(
            "1:10 ${nmae} is not supported [${name}]",
            "2:22 hosts: a variable is a single value"
                + " [put settings that several hosts share under groups]");
  }
}
