package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kubeadm.machine.OfficialRepositories;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prepares a control plane with dnf and a worker with apt from repositories that are laid out like
 * those of Kubernetes and Docker.
 */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
class KubernetesRepositoriesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String KUBEADM = "/components/kubeadm";
  private static final String PACKAGE_FILES =
      "find /etc/apt /etc/yum.repos.d /var/lib/apt /var/cache/dnf /var/log/dnf* /var/tmp/groundwork*"
          + " -type f -printf '%p %T@\\n' 2>/dev/null || true";

  private final Lab lab;

  KubernetesRepositoriesIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeEach
  void setUp() {
    lab.up("2", "--family", "rpm,debian");
  }

  private static CommandOutput run(String command, HostsYaml inventory, String... more) {
    List<String> arguments = new ArrayList<>(List.of(command, "-i", inventory.write().toString()));
    arguments.addAll(List.of(more));
    return Groundwork.start(Map.of(), arguments.toArray(String[]::new)).await(TIMEOUT);
  }

  /** Returns what a refused command has found, with the next steps. */
  private static List<String> errors(String command, HostsYaml inventory) {
    return run(command, inventory, "--output", "json").expectExit(3).events("finding").stream()
        .filter(finding -> finding.path("level").asString("").equals("error"))
        .map(f ->
            "%s: %s · %s"
                .formatted(f.get("host").asString(""), f.get("seen").asString(""), f.get("do")))
        .toList();
  }

  /** Returns the inventory of init, with the lab's login, and with mirrors on the hosts. */
  private HostsYaml inventoryOfInit(Path directory) throws IOException {
    Path file = directory.resolve("hosts.yaml");
    HostsYaml own = lab.inventory();
    Groundwork.run(
            "init",
            own.get("/hosts/node1/address"),
            own.get("/hosts/node2/address"),
            "--roles=kubeadm",
            "--inventory=" + file)
        .expectExit(0);
    HostsYaml inventory =
        HostsYaml.of(Files.readString(file).replace("https://", "file:///srv/"))
            .remove(KUBEADM + "/archives")
            .remove("/ssh")
            .remove("/components/agent");
    for (String setting : List.of("user", "key", "known_hosts")) {
      inventory.set("/ssh/" + setting, own.get("/ssh/" + setting));
    }
    // The lab's packages are stand-ins, which create no cluster.
    return inventory.set(KUBEADM + "/version", "1.29.6").remove(KUBEADM + "/cluster");
  }

  private void layOutMirrors() {
    String key = OfficialRepositories.KUBERNETES_KEY.replace("https://", "/srv/");
    String kubernetes =
        "k=/srv/pkgs.k8s.io/core:/stable:/v1.29; key=%s; mkdir -p $k/deb ${key%%/*}; "
            .formatted(key);
    lab.asRoot("node2", kubernetes + "cp -rs /srv/repo/* $k/deb; cp /srv/repo/lab.asc $key");
    lab.asRoot(
        "node1",
        kubernetes
            + """
            d=/srv/download.docker.com/linux/rhel; mkdir -p $d/9/$(uname -m)
            ln -s /srv/repo $k/rpm
            ln -s /srv/repo/docker $d/9/$(uname -m)/stable
            cp /srv/repo/RPM-GPG-KEY-lab $key
            cp /srv/repo/RPM-GPG-KEY-lab $d/gpg\
            """);
  }

  private String packageFiles() {
    return lab.asRoot("node1", PACKAGE_FILES) + lab.asRoot("node2", PACKAGE_FILES);
  }

  @Test
  void missingPackagesAreRefusedAndBothKindsOfSetUpInstall(@TempDir Path directory)
      throws IOException {
    layOutMirrors();
    String before = packageFiles();
    HostsYaml otherVersion = inventoryOfInit(directory).set(KUBEADM + "/version", "1.29.9");
    assertThat(errors("install", otherVersion))
        .hasSize(2)
        .allSatisfy(error ->
            assertThat(error)
                .contains("has kubeadm 1.29.9", "available versions of kubelet: 1.29.6-"));
    Files.delete(directory.resolve("hosts.yaml"));
    HostsYaml inventory = inventoryOfInit(directory);
    assertThat(
            errors(
                "check", HostsYaml.read(inventory.write()).remove(KUBEADM + "/docker_repository")))
        .singleElement()
        .asString()
        .contains("node1: no repository of this node has containerd.io", "docker_repository");
    assertThat(packageFiles()).isEqualTo(before);

    run("install", inventory).expectExit(0);
    assertThat(lab.asRoot("node2", "ls -A /etc/kubernetes/manifests")).isEqualTo(".kubelet-keep");
    assertThat(run("install", inventory).expectExit(0).out()).contains("Nothing to do, verified");
    run("reset", inventory, "--yes").expectExit(0);
    assertThat(lab.asRoot("node2", "find /etc/apt -name 'groundwork*'")).isEmpty();

    // As Kubernetes' instructions set up dnf; and for apt, a signed repository without its key.
    lab.asRoot(
        "node1",
        "sed 's/^enabled=0/enabled=1\\nexclude=kubelet kubeadm kubectl cri-tools kubernetes-cni/'"
            + " -i /etc/yum.repos.d/lab.repo");
    inventory
        .remove(KUBEADM + "/repository")
        .set("/hosts/node2/kubeadm/repository", "{url: 'file:///srv/repo'}");
    run("install", inventory).expectExit(0);
    assertThat(lab.asRoot("node1", "rpm -q --qf %{VERSION} kubelet")).isEqualTo("1.29.6");
  }
}
