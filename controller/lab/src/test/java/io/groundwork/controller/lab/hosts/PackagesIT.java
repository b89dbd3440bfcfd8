package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Installs packages on hosts of both families, Debian and RPM. */
@Tag(Suite.HOSTS)
@OnLab(own = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PackagesIT {
  private final Lab lab;

  PackagesIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void setUp() {
    lab.up("--family", "debian,rpm");
    // The inventory contains the lab's repositories. All other package sources are disabled.
    install(lab.inventory()).expectExit(0);
  }

  private static CommandOutput install(HostsYaml inventory) {
    return run("install", inventory, "baseline");
  }

  private static CommandOutput run(
      String command, HostsYaml inventory, String only, String... more) {
    String file = inventory.write().toString();
    List<String> arguments =
        new ArrayList<>(List.of(command, "-i", file, "--only", only, "--output", "json"));
    arguments.addAll(List.of(more));
    return Groundwork.run(arguments.toArray(String[]::new));
  }

  @Test
  void aCentOsHostReportsItsFamily() {
    assertThat(lab.asRoot("node2", ". /etc/os-release; echo $ID $VERSION_ID $ID_LIKE"))
        .isEqualTo("centos 9 rhel fedora");
    assertThat(lab.on("node2", "command -v apt-get dpkg").exit()).isNotZero();
    assertThat(lab.asRoot("node2", "rpm -q firewalld --qf %{NAME}")).isEqualTo("firewalld");
  }

  @Test
  void dnfInstallsTheRequestedVersionFromTheSignedRepository() {
    lab.asRoot("node2", "dnf -y -q install kubelet-1.29.6 chrony >/dev/null 2>&1");
    assertThat(lab.asRoot("node2", "rpm -q --qf '%{VERSION}' kubelet; kubelet --version"))
        .isEqualTo("1.29.6Kubernetes v1.29.6");
    assertThat(lab.asRoot("node2", "systemctl start chronyd; systemctl is-active chronyd"))
        .isEqualTo("active");
  }

  @Test
  void anUnsignedPackageIsRefused() {
    CommandOutput install =
        lab.on(
            "node2",
            """
            set -e; cp -r /srv/repo /tmp/repo; cd /tmp/repo; rm -r baseos; PATH=$PATH:/usr/lib/debian
            rpmsign --delsign socat-*.rpm >/dev/null 2>&1; createrepo_c -q .
            sudo dnf -y --repofrompath=other,/tmp/repo --repo=other --setopt=other.gpgcheck=1 \\
              --setopt=other.gpgkey=file:///srv/repo/RPM-GPG-KEY-lab install socat 2>&1\
            """);
    assertThat(install.exit()).isNotZero();
    assertThat(install.out()).contains("is not signed");
  }

  @Test
  void aptInstallsTheRequestedVersionFromTheSignedRepository() {
    lab.asRoot("node1", "apt-get -qq update; apt-get -y -qq install kubectl=1.29.6-1.1 socat >&2");
    assertThat(lab.asRoot("node1", "dpkg-query -W -f '${Version}' kubectl; command -v socat"))
        .isEqualTo("1.29.6-1.1/usr/bin/socat");
  }

  @Test
  void nfsIsInstalledAndRemovedWhereTheKernelCannotServeIt() {
    HostsYaml inventory =
        lab.inventory()
            .set("/components/nfs", "{exports: [{path: /srv/share, clients: {10.99.0.1: [ro]}}]}");
    for (String node : List.of("node1", "node2")) {
      inventory
          .set("/hosts/" + node + "/roles", "[nfs]")
          .set("/hosts/" + node + "/accept", "[nfs-server]");
    }
    run("install", inventory, "nfs").expectExit(0);
    assertThat(lab.asRoot("node1", "dpkg-query -W -f '${db:Status-Abbrev}' nfs-kernel-server"))
        .isEqualTo("ii");
    assertThat(lab.asRoot("node2", "rpm -q --qf %{NAME} nfs-utils")).isEqualTo("nfs-utils");

    run("reset", inventory, "nfs", "--yes").expectExit(0);
    assertThat(lab.on("node1", "command -v exportfs").exit()).isNotZero();
    assertThat(lab.on("node2", "command -v exportfs").exit()).isNotZero();
  }

  @Test
  void theReleaseManagesHostsFromAMachineWithoutJava(@TempDir Path release) throws IOException {
    String version = Groundwork.run("--version").out().strip();
    pack(release, version.replace("groundwork ", ""));
    Path directory = lab.directory().resolve("nodes/node1/root/srv/release");
    Files.createDirectories(directory);
    for (String file : List.of("id_ed25519", "known_hosts")) {
      Files.copy(lab.directory().resolve(file), directory.resolve(file));
    }
    HostsYaml inventory = lab.inventory().remove("/hosts/node1").remove("/hosts/node2/baseline");
    inventory.set("/ssh/key", "id_ed25519").set("/ssh/known_hosts", "known_hosts");
    Files.copy(inventory.write(), directory.resolve("hosts.yaml"));
    copy(release, ".deb", directory);
    lab.asRoot("node1", "dpkg -i /srv/release/*.deb >&2");
    assertThat(lab.on("node1", "command -v java").exit()).isNotZero();
    assertThat(lab.asRoot("node1", "groundwork --version")).isEqualTo(version);
    assertThat(lab.asRoot("node1", "cd /srv/release && groundwork facts -i hosts.yaml"))
        .contains("node2");
    // The package brings the agent's runtime: the first run need not link one.
    assertThat(lab.on("node1", "sudo ls /root/.cache/groundwork/runtime").exit()).isNotZero();
    assertThat(lab.asRoot("node1", "head -1 /usr/lib/groundwork/docs/guides/inventory.md"))
        .startsWith("#");
    assertThat(lab.asRoot("node1", "cd $(mktemp -d); groundwork init >&2; head -1 hosts.yaml"))
        .contains("# yaml-language-server: $schema=file:///usr/lib/groundwork/hosts.schema.json");
    lab.asRoot("node1", "dpkg -r groundwork >&2; [ ! -e /usr/lib/groundwork ]");

    copy(release, ".rpm", lab.directory().resolve("nodes/node2/root/srv"));
    lab.asRoot("node2", "rpm -i /srv/*.rpm >&2");
    assertThat(lab.asRoot("node2", "groundwork --version")).isEqualTo(version);
    lab.asRoot("node2", "rpm -e groundwork >&2; [ ! -e /usr/lib/groundwork ]; rm /srv/*.rpm");
  }

  private static void pack(Path release, String version) {
    Path controller = Lab.sources().resolve("controller");
    List<String> command =
        List.of(
            controller.resolve("src/release/pack").toString(),
            System.getProperty("java.home"),
            controller.resolve("target/dist").toString(),
            version,
            release.resolve("out").toString());
    RunningCommand.start(Map.of(), command).await(Duration.ofMinutes(10)).expectExit(0);
  }

  private static void copy(Path release, String suffix, Path directory) throws IOException {
    try (Stream<Path> files = Files.list(release.resolve("out"))) {
      Path file = files.filter(f -> f.toString().endsWith(suffix)).findFirst().orElseThrow();
      Files.copy(file, directory.resolve(file.getFileName()));
    }
  }

  @Test
  void aWrongKeyIsReportedWithItsRepository() {
    HostsYaml inventory = lab.inventory();
    String list = "[{name: other, url: 'file:///srv/repo', key: %s}]";
    String apt = inventory.get("/hosts/node1/baseline/repositories/0/key");
    String dnf = inventory.get("/hosts/node2/baseline/repositories/0/key");
    inventory
        .set("/hosts/node1/baseline/repositories", list.formatted(dnf))
        .set("/hosts/node2/baseline/repositories", list.formatted(apt));
    // In one run, the first failure could stop the other host before it has tried.
    List<String> errors =
        Stream.of("node1", "node2")
            .map(node -> run("install", inventory, "baseline", "--limit", node))
            .flatMap(output -> output.expectExit(3).events("resource").stream())
            .filter(e -> e.path("outcome").asString("").equals("stuck"))
            .map(e -> e.path("error").asString(""))
            .toList();
    assertThat(errors)
        .hasSize(2)
        .allMatch(e -> e.contains("repository other at file:///srv/repo cannot be used"))
        .allMatch(e -> e.contains("its key is the one in the inventory"))
        .anyMatch(e -> e.contains("Bad GPG signature"))
        .anyMatch(e -> e.contains("NO_PUBKEY"));
    assertThat(lab.asRoot("node1", "ls /etc/apt/sources.list.d")).doesNotContain("other");
    assertThat(lab.asRoot("node2", "ls /etc/yum.repos.d")).doesNotContain("other");

    inventory
        .set("/components/nfs", "{exports: [{path: /srv/share, clients: {10.99.0.1: [ro]}}]}")
        .set("/hosts/node2/roles", "[nfs]")
        .set("/hosts/node2/accept", "[nfs-server]");
    CommandOutput refused = run("install", inventory, "baseline,nfs", "--limit", "node2");
    assertThat(refused.expectExit(3).events("finding"))
        .anyMatch(finding -> finding.path("seen").asString("").contains("Bad GPG signature"));
    assertThat(refused.events("resource"))
        .noneMatch(resource -> resource.path("outcome").asString("").matches("changed|stuck"));
  }

  @Test
  void foreignFirewallRulesAreReportedBeforeAnyChange() {
    lab.asRoot(
        "node1",
        """
        apt-get -y -qq install nftables >/dev/null
        nft add table inet mine
        nft add chain inet mine input '{ type filter hook input priority 0; policy accept; }'
        nft add rule inet mine input ct state established,related accept
        nft add rule inet mine input tcp dport 22 accept
        nft chain inet mine input '{ policy drop; }'\
        """);
    try {
      HostsYaml inventory =
          lab.inventory()
              .set("/hosts/node1/baseline/firewall", "open")
              .set("/hosts/node1/baseline/limits", "{nofile: 100000}");
      CommandOutput refused = install(inventory).expectExit(3);
      assertThat(refused.events("finding"))
          .anyMatch(f ->
              f.path("check").asString("").equals("firewall")
                  && f.path("level").asString("").equals("error")
                  && f.path("seen").asString("").contains("policy drop in inet mine input")
                  && f.path("do").asString("").contains("accept: [firewall]"));
      assertThat(refused.count("changed")).isZero();
    } finally {
      lab.asRoot("node1", "nft delete table inet mine");
    }
  }
}
