package io.groundwork.controller.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.AdviceJson;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.Workstation;
import io.groundwork.controller.lab.kubernetes.KubernetesIT;
import io.groundwork.controller.report.AdviceStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows a new user's first commands, and their advice, on hosts that are hardened for CIS. */
@Tag(Suite.STOCK)
@OnLab(own = true)
class StockHardenedIT {
  private static final String KEY = "key: 'file:///srv/repo/RPM-GPG-KEY-lab'";

  private final Lab lab;
  @TempDir private Path home;

  StockHardenedIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void kafkaNeedsNoEditAndAWrongPasswordIsTriedOnce() throws IOException {
    lab.up("1", "--family", "rpm", "--cis", "--small-root", "--sudo-password");
    Workstation user = new Workstation(lab, home);
    String init = "./groundwork init --inspect vagrant@" + user.hostsAndArchives();
    String right = "SUDO_PASSWORD=$(<" + lab.directory().resolve("sudo-password") + ") ";

    user.run("SUDO_PASSWORD=mistyped " + init).expectExit(4);
    assertOneWrongPassword();
    user.run(right + init).expectExit(0);
    user.run("SUDO_PASSWORD=mistyped ./groundwork install").expectExit(4);
    assertOneWrongPassword();

    user.run(right + "./groundwork install").expectExit(0);
    user.run(right + "./groundwork client admin -o admin").expectExit(0);
    user.sendAndRead("installed");
    lab.script("reboot", "node1").expectExit(0);
    lab.awaitPort(lab.inventory().get("/hosts/node1/address") + ":9094");
    user.run(right + "./groundwork verify").expectExit(0);
    user.sendAndRead("rebooted");
  }

  @Test
  void theFirstRunNamesEveryObstacleOfNfsAndKubeadm() throws IOException {
    lab.up("2", "--family", "rpm", "--cis", "--dead-mirrors", "--hostname", "full,localhost");
    Workstation user = new Workstation(lab, home);
    user.run(
            "./groundwork init --inspect --roles nfs,kubeadm vagrant@"
                + user.hostsAndArchives()
                + "; cat hosts.yaml")
        .expectExit(0);
    HostsYaml inventory = forContainers(user.inventory());
    user.save(inventory);
    // NFS's masked units do not count in a container, whose kernel cannot serve.
    lab.asRoot("node1", "systemctl -q mask containerd.service");
    String before = lab.fingerprint("node1");

    List<JsonNode> errors =
        user.run("./groundwork install --output json").expectExit(3).events("finding").stream()
            .filter(finding -> finding.path("level").asString("").equals("error"))
            .toList();

    assertThat(errors)
        .extracting(error -> error.path("check").asString(""))
        .contains("packages-available", "unit-masked", "sysctl-override");
    assertThat(lab.fingerprint("node1")).isEqualTo(before);
    errors.forEach(error -> follow(error, inventory));
    user.save(inventory);
    user.run("./groundwork install").expectExit(0);

    lab.script("reboot", "node1").expectExit(0);
    assertThat(
            lab.asRoot(
                "node1",
                "systemctl is-system-running --wait >&2 || true; sysctl -n net.ipv4.ip_forward"))
        .isEqualTo("1");
    user.run("./groundwork verify").expectExit(0);
  }

  /**
   * Takes Kubernetes' stand-ins from a repository that, like the official one, has nothing else.
   */
  private HostsYaml forContainers(HostsYaml inventory) {
    for (String host : inventory.hosts()) {
      inventory.set("/hosts/" + host + "/accept", "[nfs-server, nfs-mount]");
    }
    return inventory
        .set("/components/kubeadm/version", "1.29.6")
        .set("/components/kubeadm/repository", "{url: 'file:///srv/repo/kubernetes', " + KEY + "}")
        .set("/components/kubeadm/docker_repository", KubernetesIT.DOCKER)
        .remove("/components/kubeadm/cluster");
  }

  private void follow(JsonNode error, HostsYaml inventory) {
    if (error.path("check").asString("").equals("packages-available")) {
      assertThat(error.path("do").asString("")).contains("baseline.repositories");
      inventory.set(
          "/components/baseline/repositories",
          "[{name: mirror, url: 'file:///srv/repo/baseos', " + KEY + "}]");
      return;
    }
    assertThat(AdviceJson.read(error).remedies()).as("advice of %s", error).isNotEmpty();
    for (AdviceStep step : AdviceJson.read(error).remedies().get(0).steps()) {
      if (step instanceof AdviceStep.OnHost work) {
        lab.asRoot(work.host(), work.subject());
      }
    }
  }

  private void assertOneWrongPassword() {
    assertThat(lab.asRoot("node1", "faillock --user vagrant | grep -c ' V$'")).isEqualTo("1");
  }
}
