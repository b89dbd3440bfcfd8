package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Injects faults into bare hosts, one at a time. The check command must report each fault, and
 * apart from that only what it also reports for unmodified hosts.
 */
@Tag(Suite.HOSTS)
@OnLab
class CheckIT {
  private static final List<String> NODES = List.of("node1", "node2", "node3");
  private static Set<String> findingsOfCleanHosts;
  private final Lab lab;

  CheckIT(Lab lab) {
    this.lab = lab;
  }

  /**
   * Describes a fault on node2.
   *
   * @param cause script that causes the fault, run as root
   * @param undo script that removes it
   * @param expected the additional findings of check: host, check and level
   */
  record Fault(String name, String cause, String undo, Set<String> expected) {
    @Override
    public String toString() {
      return name;
    }
  }

  @BeforeAll
  static void bareHosts(Lab lab) {
    findingsOfCleanHosts = findings(check(lab.inventory()));
  }

  static Stream<Fault> faults() {
    return Stream.of(
        new Fault(
            "a peer's name on loopback",
            "cp /etc/hosts /root/kept; echo '127.0.0.1 node3' >>/etc/hosts",
            "cat /root/kept >/etc/hosts; rm /root/kept",
            Set.of("node2 peer-names warning, fixed by install")),
        new Fault(
            "a name server that does not answer",
            "mv /etc/resolv.conf /root/kept; peer=PEER; echo nameserver ${peer%.*}.99"
                + " >/etc/resolv.conf",
            "mv /root/kept /etc/resolv.conf",
            Set.of("node2 resolver warning")),
        new Fault(
            "a port in use",
            """
            systemd-run --quiet --unit=squatter --service-type=notify --property=NotifyAccess=all \\
              perl -MIO::Socket::INET -e '
                my $held = IO::Socket::INET->new(LocalPort => 2888, Listen => 1) or die $!;
                system("systemd-notify", "--ready");
                sleep'
            """,
            "systemctl stop squatter",
            Set.of("node2 port-free error")),
        new Fault(
            "a port that is blocked from outside",
            "ip rule add ipproto 6 sport 9092 blackhole",
            "ip rule del ipproto 6 sport 9092 blackhole",
            Set.of("node2 connection error")),
        new Fault(
            "a peer that cannot be reached",
            "ip route add blackhole PEER",
            "ip route del blackhole PEER",
            Set.of("node2 connection error", "node3 connection error")),
        new Fault(
            "too little space for the programs",
            "mkdir -p /opt; mount -t tmpfs -o size=8m tmpfs /opt",
            "umount /opt",
            Set.of("node2 space error")),
        new Fault(
            "too little space for the data, which would be in memory",
            "mkdir /var/lib/kafka; mount -t tmpfs -o size=8m tmpfs /var/lib/kafka",
            "umount /var/lib/kafka; rmdir /var/lib/kafka",
            Set.of("node2 data-place error")),
        new Fault(
            "no inodes",
            "mkdir /var/lib/kafka; mount -t tmpfs -o size=2g,nr_inodes=50 tmpfs /var/lib/kafka",
            "umount /var/lib/kafka; rmdir /var/lib/kafka",
            Set.of("node2 data-place error", "node2 inodes error")),
        new Fault(
            "a file system that is read-only",
            "mkdir /srv/kept; mount --bind /srv/kept /opt; mount -o remount,bind,ro /opt",
            "umount /opt; rmdir /srv/kept",
            Set.of("node2 writable error")),
        new Fault(
            "noexec /tmp",
            "mount -t tmpfs -o noexec tmpfs /tmp",
            "umount /tmp",
            Set.of("node2 tmp-exec warning")),
        new Fault(
            "another user's data in Kafka's directory",
            "mkdir -p /var/lib/kafka/backup; chown -R vagrant /var/lib/kafka",
            "rm -r /var/lib/kafka",
            Set.of("node2 data-owner error", "node2 log-dirs warning", "node2 log-dirs error")),
        new Fault(
            "another machine's id",
            "cp /etc/machine-id /root/kept; echo MACHINE >/etc/machine-id",
            "cat /root/kept >/etc/machine-id; rm /root/kept",
            Set.of("node1 machine-unique warning", "node2 machine-unique warning")),
        new Fault(
            "swap",
            """
            printf 'Filename Type Size Used Priority\\n/swapfile file 1048572 0 -2\\n' >/root/kept
            mount --bind /root/kept /proc/swaps
            """,
            "umount /proc/swaps; rm /root/kept",
            Set.of("node2 swap warning")),
        new Fault(
            "a running foreign installation",
            """
            mkdir -p /opt/apache-zookeeper-3.4.14/bin
            systemd-run --quiet --unit=oldzk --service-type=notify --property=NotifyAccess=all \\
              perl -e 'system("systemd-notify", "--ready"); sleep' \\
              org.apache.zookeeper.server.quorum.QuorumPeerMain
            """,
            "systemctl stop oldzk; rm -r /opt/apache-zookeeper-3.4.14",
            Set.of("node2 other-installs error", "node2 other-installs warning")));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void onlyTheInjectedFaultIsReported(Fault fault) {
    lab.asRoot("node2", filled(fault.cause()));
    try {
      CommandOutput checked = check(lab.inventory());
      Set<String> reported = findings(checked);
      reported.removeAll(findingsOfCleanHosts);
      assertThat(reported).as(checked.out()).isEqualTo(fault.expected());
      boolean error = fault.expected().stream().anyMatch(finding -> finding.endsWith(" error"));
      checked.expectExit(error ? 3 : 0);
    } finally {
      lab.asRoot("node2", filled(fault.undo()));
    }
  }

  @Test
  void planAndCheckChangeNoFile() {
    Map<String, String> before = fileDigests();
    Groundwork.run("plan", "-i", lab.inventory().write().toString()).expectExit(2);
    check(lab.inventory()).expectExit(0);
    assertThat(fileDigests()).isEqualTo(before);
  }

  @Test
  void theWrongJavaIsReportedOnEveryHost() {
    HostsYaml inventory = lab.inventory();
    inventory
        .set("/components/jdk/archive", inventory.get("/components/zookeeper/archive"))
        .set("/components/jdk/sha512", inventory.get("/components/zookeeper/sha512"));
    Set<String> expected = findings(check(inventory).expectExit(3));
    expected.removeAll(findingsOfCleanHosts);
    assertThat(expected)
        .containsExactlyInAnyOrder(
            "node1 jdk-archive error", "node2 jdk-archive error", "node3 jdk-archive error");
  }

  @Test
  void installStopsAtABlockedPortBeforeAnyChange() {
    lab.asRoot("node2", "ip rule add ipproto 6 sport 3888 blackhole");
    try {
      Map<String, String> before = fileDigests();
      CommandOutput refused = Groundwork.install(lab.inventory()).expectExit(3);
      assertThat(findings(refused)).contains("node2 connection error");
      assertThat(refused.out()).contains("3888");
      assertThat(fileDigests()).isEqualTo(before);
    } finally {
      lab.asRoot("node2", "ip rule del ipproto 6 sport 3888 blackhole");
    }
  }

  private String filled(String script) {
    return script
        .replace("PEER", lab.inventory().get("/hosts/node3/address"))
        .replace("MACHINE", script.contains("MACHINE") ? machineId() : "");
  }

  private String machineId() {
    return lab.asRoot("node1", "cat /etc/machine-id");
  }

  private Map<String, String> fileDigests() {
    return NODES.stream().collect(Collectors.toMap(node -> node, lab::tree));
  }

  private static CommandOutput check(HostsYaml inventory) {
    return Groundwork.run("check", "-i", inventory.write().toString(), "--output", "json");
  }

  /** Returns all checks that do not pass, with host, check and level. */
  private static Set<String> findings(CommandOutput checked) {
    Set<String> findings = new TreeSet<>();
    for (JsonNode finding : checked.events("finding")) {
      if (!finding.path("level").asString("").equals("pass")) {
        findings.add(
            finding.path("host").asString("")
                + " "
                + finding.path("check").asString("")
                + " "
                + finding.path("level").asString("")
                + (finding.path("mends").asBoolean() ? ", fixed by install" : ""));
      }
    }
    return findings;
  }
}
