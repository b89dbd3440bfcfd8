package io.groundwork.controller.lab.machines;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows a mount between two virtual machines from its export to the reset. */
@Tag(Suite.MACHINES)
@OnLab(own = true)
class NfsMountsVmIT {
  private static final String SERVER = "node1";
  private static final String CLIENT = "node2";
  private static final String MOUNTS = "/hosts/node2/baseline/mounts";
  private static final String TEAM = "{from: 'node1:/srv/team', path: /mnt/team, options: [ro]}";
  private static final String EXPORT = "{path: '%s', clients: {node2: [ro]}}";

  private final Lab lab;
  private final AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions();
  private HostsYaml inventory;

  NfsMountsVmIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void theSameFileIsReadAfterBootsInTheWrongOrderAndARebuild() {
    lab.up("2", "--vm");
    try (softly) {
      install();
      bootTheClientFirst();
      rebuildTheClient();
      removeABusyMount();
      run(0, "reset", "--yes");
      expect(
          CLIENT,
          "grep /mnt/ /etc/fstab /proc/mounts; ls /etc/systemd/system | grep mounts; rmdir /mnt/{team,old-files}",
          "");
      expect(SERVER, "cat /srv/team/file", "kept");
    }
  }

  private void install() {
    lab.asRoot(SERVER, "mkdir /srv/team; echo kept >/srv/team/file");
    inventory = lab.inventory().set("/components", "{}");
    for (String host : List.of("/hosts/node1", "/hosts/node2")) {
      inventory
          .remove(host + "/roles")
          .remove(host + "/kafka")
          .remove(host + "/zookeeper")
          .set(host + "/ssh/connect_timeout", "60");
    }
    inventory
        .set("/hosts/node1/roles", "[nfs]")
        .set(
            "/hosts/node1/baseline/disks",
            "[{device: /dev/vdb, mount: /data, fs: ext4, options: [nodev]}]")
        .set(
            "/components/nfs/exports",
            List.of(EXPORT.formatted("/srv/team"), EXPORT.formatted("/data/old files")).toString())
        .set(MOUNTS, "[" + TEAM + ", {from: 'node1:/data/old files', path: /mnt/old-files}]");
    run(0, "install");
    expect(CLIENT, "cat /mnt/team/file", "kept");
    expect(
        SERVER,
        "findmnt -rno FSTYPE,VFS-OPTIONS /data; ls /data",
        "ext4 rw,nodev,noatime\nold files");
  }

  private void bootTheClientFirst() {
    lab.script("stop", CLIENT).expectExit(0);
    lab.asRoot(SERVER, "sync");
    lab.kill(SERVER);
    lab.start(CLIENT);
    expect(CLIENT, "touch /mnt/team/hidden 2>/dev/null || echo refused", "refused");

    // This ends the attempt of the boot, as its time limit does after a longer outage.
    lab.asRoot(CLIENT, "systemctl stop /mnt/team");
    lab.start(SERVER);
    expect(
        CLIENT,
        "for _ in {1..50}; do [ $(grep -c ' /mnt/.* nfs' /proc/mounts) = 2 ] && break; sleep 2; done",
        "");
    expect(CLIENT, "cat /mnt/team/file", "kept");
  }

  private void rebuildTheClient() {
    lab.script("reimage", CLIENT).expectExit(0);
    // The lab enters a virtual machine over SSH, which does not know the new key yet.
    String key = lab.directory().resolve("nodes/" + CLIENT + "/host_key.pub").toString();
    String listed =
        RunningCommand.start(Map.of(), List.of("ssh-keygen", "-lf", key))
            .await(Duration.ofMinutes(1))
            .expectExit(0)
            .text();
    run(0, "rebuild", "--host", CLIENT, "--host-key", listed.split(" ", -1)[1]);
    expect(CLIENT, "cat /mnt/team/file", "kept");
  }

  private void removeABusyMount() {
    lab.asRoot(CLIENT, "systemd-run --unit=reader sh -c 'cd /mnt/old-files && sleep infinity'");
    inventory
        .set(MOUNTS, "[" + TEAM + "]")
        .set("/components/nfs/exports", "[" + EXPORT.formatted("/srv/team") + "]")
        .set(
            "/hosts/node1/baseline/disks",
            "[{device: /dev/vdb, mount: /data, fs: ext4, options: [nosuid, data=writeback]}]");
    softly.assertThat(run(3, "install")).contains("/mnt/old-files stays mounted");
    expect(SERVER, "findmnt -no VFS-OPTIONS /data", "rw,nosuid,noatime");
    lab.asRoot(CLIENT, "systemctl stop reader");
  }

  private void expect(String node, String script, String output) {
    String seen = lab.asRoot(node, "{ " + script + "; } 2>&1 || echo failed");
    System.out.println(node + ": " + script + "\n" + seen);
    softly.assertThat(seen).as(script).isEqualTo(output);
  }

  private String run(int exit, String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("-i", inventory.write().toString()));
    CommandOutput output =
        Groundwork.start(all.toArray(String[]::new)).await(Duration.ofMinutes(10));
    System.out.println(output.out());
    return output.expectExit(exit).out();
  }
}
