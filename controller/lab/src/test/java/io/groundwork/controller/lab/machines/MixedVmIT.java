package io.groundwork.controller.lab.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.kubernetes.KubernetesIT;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Installs everything with one inventory: brokers on Debian and RPM hosts, and a virtual machine
 * that serves NFS to them, all prepared for kubeadm.
 *
 * <p>The virtual machine is slow, so other tests run at the same time, except those that are {@link
 * UnderLoad}.
 */
@Tag(Suite.MACHINES)
@OnLab(own = true)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(UnderLoad.QUIET_MACHINE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MixedVmIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final String SERVER = "node4";
  private static final String CLIENT = "node1";
  private static final String PODS = "/nfs_share/k8s/kafka/pv1";
  private static final String SERVICE = "/nfs_share/k8s/kafka/pv2";

  private static final String SWAP_FILE =
      """
      fallocate -l 64M /swapfile
      chmod 600 /swapfile
      mkswap -q /swapfile
      printf '/swapfile none swap sw,pri=3 0 0\\n' >>/etc/fstab
      swapon -a\
      """;

  private String before = "";
  private boolean installed;

  private final Lab lab;

  MixedVmIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void installAll() {
    lab.up("4", "--family", "debian,rpm,rpm,vm", "--hostname", "full");
    prepareClient();
    assertThat(lab.asRoot(SERVER, "blkid -p /dev/vdb || echo blank")).isEqualTo("blank");
    lab.asRoot(SERVER, SWAP_FILE);
    before = machineState();
    CommandOutput first = install().expectExit(0);
    installed = true;
    assertThat(first.hosts("whole")).containsExactlyInAnyOrder("node1", "node2", "node3", SERVER);
    assertThat(first.events("gate"))
        .anyMatch(gate -> gate.path("gate").asString("").equals("write and read back"))
        .anyMatch(gate -> gate.path("gate").asString("").equals("produce and consume"))
        .anyMatch(gate -> gate.path("gate").asString("").equals("kubeadm preflight"))
        .anyMatch(gate -> gate.path("gate").asString("").equals("clocks in step"))
        .allMatch(gate -> gate.path("verdict").asString("").equals("pass"));
  }

  /**
   * Sets up a time server for the virtual machine, whose clock is the only one of its own, and an
   * NFS client that needs no support by the kernel, which containers do not have.
   */
  private void prepareClient() {
    lab.asRoot(
        CLIENT,
        """
        sources=/etc/apt/sources.list.d/lab.sources
        sed -i 's/^Enabled: no/Enabled: yes/' $sources
        apt-get -qq update
        apt-get -y -qq install chrony libnfs-utils >/dev/null
        sed -i 's/^Enabled: yes/Enabled: no/' $sources
        printf 'local stratum 8\\nallow\\n' >/etc/chrony/conf.d/serve.conf
        systemctl restart chrony\
        """);
  }

  /** Returns the lab's own inventory, extended by NFS, kubeadm and baseline settings. */
  private HostsYaml inventory() {
    HostsYaml inventory = lab.inventory();
    String clients =
        "{%1$s: [rw, sync, no_subtree_check%3$s], %2$s: [rw, sync, no_subtree_check%3$s]}";
    String server = inventory.get("/hosts/node4/address");
    String client = inventory.get("/hosts/" + CLIENT + "/address");
    String pods = clients.formatted(server, client, ", no_root_squash");
    String service = clients.formatted(server, client, "");
    for (String node : List.of("node1", "node2", "node3")) {
      inventory.set("/hosts/" + node + "/roles", "[zookeeper, kafka, kubeadm]");
    }
    inventory
        // A booting machine accepts connections long before it can handle a login.
        .set("/hosts/node4/ssh/connect_timeout", "60")
        .set("/hosts/node4/baseline/time", "chrony")
        .set("/hosts/node4/baseline/time_servers", "[" + client + "]")
        .set("/hosts/node4/baseline/sysctl", "{vm.swappiness: 1, vm.max_map_count: 262144}")
        .set("/hosts/node4/baseline/transparent_hugepage", "never");
    return inventory
        .set("/components/kubeadm/version", "1.29.6")
        .set("/components/kubeadm/docker_repository", KubernetesIT.DOCKER)
        .set(
            "/components/nfs",
            "{exports: [{path: %s, clients: %s, mode: '0777'},".formatted(PODS, pods)
                + "{path: %s, clients: %s, owner: '1001', group: '1001', mode: '0750'}]}"
                    .formatted(SERVICE, service))
        .set("/hosts/node1/kubeadm", "{node: control-plane}")
        .set("/hosts/node1/accept", "[nfs-mount]")
        .set("/hosts/node4/roles", "[nfs, kubeadm]")
        .set("/hosts/node4/baseline/disks", "[{device: /dev/vdb, mount: /nfs_share}]");
  }

  private CommandOutput run(String command, String... more) {
    List<String> all = new ArrayList<>();
    all.addAll(List.of(command, "-i", inventory().write().toString(), "--output", "json"));
    all.addAll(List.of(more));
    return Groundwork.start(Map.of(), all.toArray(String[]::new)).await(TIMEOUT);
  }

  private CommandOutput install() {
    return run("install");
  }

  @BeforeEach
  void installAfterAReset() {
    if (!installed) {
      install().expectExit(0);
      installed = true;
    }
  }

  @Test
  void aVirtualMachineHasItsOwnKernelAndPackagesOfItsFamily() {
    assertThat(lab.asRoot(SERVER, "uname -r")).isNotEqualTo(lab.asRoot("node1", "uname -r"));
    assertThat(run("facts").expectExit(0).out()).contains("cloud-amd64");
    assertThat(lab.asRoot(SERVER, "grep -c ^Package: /srv/repo/Packages")).isNotEqualTo("0");
  }

  @Test
  void theSecondInstallChangesNothing() {
    assertThat(install().expectExit(0).changedResources()).isEmpty();
  }

  @Test
  void afterARebootTheNextInstallChangesNothing() {
    // This client does not log out, so the restarted server waits 90 s for it.
    lab.asRoot(
        CLIENT,
        "nfs-cp /etc/hostname 'nfs://%s%s/%s?version=4' >&2"
            .formatted(inventory().get("/hosts/node4/address"), PODS, UUID.randomUUID()));
    lab.script("reboot", SERVER).expectExit(0);
    run("verify").expectExit(0);
    assertThat(install().expectExit(0).changedResources()).isEmpty();
    assertExportsMatchInventory();
  }

  @Test
  void exportfsMatchesTheInventory() {
    assertExportsMatchInventory();
  }

  private void assertExportsMatchInventory() {
    String shown = lab.asRoot(SERVER, "exportfs -v").replaceAll("\\s+", " ");
    for (String machine : List.of(SERVER, CLIENT)) {
      String address = inventory().get("/hosts/" + machine + "/address");
      assertThat(shown)
          .containsPattern(PODS + " " + address + "\\(sync,[^)]*\\bno_subtree_check\\b[^)]*\\)")
          .containsPattern(PODS + " " + address + "\\([^)]*,rw,[^)]*,no_root_squash[,)]")
          .containsPattern(SERVICE + " " + address + "\\([^)]*,rw,[^)]*,root_squash[,)]");
    }
    assertThat(lab.asRoot(SERVER, "findmnt -no FSTYPE,SOURCE /nfs_share")).matches("xfs +/dev/vdb");
  }

  @Test
  void clientsWriteAsTheInventoryAllows() {
    String server = inventory().get("/hosts/node4/address");
    lab.asRoot(
        SERVER,
        """
        mkdir -p /mnt/pods
        mount -t nfs4 %1$s:%2$s /mnt/pods
        trap 'umount /mnt/pods' EXIT
        echo root >/mnt/pods/of-root
        setpriv --reuid 1001 --regid 1001 --clear-groups sh -c 'echo pod >/mnt/pods/of-1001'\
        """
            .formatted(server, PODS));
    lab.asRoot(
        CLIENT,
        """
        [ "$(nfs-cat 'nfs://%1$s%2$s/of-root?version=4')" = root ]
        echo service >/tmp/service
        nfs-cp /tmp/service 'nfs://%1$s%3$s/of-1001?version=4&uid=1001&gid=1001' >&2
        if nfs-cp /tmp/service 'nfs://%1$s%3$s/of-root?version=4&uid=0&gid=0' >&2; then exit 1; fi\
        """
            .formatted(server, PODS, SERVICE));
    assertThat(
            lab.asRoot(SERVER, "cd /nfs_share/k8s/kafka; stat -c '%n %u' pv*/of-*; cat pv*/of-*"))
        .isEqualTo("pv1/of-1001 1001\npv1/of-root 0\npv2/of-1001 1001\npod\nroot\nservice");
  }

  @Test
  void kernelSettingsMatchTheInventory() {
    assertThat(lab.asRoot(SERVER, "sysctl -n vm.swappiness vm.max_map_count"))
        .isEqualTo("1\n262144");
    assertThat(lab.asRoot(SERVER, "cat /sys/kernel/mm/transparent_hugepage/enabled"))
        .contains("[never]");
    assertThat(lab.asRoot(SERVER, "chronyc waitsync 60 0.5 >&2; chronyc -n tracking"))
        .contains("(" + inventory().get("/hosts/node1/address") + ")");
    assertThat(lab.asRoot(SERVER, "swapon --show; cat /proc/sys/net/ipv4/ip_forward; lsmod"))
        .startsWith("1\n")
        .contains("br_netfilter", "overlay");
  }

  /** Returns the state that an install changes and a reset restores. */
  private String machineState() {
    return lab.asRoot(
        SERVER,
        """
        grep swapfile /etc/fstab
        swapon --show=NAME,PRIO --noheadings
        lsmod | cut -d' ' -f1 | grep -xE 'overlay|br_netfilter' || true
        sysctl -n vm.swappiness vm.max_map_count net.ipv4.ip_forward
        cat /sys/kernel/mm/transparent_hugepage/enabled
        dpkg-query -W -f '${db:Status-Abbrev}${Package} ${Version}\\n' | grep ^.i
        find /etc/exports.d /etc/sysctl.d /etc/modules-load.d -type f 2>/dev/null | sort\
        """);
  }

  /** Runs last, so that no other test has to install again. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aResetRestoresTheMachineAndTheNextInstallReusesTheDataDisk() {
    lab.asRoot(SERVER, "touch /nfs_share/k8s/kafka/pv1/data /nfs_share/k8s/kafka/pv2/data");
    run("reset", "--limit", SERVER, "--yes").expectExit(0);
    installed = false;

    assertThat(machineState()).isEqualTo(before);
    assertThat(lab.asRoot(SERVER, "ls /nfs_share/k8s/kafka")).isEqualTo("pv1\npv2");
    CommandOutput again = run("install", "--limit", SERVER, "--only", "baseline").expectExit(0);
    assertThat(again.count("changed")).isPositive();
    assertThat(lab.asRoot(SERVER, "ls /nfs_share/k8s/kafka")).isEqualTo("pv1\npv2");
    assertShutdownUnmountsTheDisk();
  }

  private void assertShutdownUnmountsTheDisk() {
    lab.script("stop", SERVER).expectExit(0);
    String disk = lab.directory().resolve("nodes").resolve(SERVER).resolve("disk.img").toString();
    CommandOutput fileSystem =
        RunningCommand.start(Map.of(), List.of("dumpe2fs", "-h", disk)).await(TIMEOUT);
    assertThat(fileSystem.expectExit(0).out())
        .contains("has_journal")
        .doesNotContain("needs_recovery");
  }
}
