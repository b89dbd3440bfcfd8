package io.groundwork.controller.lab.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Boots an NFS server without the disk of its exports, which was mounted by hand. The virtual
 * machine is its own client, because containers cannot mount NFS.
 */
@Tag(Suite.MACHINES)
@OnLab(own = true)
class ExportDiskIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(12);
  private static final String SERVER = "node1";

  /** The mount point itself, which is an empty directory without the disk. */
  private static final String DISK = "/srv/disk";

  private static final String REPLACED = "/srv/replaced";
  private static final String INTACT = "/srv/intact";
  private static final List<String> EXPORTS = List.of(DISK, REPLACED, INTACT);

  private final Lab lab;

  ExportDiskIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void clientsGetAnErrorAndNoEmptyShareUntilTheDataIsBack() {
    lab.up("1", "--vm");
    lab.asRoot(SERVER, "mkfs.ext4 -q /dev/vdb; mkdir %1$s; mount /dev/vdb %1$s".formatted(DISK));
    install().expectExit(0);
    assertThat(asClient("echo kept >/mnt/file; cat /mnt/file")).containsOnly("kept");
    String uuid = lab.asRoot(SERVER, "findmnt -no UUID " + DISK);

    lab.asRoot(SERVER, "mv %1$s %1$s.away; mkdir %1$s".formatted(REPLACED));
    lab.script("reboot", SERVER).expectExit(0);
    lab.asRoot(SERVER, "systemctl start nfs-server");
    assertThat(read()).containsExactly("error", "error", "kept");

    CommandOutput refused = install().expectExit(3);
    assertThat(refused.count("changed")).isZero();
    assertThat(refused.events("finding"))
        .filteredOn(finding -> finding.path("check").asString("").equals("data-gone"))
        .map(JsonNode::toString)
        .satisfiesExactly(
            disk -> assertThat(disk).contains(DISK + " lies on another file system", uuid),
            other -> assertThat(other).contains(REPLACED + " was replaced by an empty directory"));

    lab.asRoot(SERVER, "mount /dev/vdb " + DISK);
    assertThat(read()).containsExactly("kept", "error", "kept");

    // As if the disk had been copied to a new one.
    lab.asRoot(
        SERVER,
        """
        systemctl stop nfs-server
        rmdir %2$s; mv %2$s.away %2$s
        cp -a %1$s/file /root/; umount %1$s
        mkfs.ext4 -q -F /dev/vdb; udevadm settle; mount /dev/vdb %1$s; cp -a /root/file %1$s/
        systemctl start nfs-server\
        """
            .formatted(DISK, REPLACED));
    assertThat(read()).containsExactly("error", "kept", "kept");
    install("--moved", SERVER + ":" + DISK).expectExit(0);
    lab.asRoot(SERVER, "systemctl reload nfs-server");
    assertThat(read()).containsOnly("kept");
  }

  private List<String> read() {
    return asClient("cat /mnt/file || echo empty");
  }

  /** Runs a script with each export on /mnt, and returns "error" for those that do not mount. */
  private List<String> asClient(String script) {
    String each =
        "for path in %s; do if mount -t nfs4 -o retry=0 %s:$path /mnt; then %s; umount /mnt; else echo error; fi; done";
    return lab.asRoot(SERVER, each.formatted(String.join(" ", EXPORTS), address(), script))
        .lines()
        .toList();
  }

  private String address() {
    return lab.inventory().get("/hosts/" + SERVER + "/address");
  }

  private CommandOutput install(String... more) {
    String clients = "{" + address() + ": [rw, sync, no_subtree_check, no_root_squash]}";
    List<String> exports =
        EXPORTS.stream().map(path -> "{path: " + path + ", clients: " + clients + "}").toList();
    HostsYaml inventory =
        lab.inventory()
            .set("/components", "{nfs: {exports: " + exports + "}}")
            .set("/hosts/node1/roles", "[nfs]")
            .set("/hosts/node1/ssh/connect_timeout", "60");
    List<String> all =
        new ArrayList<>(List.of("install", "-i", inventory.write().toString(), "--output", "json"));
    all.addAll(List.of(more));
    return Groundwork.start(Map.of(), all.toArray(String[]::new)).await(TIMEOUT);
  }
}
