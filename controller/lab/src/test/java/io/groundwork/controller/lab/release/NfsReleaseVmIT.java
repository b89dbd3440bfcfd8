package io.groundwork.controller.lab.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs an NFS server with version 1.4.0, and continues with today's code. The virtual machine
 * is its own client.
 */
@Tag(Suite.RELEASE)
@OnLab(own = true)
class NfsReleaseVmIT {
  private static final String NODE = "node1";

  private static final String SERVER =
      """
      systemctl show -p ActiveEnterTimestampMonotonic nfs-server nfs-mountd
      sort /var/lib/nfs/etab; stat -c '%U %G %a' /srv/*; cat /proc/fs/nfsd/threads
      """;

  private final Lab lab;

  NfsReleaseVmIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void theServerAndItsExportsStayAsTheyAreUnderAClient() {
    lab.up("1", "--vm", "--include", "nfs-kernel-server");
    HostsYaml inventory =
        lab.inventory()
            .set("/components", "{}")
            .set("/hosts/node1/roles", "[nfs]")
            .set("/hosts/node1/ssh/connect_timeout", "60");
    String address = inventory.get("/hosts/node1/address");
    inventory.set(
        "/components/nfs/exports",
        """
        [{path: /srv/share, mode: "0777", clients: {%s: [rw, sync, no_subtree_check]}},
         {path: /srv/own, owner: "1000", clients: {node1: [rw, no_root_squash]}}]\
        """
            .formatted(address.replaceFirst("\\d+$", "0/24")));
    ReleasedVersion.V1_4_0.run("install", "-i", inventory.write().toString()).expectExit(0);
    lab.asRoot(NODE, "mount -t nfs4 -o soft " + address + ":/srv/share /mnt; echo 1 >/mnt/file");
    String before = lab.asRoot(NODE, SERVER);

    assertThat(Groundwork.install(inventory).expectExit(0).changedResources())
        .allMatch(resource -> resource.contains("groundwork-hosts"));

    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
    ConnectWorkers.run(inventory, "status").expectExit(0);
    assertThat(lab.asRoot(NODE, SERVER)).isEqualTo(before);
    assertThat(lab.asRoot(NODE, "echo 2 >>/mnt/file; cat /srv/share/file")).isEqualTo("1\n2");
  }
}
