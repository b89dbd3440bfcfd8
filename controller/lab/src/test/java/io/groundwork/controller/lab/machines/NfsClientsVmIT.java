package io.groundwork.controller.lab.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Exports a file system that was made by hand, on LVM on an array, from a virtual machine with
 * firewalld. A network namespace in it is the client outside the firewall.
 */
@Tag(Suite.MACHINES)
@OnLab(own = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NfsClientsVmIT {
  private static final String NODE = "node1";
  private static final String OPTIONS = "[rw, sync, no_subtree_check, no_root_squash]";

  private static final String BY_HAND =
      """
      mdadm --create /dev/md0 --run --level=1 --raid-devices=2 /dev/vdb missing
      vgcreate old /dev/md0
      lvcreate -y -L 64M -n data old
      mkdir -p /tmp/tree/share && echo kept >/tmp/tree/share/file && chown -R 1001:1001 /tmp/tree/share
      mkfs.ext4 -q -L 'old data' -d /tmp/tree /dev/old/data
      ip netns add client
      ip link add outside type veth peer name eth0 netns client
      ip address add 10.99.0.1/24 dev outside && ip link set outside up
      ip -n client address add 10.99.0.2/24 dev eth0 && ip -n client link set eth0 up
      systemctl start firewalld nfs-server
      firewall-cmd --state\
      """;

  private final Lab lab;
  private HostsYaml inventory;
  private String address = "";

  NfsClientsVmIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void install() {
    lab.up("1", "--vm", "--include", "lvm2,mdadm,firewalld");
    lab.asRoot(NODE, BY_HAND);
    inventory = lab.inventory();
    address = inventory.get("/hosts/node1/address");
    inventory
        .set("/components", "{}")
        .set("/hosts/node1/roles", "[nfs]")
        .set("/hosts/node1/ssh/connect_timeout", "60")
        .set(
            "/components/nfs",
            "{versions: [3, 4], exports: [{path: /data/share, clients: {%s: %s, 10.99.0.0/24: %2$s}}]}"
                .formatted(address, OPTIONS))
        .set("/hosts/node1/baseline", "{firewall: open, disks: [{label: old data, mount: /data}]}");
    run("install", 0);
  }

  private CommandOutput run(String command, int exit) {
    CommandOutput output =
        Groundwork.start(Map.of(), command, "-i", inventory.write().toString(), "--output", "json")
            .await(Duration.ofMinutes(15));
    System.out.println(output.out());
    return output.expectExit(exit);
  }

  @Test
  void theFileSystemIsMountedWithItsOwners() {
    assertThat(
            lab.asRoot(
                NODE, "findmnt -s -no SOURCE /data; stat -c %u /data/share; cat /data/share/file"))
        .isEqualTo("LABEL=old data\n1001\nkept");
  }

  @Test
  void version3WorksThroughTheFirewall() {
    String seen =
        lab.asRoot(
            NODE,
            """
            client='nsenter --net=/run/netns/client timeout 60'
            mkdir -p /mnt/3
            $client mount -t nfs -o vers=3,nolock,retry=0 10.99.0.1:/data/share /mnt/3
            cat /mnt/3/file
            umount /mnt/3
            for protocol in tcp udp; do
              for program in 'mountd 3' 'status 1' 'nlockmgr 4'; do $client rpcinfo -T $protocol 10.99.0.1 $program >&2; done
            done
            rpcinfo -p | awk '$5 ~ /mountd|status|nlockmgr/ { print $5, $4 }' | sort -u\
            """);
    assertThat(seen).isEqualTo("kept\nmountd 20048\nnlockmgr 20051\nstatus 20050");
  }

  @Test
  void statusAndVerifyNameAStaleAndAHangingMount() {
    lab.asRoot(
        NODE,
        """
        mkdir -p /mnt/{well,stale,hanging} /data/share/gone
        mount -t nfs4 %1$s:/data/share /mnt/well
        mount -t nfs4 %1$s:/data/share/gone /mnt/stale
        rmdir /data/share/gone
        nsenter --net=/run/netns/client mount -t nfs -o vers=3,nolock,hard 10.99.0.1:/data/share /mnt/hanging
        ip link set outside down\
        """
            .formatted(address));
    try {
      assertThat(run("status", 3).out())
          .contains("on /mnt/stale is stale", "on /mnt/hanging hangs")
          .doesNotContain("/mnt/well");
      CommandOutput verified = run("verify", 3);
      assertThat(verified.out()).contains("on /mnt/stale is stale", "on /mnt/hanging hangs");
      assertThat(verified.count("would_change")).isZero();
      assertThat(verified.events("gate"))
          .anyMatch(gate -> gate.path("gate").asString("").endsWith("with version 3"))
          .allMatch(gate -> gate.path("verdict").asString("").equals("pass"));
    } finally {
      lab.asRoot(NODE, "ip link set outside up; umount -l /mnt/{well,stale,hanging}");
    }
  }
}
