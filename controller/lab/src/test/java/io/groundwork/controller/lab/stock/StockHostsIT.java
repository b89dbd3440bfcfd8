package io.groundwork.controller.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.docs.Page;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReimageProgram;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.Workstation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a new user from stock hosts of the rpm family to a client that sends and reads. */
@Tag(Suite.STOCK)
@OnLab(own = true)
class StockHostsIT {
  private static final String EXAMPLE_HOSTS = "10.0.0.11-13";

  private final Lab lab;
  @TempDir private Path home;

  StockHostsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  @Tag(Suite.CI)
  void theReadmesCommandsEndWithAClusterThatTheOperatorCanUse() throws IOException {
    lab.up("--family", "rpm", "--root-login");
    assertThat(onAll("command -v tar java || firewall-cmd --state")).containsOnly("running");
    List<String> names = names();
    Workstation user = new Workstation(lab, home);

    assertThat(user.run(readme(user.hostsAndArchives())).expectExit(0).out())
        .contains("Done and verified");

    user.sendAndRead("installed");
    assertThat(names()).isEqualTo(names);
    user.run("./groundwork plan").expectExit(0);
    assertThat(user.inventory().get("/ssh/host_keys")).isEqualTo("strict");
    assertThat(onAll("firewall-cmd --list-rich-rules"))
        .allSatisfy(rules -> assertThat(rules).contains("9094").doesNotContain("9092", "9093"));

    onAll("systemctl disable --now firewalld");
    assertThatOnlyALoginGetsAnAnswer(user);
    assertThat(user.run("./groundwork install").expectExit(3).out())
        .contains("cannot enforce baseline.clients", "accept: [firewall]");
    for (String node : Lab.NODES) {
      user.save(user.inventory().set("/hosts/" + node + "/accept", "[firewall]"));
    }
    assertThat(user.run("./groundwork install").expectExit(0).out()).doesNotContain("(firewall)");
  }

  /** Asks for the topics at every port of Kafka, in plaintext and with TLS. */
  private void assertThatOnlyALoginGetsAnAnswer(Workstation user) {
    for (String node : Lab.NODES) {
      String listed = lab.asRoot(node, "ss -Hltnp | awk '/\"java\"/ {print $4}' | sed 's/.*://'");
      List<String> ports = listed.lines().toList();
      assertThat(ports).contains("9094", "9095", "9096");
      for (String port : ports) {
        String endpoint = lab.inventory().get("/hosts/" + node + "/address") + ":" + port;
        lab.awaitPort(endpoint);
        String kcat = "kcat -L -m 2 -b " + endpoint;
        String tls = " -X security.protocol=ssl -X enable.ssl.certificate.verification=false";
        for (String client : List.of(kcat, kcat + tls)) {
          CommandOutput refused = user.run(client).expectExit(1);
          assertThat(refused.out()).isEmpty();
          assertThat(refused.err()).contains("Failed to acquire metadata");
        }
      }
    }
  }

  @Test
  void kraftOnASmallRootServesAfterARebootAndAReinstall() throws IOException {
    installRebootAndReinstall("");
  }

  @Test
  void zooKeeperOnASmallRootServesAfterARebootAndAReinstall() throws IOException {
    installRebootAndReinstall(" --roles kafka,zookeeper");
  }

  @Test
  void aFirewallThatAdmitsNoClientIsNamedWithTheLineThatAdmitsOne() throws IOException {
    lab.up("1", "--family", "rpm", "--root-login", "--hostname", "localhost");
    Workstation user = new Workstation(lab, home);
    user.run("./groundwork init root@" + user.hostsAndArchives()).expectExit(0);

    assertThat(user.run("./groundwork install").expectExit(0).out())
        .contains("no client", "clients: [");
    assertThat(user.run("./groundwork status").expectExit(0).out())
        .contains("no client", "clients: [");
    String broker = lab.inventory().get("/hosts/node1/address") + "/9094";
    assertThat(user.run("timeout 5 bash -c ': </dev/tcp/" + broker + "'").exit()).isNotZero();

    String operator = lab.inventory().list("/hosts/node1/baseline/clients").toString();
    user.save(user.inventory().set("/components/baseline/clients", operator));
    assertThat(user.run("./groundwork install; ./groundwork status").expectExit(0).out())
        .doesNotContain("no client");
    user.sendAndRead("admitted");
  }

  @Test
  void aNameThatAnEarlierReleaseShortenedIsRepairedOnlyOnRequest() throws IOException {
    lab.up("1", "--family", "rpm", "--root-login");
    Workstation user = new Workstation(lab, home);
    user.run("./groundwork init --inspect --roles nfs root@" + user.hostsAndArchives())
        .expectExit(0);
    user.save(user.inventory().set("/hosts/node1/accept", "[nfs-server, nfs-mount]"));
    user.run("./groundwork install").expectExit(0);
    lab.asRoot(
        "node1",
        "sed -i 's/node1.lab.test node1/node1 node1.lab.test/' /etc/systemd/groundwork-hosts.sh /etc/hosts");

    assertThat(user.run("./groundwork install").expectExit(0).out())
        .contains("canonical_name: node1.lab.test");
    assertThat(lab.asRoot("node1", "hostname -f")).isEqualTo("node1");

    user.save(user.inventory().set("/hosts/node1/baseline/canonical_name", "node1.lab.test"));
    user.run("./groundwork install").expectExit(0);
    assertThat(lab.asRoot("node1", "hostname -f")).isEqualTo("node1.lab.test");
  }

  private void installRebootAndReinstall(String options) throws IOException {
    lab.up(
        "--family",
        "rpm",
        "--root-login",
        "--small-root",
        "--dead-mirrors",
        "--hostname",
        "full,localhost,localhost");
    List<String> names = names();
    Workstation user = new Workstation(lab, home);
    user.run(readme(user.hostsAndArchives() + options) + "\ncat hosts.yaml").expectExit(0);
    user.sendAndRead("installed");

    user.run("./groundwork reboot --yes").expectExit(0);
    user.sendAndRead("rebooted");

    ReimageProgram program = ReimageProgram.write(lab);
    user.run("./groundwork reinstall --yes --with " + program.file()).expectExit(0);
    assertThat(program.calls()).hasSameSizeAs(Lab.NODES);
    user.sendAndRead("reinstalled");
    assertThat(onAll("find /home /var/lib -name first-0"))
        .allMatch(path -> path.startsWith("/home/"));
    assertThat(names()).isEqualTo(names);
    user.run("./groundwork plan").expectExit(0);
  }

  /** Returns the README's first commands, with these arguments in place of its addresses. */
  static String readme(String arguments) {
    String commands =
        Page.read("README.md").blocks().stream()
            .map(Page.Block::text)
            .filter(text -> text.contains("./groundwork"))
            .findFirst()
            .orElseThrow();
    assertThat(commands).containsOnlyOnce("@").containsOnlyOnce("@" + EXAMPLE_HOSTS + " ");
    return commands.replace(EXAMPLE_HOSTS, arguments);
  }

  private List<String> names() {
    return onAll("hostname; hostname -f; getent ahostsv4 localhost.localdomain");
  }

  private List<String> onAll(String script) {
    return Lab.NODES.stream().map(node -> lab.asRoot(node, script)).toList();
  }
}
