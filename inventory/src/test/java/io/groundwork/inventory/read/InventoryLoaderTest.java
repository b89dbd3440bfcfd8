package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problem.Severity;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryLoaderTest {
  private static final String COMPONENTS =
      """
      components:
        jdk: {archive: /jdk.tgz}
        zookeeper: {version: 3.10, archive: /zk.tgz}
        kafka: {version: 3.9.1, archive: /kafka.tgz, properties: {num.partitions: 3, mode: 0777}}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "three-nodes",
        "three-nodes-zookeeper",
        "dedicated-controllers",
        "thirty-brokers",
        "sudo-password",
        "root-other-ports",
        "standalone",
        "bastion",
        "nfs",
        "vagrant"
      })
  void everyExampleLoadsWithoutProblems(String name) {
    LoadResult result = InventoryFixture.loadExample(name);

    assertThat(problems(result)).isEmpty();
    assertThat(result.inventory().hosts()).isNotEmpty();
  }

  @Test
  void theFirstExampleInTheDocumentationLoads() throws IOException {
    String recipes = Files.readString(Path.of("../docs/guides/inventory.md"));
    int begin = recipes.indexOf("```yaml\n") + 8;
    LoadResult result =
        InventoryFixture.load(recipes.substring(begin, recipes.indexOf("```", begin)));

    assertThat(problems(result)).isEmpty();
    assertThat(result.inventory().with("kafka")).hasSize(1);
  }

  @Test
  void aHostHasItsRolesTheirNeedsAndComponentsOfAllHosts() {
    Inventory inventory = InventoryFixture.loadExample("three-nodes").inventory();
    Host node2 = inventory.hosts().get("node2");

    assertThat(inventory.cluster()).isEqualTo("lab");
    assertThat(node2.settings().keySet())
        .containsExactly("hosts", "baseline", "security", "jdk", "kafka", "kafka-controller");
    assertThat(node2.settings("kafka", InventoryFixture.SampleKafka.class).id()).isEqualTo(1);
    assertThat(node2.settings("kafka", InventoryFixture.SampleKafka.class).logDirs())
        .containsExactly("/var/lib/kafka");
    assertThat(node2.ssh().hostKeys()).isEqualTo(Ssh.HostKeys.STRICT);
    assertThat(node2.ssh().user()).isEqualTo("vagrant");
  }

  @Test
  void settingsOfAHostOverrideThoseOfTheClusterKeyByKey() {
    Inventory inventory = InventoryFixture.loadExample("root-other-ports").inventory();
    Host third = inventory.hosts().get("r7n3");
    InventoryFixture.SampleKafka kafka =
        third.settings("kafka", InventoryFixture.SampleKafka.class);

    assertThat(third.ssh().port()).isEqualTo(2222);
    assertThat(third.ssh().knownHosts()).isEqualTo("~/.ssh/known_hosts.rack7");
    assertThat(kafka.logDirs()).hasSize(3);
    assertThat(kafka.heap().toString()).isEqualTo("4g");
  }

  @Test
  void nullRemovesASettingOfTheCluster() {
    LoadResult result =
        InventoryFixture.load(
            """
            cluster: c
            sudo: {password: "${env:SUDO_PASSWORD}"}
            hosts:
              a: {address: 10.0.0.1, sudo: {password: null}}
              b: {address: 10.0.0.2}
            """);

    assertThat(problems(result)).isEmpty();
    assertThat(result.inventory().hosts().get("a").sudo().password()).isNull();
    assertThat(result.inventory().hosts().get("b").sudo().password())
        .isEqualTo(new Secret("hunter2-sudo"));
  }

  @Test
  void scalarsKeepTheirOriginalText() {
    LoadResult result =
        InventoryFixture.load(
            "cluster: 007\n"
                + COMPONENTS
                + "hosts: {a: {address: 10.0.0.1, roles: [zookeeper, kafka]}}\n");
    Host host = result.inventory().hosts().get("a");

    assertThat(result.inventory().cluster()).isEqualTo("007");
    assertThat(host.settings("zookeeper", InventoryFixture.SampleZooKeeper.class).version())
        .hasToString("3.10");
    assertThat(host.settings("kafka", InventoryFixture.SampleKafka.class).properties())
        .containsEntry("mode", "0777")
        .containsEntry("num.partitions", "3");
  }

  @Test
  void allProblemsAreReportedAtOnceWithTheirPosition() {
    LoadResult result =
        InventoryFixture.load(
            """
            cluster: la b
            shh: {user: x}
            components:
              kafka: {version: three, archive: /k.tgz, prot: 9092, id: 1}
              kafak: {}
            hosts:
              node1: {address: 10.0.0.1, roles: [zookeper, kafka], kafka: {id: two}}
              node2: {address: 10.0.0.1, roles: [kafka], kafka: {port: 99999}, ssh: {host_keys: stric}}
            """);

    assertThat(problems(result))
        .containsExactly(
            "1:10 cluster: 'la b' is not a valid name [use at most 63 letters, digits, - _ . and"
                + " start with a letter or digit]",
            "2:1 unknown key 'shh' [ssh]",
            "3:1 jdk is not configured, but kafka needs it [add components: {jdk: {archive: …}}]",
            "4:20 version: 'three' is not a valid version, expected numbers such as 1.2.3",
            "4:44 kafka: unknown key 'prot' [port]",
            "4:56 kafka: id must be set for each host [set kafka: {id: …} in the blocks of the"
                + " hosts]",
            "5:3 components: unknown key 'kafak' [kafka]",
            "7:38 unknown role 'zookeper' [zookeeper]",
            "7:68 id: 'two' is not a whole number",
            "8:20 address 10.0.0.1 is already used by node1 (7:20) [each host needs its own"
                + " address]",
            "8:60 port: '99999' is out of range, expected 1 to 65535",
            "8:85 host_keys: 'stric' is not valid, expected one of: strict, accept-new [strict]");
  }

  @Test
  void aDraftIsAvailableForFurtherChecksDespiteErrors() {
    LoadResult result =
        InventoryFixture.load(
            "cluster: c\n"
                + COMPONENTS
                + """
                hosts:
                  a: {address: 10.0.0.1, roles: [kafka, kafkaa], kafka: {id: 1}}
                """);

    assertThat(result.hasErrors()).isTrue();
    assertThat(result.draft().hosts().get("a").has("kafka")).isTrue();
    result.checks().error("own", null, "hosts", "a", "kafka", "id");
    result.checks().error("inherited", null, "hosts", "a", "kafka", "archive");
    result.checks().error("parent", null, "hosts", "a", "kafka", "heap");
    result.checks().error("only the host's", null, "components", "kafka", "id");
    assertThat(problems(result))
        .contains("7:62 own", "5:36 inherited", "7:50 parent", "7:62 only the host's");
  }

  @Test
  void warningsDoNotMakeAnInventoryInvalid() {
    LoadResult result =
        InventoryFixture.load(
            """
            cluster: c
            ssh: {password: in-clear-77}
            hosts: {a: {address: 10.0.0.1, kafka: {id: 3}}}
            """);

    assertThat(result.hasErrors()).isFalse();
    assertThat(result.problems()).extracting(Problem::severity).containsOnly(Severity.WARNING);
    assertThat(problems(result))
        .containsExactly(
            "2:17 password is in plain text in this file [use \"${env:NAME}\" or"
                + " \"${file:PATH}\" instead]",
            "3:32 a has settings for kafka, but does not have this component [add kafka to its"
                + " roles]");
    assertThat(result.inventory().secrets()).containsExactly(new Secret("in-clear-77"));
  }

  @Test
  void aMissingComponentIsReportedOnceForAllHosts() {
    LoadResult result =
        InventoryFixture.load(
            """
            cluster: c
            components: {jdk: {}}
            hosts:
              a: {address: 10.0.0.1, roles: [zookeeper, nfs], nfs: {exports: [{mode: "0700"}]}}
              b: {address: 10.0.0.2, roles: [zookeeper], zookeeper: {id: 2}}
            """);

    assertThat(problems(result))
        .containsExactly(
            "2:1 zookeeper is not configured, but a host has this role [add components: {zookeeper:"
                + " {version: …, archive: …}}]",
            "2:14 jdk is not configured, but zookeeper needs it [add components: {jdk: {archive:"
                + " …}}]",
            "4:67 exports: path is missing [Path.]");
  }

  @Test
  void aDuplicateKeyIsReportedWithBothPositions() {
    assertThat(problems(InventoryFixture.load("cluster: a\nhosts: {}\ncluster: b\n")))
        .contains("3:1 duplicate key cluster, first used at 1:1 [merge the two, or remove one]");
  }

  @Test
  void twoHostsCannotHaveTheSameSshEndpoint() {
    assertThat(
            problems(
                InventoryFixture.load(
                    """
                    cluster: c
                    hosts:
                      a: {address: 10.0.0.1, ssh: {address: 192.168.0.1, port: 2222}}
                      b: {address: 10.0.0.2, ssh: {address: 192.168.0.1, port: 2222}}
                      c: {address: 10.0.0.3, ssh: {address: 192.168.0.1, port: 2223}}
                    """)))
        .containsExactly(
            "4:26 sshd at 192.168.0.1 port 2222 is already used by a (3:26) [each host must be a"
                + " separate machine]");
  }

  @Test
  void aLoopbackAddressIsValidOnlyForASingleHost() {
    String one = "cluster: c\nhosts:\n  a: {address: 127.0.0.1}\n";

    assertThat(InventoryFixture.load(one).hasErrors()).isFalse();
    assertThat(problems(InventoryFixture.load(one))).hasSize(1);
    assertThat(InventoryFixture.load(one + "  b: {address: 10.0.0.1}\n").hasErrors()).isTrue();
    assertThat(InventoryFixture.load("cluster: c\nhosts: {a: {address: 0.0.0.0}}\n").hasErrors())
        .isTrue();
  }

  @Test
  void differentNotationsOfAnAddressAreEqual() {
    assertThat(
            problems(
                InventoryFixture.load(
                    """
                    cluster: c
                    hosts:
                      a: {address: "fd00::1"}
                      b: {address: "fd00:0:0:0:0:0:0:1"}
                    """)))
        .hasSize(1)
        .allMatch(line -> line.contains("already used by a"));
  }
}
