package io.groundwork.controller.preflight;

import static io.groundwork.controller.fixture.ConditionBuilder.found;
import static io.groundwork.controller.fixture.ConditionBuilder.unanswered;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.PacketFilter;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.ConditionBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.preflight.NodeConditions.ConnectionAttempt;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each preflight check on the conditions gathered for it. */
class PreflightChecksTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final Map<String, ConditionBuilder> conditions = new LinkedHashMap<>();
  private final Map<String, Long> clockOffsets = new LinkedHashMap<>();
  private final Map<RequiredConnection, ConnectionAttempt> attempts = new LinkedHashMap<>();
  private final List<Component> components =
      ServiceLoader.load(Component.class).stream().map(ServiceLoader.Provider::get).toList();

  PreflightChecksTest() {
    cluster.hosts().forEach(name -> clockOffsets.put(name, 3L));
    Map<String, String> addresses = new LinkedHashMap<>();
    cluster.hosts().forEach(name -> addresses.put(name, cluster.host(name).address()));
    addresses.forEach(
        (name, address) -> conditions.put(name, new ConditionBuilder(name, address, addresses)));
    RequiredConnection.needed(cluster.planContext(), components)
        .forEach(c ->
            attempts.put(c, new ConnectionAttempt(c, EndpointResult.OPEN, EndpointResult.OPEN)));
  }

  private List<Finding> all() {
    Findings findings =
        new Findings((host, check) ->
            components.stream()
                .filter(c -> cluster.host(host).has(c.schema().name()))
                .map(c -> c.requirements(cluster.inventory(), cluster.host(host)))
                .anyMatch(requirements -> requirements.isFixed(check)));
    Map<String, Condition> gathered = new LinkedHashMap<>();
    conditions.forEach((name, condition) -> gathered.put(name, condition.build()));
    NodeConditions nodeConditions =
        new NodeConditions(gathered, clockOffsets, List.copyOf(attempts.values()), List.of());
    PreflightChecks.check(cluster.planContext(), nodeConditions, components, findings);
    return findings.all();
  }

  private List<String> findings() {
    assertThat(all()).allMatch(f -> f.level() == Level.PASS || !f.why().isEmpty());
    return FindingText.problems(all());
  }

  @Test
  void anInputLogOfSudoIsAWarning() {
    conditions
        .get("node2")
        .hardening(
            new Condition.Hardening(
                false, List.of(), "/var/log/sudo-io/00/00/03", List.of(), Map.of(), List.of()));

    assertThat(findings())
        .containsExactly(
            "W node2 sudo-log: sudo records its input (log_input), now in /var/log/sudo-io/00/00/03");
  }

  @Test
  void healthyMachinesPass() {
    assertThat(findings()).isEmpty();
    assertThat(all())
        .extracting(Finding::id)
        .contains(
            "own-name", "clocks-agree", "connection", "resolver", "heaps", "writable", "inodes");
  }

  @Test
  void aHostNameOnLoopbackIsFixedByInstall() {
    conditions.get("node2").ownName(found("node2", "127.0.1.1"));
    assertThat(findings()).containsExactly("M node2 own-name: node2 resolves to 127.0.1.1");
    assertThat(all()).filteredOn(Finding::fixedByInstall).allMatch(f -> f.level() == Level.WARNING);
  }

  @Test
  void aHostWithADnsNameAsItsAddressMayHaveItsHostNameOnLoopback() {
    cluster.set("/hosts/node2/address", "broker2.site.test");
    conditions.get("node2").ownName(found("node2", "127.0.1.1"));

    assertThat(findings()).isEmpty();
  }

  @Test
  void anAddressOnLoopbackIsCorrectedUnlessTheMachineHasSeveralIpAddresses() {
    String name = "node2.site.test";
    String debian = "127.0.0.1 localhost\n127.0.1.1\tnode2.site.test\tnode2\n";
    cluster.set("/hosts/node2/address", name);
    cluster
        .facts("node2")
        .addresses("10.77.0.12", "fe80::2")
        .file(LoopbackName.HOSTS_LINES, debian);
    conditions
        .get("node2")
        .ownName(found("node2", "127.0.1.1"))
        .otherNames(found(name, "127.0.1.1"));
    assertThat(findings()).isEmpty();
    HostsFile first = cluster.resource(HostsFile.class, "hosts", "node2");
    assertThat(first.entries()).containsEntry("10.77.0.12", List.of(name, "node2"));

    cluster.facts("node2").addresses("10.77.0.12", "192.0.2.2");
    assertThat(findings())
        .containsExactly("E node2 peer-addresses: " + name + " resolves to 127.0.1.1");

    String corrected =
        """
        127.0.0.1 localhost
        # BEGIN Groundwork: written by Groundwork, changes in this block are overwritten
        10.77.0.12 node2.site.test node2
        # END Groundwork
        """;
    cluster.facts("node2").file(LoopbackName.HOSTS_LINES, corrected);
    assertThat(cluster.resource(HostsFile.class, "hosts", "node2")).isEqualTo(first);
  }

  @Test
  void anAdoptedMemberThatIsKnownByANameMayHaveItsHostNameOnLoopback() {
    cluster.set("/hosts/node2/address", "node2");
    conditions.get("node2").ownName(found("node2", "127.0.1.1"));
    assertThat(findings()).containsExactly("E node2 own-name: node2 resolves to 127.0.1.1");

    cluster
        .facts("node2")
        .former(
            "kafka.service",
            FormerMember.Stage.TAKEN_OVER,
            FormerProcessBuilder.kafka("3.9.2", "log.dirs=/var/lib/kafka").build());
    assertThat(findings()).containsExactly("W node2 own-name: node2 resolves to 127.0.1.1");
  }

  @Test
  void anUnansweredHostNameIsReportedWithItsTime() {
    conditions
        .get("node1")
        .ownName(unanswered("node1", 2500))
        .nonexistentName(unanswered("x.invalid", 2500));
    assertThat(findings())
        .containsExactly(
            "M node1 own-name: node1 does not resolve within 2500 ms",
            "W node1 resolver: the lookup of a name that does not exist takes more than 2500 ms");
  }

  @Test
  void aSingleHostMayHaveTheAddressLocalhost() {
    cluster.remove("/hosts/node2").remove("/hosts/node3").set("/hosts/node1/address", "localhost");
    cluster.facts("node1").addresses("10.77.0.11");
    conditions.keySet().retainAll(List.of("node1"));
    conditions.get("node1").otherNames(found("localhost", "127.0.0.1"));
    assertThat(findings()).noneMatch(finding -> finding.startsWith("E "));
  }

  @Test
  void aNameThatIsAnAddressMustLeadToItsMachine() {
    cluster.set("/hosts/node2/address", "k2.lab.test").facts("node2").addresses("10.77.0.12");
    conditions.values().forEach(each -> each.otherNames(found("k2.lab.test", "10.77.0.12")));
    assertThat(findings()).isEmpty();

    conditions.get("node1").otherNames(found("k2.lab.test"));
    conditions.get("node2").otherNames(found("k2.lab.test", "10.77.0.99"));
    assertThat(findings())
        .containsExactly(
            "E node1 peer-addresses: k2.lab.test does not resolve",
            "E node2 address-here: k2.lab.test resolves to 10.77.0.99, but this machine has 10.77.0.12");
  }

  @Test
  void aWrongAddressOfAPeerIsReportedAndAnUnknownNameIsNot() {
    conditions.get("node1").otherNames(found("node2", "127.0.0.1"), found("node3"));
    assertThat(findings())
        .containsExactly("M node1 peer-names: node2 resolves to 127.0.0.1, not 10.77.0.12");
  }

  @Test
  void aClockIsComparedWithTheMedian() {
    clockOffsets.put("node2", 5 * 60_000L);
    clockOffsets.put("node3", -1500L);
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node2 clocks-agree: 299 s ahead of the other clocks",
            "W node3 clocks-agree: 1503 ms behind the other clocks");
  }

  @Test
  void connectionsWithTheSameFailureAreOneFinding() {
    attempts.replaceAll((c, attempt) ->
        c.to().equals("node3") && c.portEndpoint().port() == 9092
            ? new ConnectionAttempt(
                c,
                new EndpointResult(SystemError.NO_ANSWER, "no answer within 2000 ms"),
                EndpointResult.OPEN)
            : attempt);
    conditions.get("node3").firewalls("firewalld");
    assertThat(findings())
        .containsExactly(
            "E node3 connection: Kafka's port 9092 from node1, node2: no answer within 2000 ms");
    assertThat(all())
        .filteredOn(f -> f.level() == Level.ERROR)
        .allMatch(f -> f.action().contains("firewalld"));
  }

  private void packetFilter(PacketFilter packetFilter) {
    conditions.get("node2").packetFilter(packetFilter);
  }

  @Test
  void foreignFirewallRulesThatBlockNeededPortsAreAnError() {
    packetFilter(new PacketFilter("nftables (policy drop in inet filter input)", false, false));
    cluster.hosts().forEach(this::listensAtItsClientPorts);
    assertThat(findings()).isEmpty();
    cluster.set("/hosts/node2/baseline", "{firewall: open}");
    assertThat(findings())
        .containsExactly(
            "E node2 firewall: nftables (policy drop in inet filter input) blocks all connections"
                + " that it does not allow");
    assertThat(all())
        .filteredOn(f -> f.level() == Level.ERROR)
        .allMatch(f -> f.action().contains("9092/tcp 10.77.0.11"))
        .allMatch(f -> f.action().contains("hosts.node2.accept: [firewall]"));
    cluster.set("/hosts/node2/accept", "[firewall]");
    assertThat(findings()).isEmpty();
  }

  @Test
  void aFirewalldThatIsEnabledButStoppedIsReported() {
    cluster.set("/hosts/node2/baseline", "{firewall: open}");
    packetFilter(new PacketFilter("", true, true));
    assertThat(findings())
        .containsExactly("W node2 firewall: firewalld is stopped, but starts at the next boot");
    packetFilter(new PacketFilter("", true, false));
    assertThat(findings()).isEmpty();
    assertThat(all())
        .anyMatch(f ->
            f.id().equals("firewall")
                && f.seen().equals("firewalld is installed but disabled: no ports to open"));
  }

  @Test
  void everyNeededConnectionIsTriedAndNoOther() {
    cluster.set("/hosts/node3/roles", "[zookeeper]");
    List<String> toKafka =
        RequiredConnection.needed(cluster.planContext(), components).stream()
            .filter(c -> c.portEndpoint().port() == 9092)
            .map(c -> c.from() + " " + c.to())
            .toList();
    assertThat(toKafka).containsExactlyInAnyOrder("node1 node2", "node2 node1");
  }

  @Test
  void foreignInstallationsAreReportedAndARunningOneIsAnError() {
    conditions
        .get("node1")
        .process("kafka", "kafka.Kafka", 812, "old.service")
        .leftover("kafka", "unit", "/etc/systemd/system/kafka.service")
        .leftover("kafka", "directory", "/opt/kafka_2.12");
    conditions.get("node2").process("kafka", "kafka.Kafka", 9, "kafka.service");
    assertThat(findings())
        .containsExactly(
            "E node1 other-installs: kafka.Kafka is already running (pid 812 of old.service)",
            "W node1 other-installs: /etc/systemd/system/kafka.service was not written by"
                + " Groundwork",
            "W node1 other-installs: /opt/kafka_2.12 was not installed by Groundwork");
  }

  @Test
  void aControllerThatHasLostItsRoleIsNoForeignInstallation() {
    for (String host : List.of("node1", "node2")) {
      conditions.get(host).process("kafka", "kafka.Kafka", 9, "kafka-controller.service");
    }
    cluster.facts("node1").file(ServiceStartRecord.path("kafka-controller.service"), "[Service]");

    assertThat(findings()).singleElement().asString().startsWith("E node2 other-installs");
  }

  @Test
  void theInstallationThatIsTakenOverIsNoProblemButAnotherProcessIs() {
    cluster
        .facts("node1")
        .former(
            "kafka.service",
            FormerMember.Stage.FOUND,
            FormerProcessBuilder.kafka("3.9.2", "log.dirs=/var/lib/kafka").pid(812).build());
    conditions
        .get("node1")
        .process("kafka", "kafka.Kafka", 812, "old.service")
        .process("kafka", "kafka.Kafka", 900, "other.service")
        .leftover("kafka", "unit", "/etc/systemd/system/kafka.service")
        .leftover("kafka", "directory", "/opt/kafka_2.12")
        .directory("/var/lib/kafka", true, "orders-0");
    assertThat(findings())
        .containsExactly(
            "E node1 other-installs: kafka.Kafka is already running (pid 900 of other.service)");
  }

  @Test
  void anUnknownDirectoryAmongTheLogsIsAnError() {
    conditions.get("node1").directory("/var/lib/kafka", false, "orders-0", "backup");
    assertThat(findings())
        .containsExactly(
            "E node1 log-dirs: /var/lib/kafka contains directories of other programs: backup");
  }

  @Test
  void aLockOnTheLogsIsAnErrorUnlessTheManagedBrokerHoldsIt() {
    for (String host : List.of("node1", "node2")) {
      conditions.get(host).directory("/var/lib/kafka", true, "orders-0");
    }
    conditions.get("node2").process("kafka", "kafka.Kafka", 9, "kafka.service");
    assertThat(findings())
        .containsExactly(
            "E node1 log-dirs: /var/lib/kafka/.lock is locked by a process that does not belong to"
                + " kafka.service");
  }

  @Test
  void unsuitableFileSystemsAreRefused() {
    cluster.facts("node1").mount("/dev/vda1", "/", "ext4", 20L << 30, "ro");
    conditions.get("node1").freeInodes(9);
    assertThat(findings())
        .anyMatch(f -> f.startsWith("E node1 writable: /etc, /opt"))
        .contains("E node1 inodes: 9 inodes free on /");
    cluster.facts("node1").mount("/dev/vda1", "/", "ext4", 20L << 30, "rw", "noexec");
    conditions.get("node1").freeInodes(90_000);
    assertThat(findings()).containsExactly("W node1 tmp-exec: /tmp is mounted noexec");
  }

  @Test
  void lowKernelLimitsAreReported() {
    conditions.get("node1").kernelSetting("/proc/sys/fs/nr_open", "65536").clockDaemons();
    assertThat(findings())
        .containsExactly(
            "E node1 limits: fs.nr_open is 65536",
            "W node1 time-service: no time service is running (chronyd, ntpd or"
                + " systemd-timesyncd)");
  }

  @Test
  void clonedNetworkCardsAreReported() {
    for (String host : List.of("node1", "node3")) {
      conditions.get(host).mac("52:54:00:12:34:56");
    }
    assertThat(findings())
        .containsExactly(
            "W node1 machine-unique: the same MAC address 52:54:00:12:34:56 as node3",
            "W node3 machine-unique: the same MAC address 52:54:00:12:34:56 as node1");
  }

  private void listensAtItsClientPorts(String host) {
    cluster.facts(host).listener(9092, "kafka.service").listener(2181, "zookeeper.service");
  }

  @ParameterizedTest
  @CsvSource({"ufw, open", "nftables, leave", "firewalld, leave"})
  void newPortsOfClientsAreNamedBehindAFirewallThatInstallLeavesAlone(String kind, String setting) {
    cluster.hosts().forEach(this::listensAtItsClientPorts);
    cluster.set("/hosts/node2/baseline", "{firewall: " + setting + ", clients: [192.0.2.0/24]}");
    cluster.set("/hosts/node2/accept", setting.equals("open") ? "[firewall]" : "[]");
    if (kind.equals("firewalld")) {
      cluster.facts("node2").firewalldRunning();
    } else {
      conditions.get("node2").packetFilter(new PacketFilter(kind, false, false));
    }
    assertThat(findings()).isEmpty();

    cluster.set("/components/kafka/listeners", "{second: {port: 9192, login: none}}");

    assertThat(findings())
        .containsExactly("W node2 client-ports: clients will need 9192/tcp from 192.0.2.0/24");
  }

  @ParameterizedTest
  @CsvSource({"ufw, open, E", "nftables, off, E", "none, open, E", "firewalld, open, M"})
  void installFixesABlockedPortOnlyInFirewalld(String kind, String setting, String level) {
    cluster.set("/hosts/node2/baseline", "{firewall: '" + setting + "'}");
    if (!kind.equals("none")) {
      conditions.get("node2").firewalls(kind);
    }
    EndpointResult blocked = new EndpointResult(SystemError.NO_ROUTE, "rejected");
    attempts.replaceAll((c, open) ->
        c.to().equals("node2") ? new ConnectionAttempt(c, blocked, EndpointResult.OPEN) : open);

    assertThat(findings())
        .isNotEmpty()
        .allMatch(each -> each.startsWith(level + " node2 connection"));
  }
}
