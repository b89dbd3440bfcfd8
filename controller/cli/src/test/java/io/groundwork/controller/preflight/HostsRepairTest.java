package io.groundwork.controller.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.NamedPorts;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.system.HostsText;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.controller.component.shared.installed.LoopbackMembers;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the planned script on the files that other programs write. */
class HostsRepairTest {
  private static final String NAME = "node1.site.test";
  private static final String DEBIAN = "127.0.1.1 node1.site.test node1\n127.0.0.1 localhost\n";

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();
  @TempDir private Path root;

  private String repaired(String text, String systemState) throws IOException {
    String script =
        cluster
            .file("/etc/systemd/groundwork-hosts.sh", "hosts", "node1")
            .content()
            .replace("systemctl is-system-running", "echo " + systemState)
            .replace("sleep 1", "exit");
    Path file = Files.writeString(root.resolve("hosts"), text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    List<String> command = List.of("sh", "-c", script, "repair", file.toString());
    new SystemCommands().run(Duration.ofMinutes(1), command).orThrow("the script");
    assertThat(Files.getPosixFilePermissions(file)).hasSize(3);
    assertThat(root.toFile().list()).containsExactly("hosts");
    return Files.readString(file);
  }

  @Test
  void aHostWithoutSystemdGetsOnlyTheNames() {
    cluster.facts("node1").systemd(0);

    assertThat(cluster.resources("hosts", "node1")).singleElement().isInstanceOf(HostsFile.class);
  }

  @Test
  void theScriptWritesWhatInstallWrites() throws IOException {
    List<String> lines =
        List.of(
            "127.0.1.1 node1.site.test node1",
            "127.0.0.1\tNODE1  localhost # node2",
            "::1 node1",
            "192.0.2.9 node2\r",
            "  192.0.2.8\tnas\tnode3 ",
            "10.77.0.12\tnode2",
            "# it's $HOME \\n",
            HostsText.BEGIN,
            HostsText.END);
    var entries = cluster.resource(HostsFile.class, "hosts", "node1").entries();
    Random random = new Random(1);
    for (int i = 0; i < 40; i++) {
      String text =
          random
              .ints(8, 0, lines.size())
              .mapToObj(at -> lines.get(at) + "\n")
              .collect(Collectors.joining());
      assertThat(repaired(text, "running")).as(text).isEqualTo(HostsText.render(text, entries));
    }
  }

  @Test
  void namesThatAreAddressesKeepTheirMeaningAtABoot() throws IOException {
    cluster.set("/hosts/node1/address", NAME).set("/hosts/node2/address", "node2.site.test");
    cluster
        .facts("node1")
        .file(LoopbackName.HOSTS_LINES, "10.77.0.12 node2.site.test\n192.0.2.8 nas\n");

    assertThat(repaired(DEBIAN, "starting").lines())
        .contains("127.0.1.1 node1", "10.77.0.12\tnode2.site.test")
        .noneMatch(line -> line.contains(NAME) || line.contains("nas"));
    assertThat(repaired("10.77.0.99 node2.site.test\n", "starting")).doesNotContain("10.77.0.12");
    assertThat(repaired(DEBIAN, "running")).doesNotContain("node2.site.test");
  }

  @ParameterizedTest
  @CsvSource({"127.0.1.1, 1", "127.0.0.1, 1", "0:0:0:0:0:0:0:1, 1", "10.77.0.11, 0", "'', 0"})
  void aMemberOnLoopbackIsAnErrorAndCountsAsStopped(String address, int errors) {
    cluster.set("/hosts/node1/address", NAME).brokersHaveRun();
    cluster
        .facts("node1")
        .withoutListeners()
        .file(LoopbackName.HOSTS_LINES, DEBIAN)
        .file(ServiceStartRecord.path("kafka.service"), "[Unit]")
        .file(
            ServiceStartRecord.copyPath("kafka.service", "/etc/kafka/server.properties"),
            "listeners=PLAINTEXT://" + NAME + ":9092,LOCAL://localhost:9192\n")
        .listener("127.0.0.1", 9192, 7, "java", "kafka.service")
        .listener(address, 9092, 7, "java", "kafka.service");
    var members =
        new LoopbackMembers(
            cluster.planContext(), (MemberComponent) PlanContextBuilder.component("kafka"));

    assertThat(FindingText.problems(members.findings()))
        .hasSize(errors)
        .allMatch(line ->
            line.matches(
                "E node1 listen-address: .*:9092, but is advertised at " + NAME + ":9092"));
    assertThat(RequiredConnection.needed(cluster.planContext(), List.of(members.component())))
        .filteredOn(each -> each.to().equals("node1") && each.portEndpoint().port() == 9092)
        .hasSize(errors == 1 ? 0 : 2);
    assertThat(cluster.phases("kafka"))
        .flatMap(
            phase -> members.restartedBy(phase).resourcesByHost().getOrDefault("node1", List.of()))
        .filteredOn(Service.class::isInstance)
        .map(each -> ((Service) each).namedPorts())
        .containsExactly(new NamedPorts(List.of(9092), true));
  }

  @ParameterizedTest
  @CsvSource({"node1.site.test, true", "node1, false", "localhost, false"})
  void aSingleHostLeavesLoopbackOnlyUnderAFullName(String address, boolean leaves) {
    PlanContextBuilder one = PlanContextBuilder.nodes(1).set("/hosts/node1/address", address);
    one.facts("node1").file(LoopbackName.HOSTS_LINES, DEBIAN);

    assertThat(LoopbackName.leadsOutside(one.planContext(), one.host("node1"))).isEqualTo(leaves);
  }

  @Test
  void theServerOfAMountKeepsItsLineAtABoot() throws IOException {
    cluster.set("/hosts/node1/baseline/mounts", "[{from: 'nas:/share', path: /mnt/share}]");
    cluster.facts("node1").file(LoopbackName.HOSTS_LINES, "192.0.2.8 nas\n192.0.2.9 printer\n");

    assertThat(repaired(DEBIAN, "starting")).contains("192.0.2.8\tnas\n").doesNotContain("printer");
  }

  @Test
  void aSecondLineChoosesAmongSeveralAddresses() {
    cluster.set("/hosts/node1/address", NAME);
    cluster
        .facts("node1")
        .addresses("172.17.0.1", "10.77.0.11")
        .file(LoopbackName.HOSTS_LINES, DEBIAN + "10.77.0.11 " + NAME);

    assertThat(LoopbackName.correction(cluster.planContext(), cluster.host("node1")))
        .hasValue("10.77.0.11");
  }
}
