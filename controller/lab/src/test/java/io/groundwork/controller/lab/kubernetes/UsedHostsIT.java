package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice of check on a used host, installs, and gives the host back by a reset. */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
class UsedHostsIT {
  private static final String FLANNEL = "/etc/cni/net.d/10-flannel.conflist";
  private static final String OPERATORS =
      """
      cd /etc
      own='containerd crictl.yaml* chrony exports cni apt/sources.list.d /srv/team /srv/empty /usr/local/bin'
      find $own -printf '%p %y %m %u %g\\n' -type f -exec cksum {} ';' | sort
      systemctl show -p Id,ActiveState,UnitFileState containerd docker chrony
      docker info --format '{{.ID}}'
      chronyc accheck 192.0.2.1
      """;
  private final Lab lab;

  UsedHostsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void installKeepsTheOperatorsSettingsAndResetGivesTheHostBack() {
    lab.up("1", "--kubernetes", "--used", "--kubernetes-version", KubernetesPrograms.RELEASE);
    assertThat(run("check", "--output", "json").expectExit(3).out())
        .contains(FLANNEL, "ip link delete cni0", "containerd-settings");
    asRoot("ip link delete cni0; mv " + FLANNEL + " " + FLANNEL + ".disabled");
    String before = asRoot(OPERATORS);

    String installed = run("install", "--output", "json").expectExit(0).out();

    assertAll(
        () -> assertThat(installed).contains("/etc/crictl.yaml: debug: true"),
        () ->
            assertThat(asRoot("containerd config dump"))
                .contains(
                    "/data/containerd",
                    "http://harbor.lab.invalid",
                    "harbor-word",
                    "runtimes.second"),
        () -> assertThat(asRoot("apt-get -qq update; stat -c %a /srv/team")).endsWith("750"),
        () -> assertThat(run("install").expectExit(0).out()).contains("Nothing to do"),
        this::chronyKeepsItsClients,
        () -> run("reset", "--yes", "--only", "nfs").expectExit(0),
        () ->
            run(
                    "reset",
                    "--yes",
                    "--only",
                    "kubeadm",
                    "--delete-data",
                    lab.inventory().get("/cluster"))
                .expectExit(0),
        () -> withChrony("reset", "--yes").expectExit(0),
        () -> assertThat(asRoot(OPERATORS)).isEqualTo(before),
        () -> withChrony("reset", "--dry-run").expectExit(0));
  }

  private void chronyKeepsItsClients() {
    assertThat(withChrony("install", "--only", "baseline", "--output", "json").expectExit(0).out())
        .doesNotContain("chrony.conf: pool");
    assertThat(asRoot("chronyc accheck 192.0.2.1; chronyc accheck 198.51.100.1"))
        .isEqualTo("208 Access allowed\n208 Access allowed");
  }

  /** Groundwork keeps no container's clock, so the host hides that. The lab's chrony sets none. */
  private CommandOutput withChrony(String... arguments) {
    asRoot("mv /run/systemd/container /run/container");
    try {
      return run(
          inventory().set("/components/baseline", "{time: chrony, time_servers: [node1]}"),
          arguments);
    } finally {
      asRoot("mv /run/container /run/systemd/container");
    }
  }

  private String asRoot(String script) {
    return lab.asRoot("node1", script);
  }

  private HostsYaml inventory() {
    return lab.kafka4Inventory()
        .remove("/components/kubernetes-storage")
        .remove("/components/kubernetes-kafka")
        .set("/hosts/node1/roles", "[kubeadm, nfs]")
        .set("/hosts/node1/accept", "[nfs-mount, nfs-server]")
        .set(
            "/hosts/node1/nfs",
            "{exports: [{path: /srv/team, mode: '0750', clients: {node1: [ro]}}, {path: /srv/empty, clients: {node1: [ro]}}]}");
  }

  private CommandOutput run(String... arguments) {
    return run(inventory(), arguments);
  }

  private static CommandOutput run(HostsYaml inventory, String... arguments) {
    return Groundwork.start(
            Stream.concat(Stream.of(arguments), Stream.of("-i", inventory.write().toString()))
                .toArray(String[]::new))
        .await(Duration.ofMinutes(8));
  }
}
