package io.groundwork.controller.lab.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ScriptedOperator;
import io.groundwork.controller.lab.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host boots before the storage that has the data or the logs of its services. */
@Tag(Suite.REPAIRS)
@OnLab(value = LabState.BARE, eachTest = true)
class LateDiskIT {
  private static final String HOST = "node2";

  /** Has a mount point as its argument. The mount fails until /run/san exists. */
  private static final String DISK =
      """
      mkdir -p /srv/disk %1$s
      printf '[Unit]\\nDefaultDependencies=no\\n[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nStartLimitInterval=0\\nExecStart=/bin/test -e /run/san\\n' >/etc/systemd/system/san.service
      echo '/srv/disk %1$s none bind,nofail,x-systemd.requires=san.service 0 0' >>/etc/fstab
      touch /run/san; systemctl daemon-reload; systemctl start %1$s
      """;

  private final Lab lab;

  LateDiskIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aServiceStartsWithItsLateDiskUnlessItWasStopped() throws Exception {
    lab.markDirty();
    lab.asRoot(HOST, DISK.formatted("/data"));
    HostsYaml inventory =
        lab.kafka4Inventory()
            .set("/hosts/node2/kafka/log_dirs", "[/data/1, /data/2]")
            .set("/hosts/node2/kafka-controller/data_dir", "/data/controller");
    ScriptedOperator operator = new ScriptedOperator(lab, inventory);
    operator.once("install").expectExit(0);
    anOlderHostGetsTheWaitWithoutARestart(operator);

    bootWithoutTheDisk();
    lab.asRoot(HOST, "systemctl stop kafka");
    theDiskStartsOnlyTheController();

    bootWithoutTheDisk();
    operator.once("stop", "--only", "kafka", "--limit", HOST).expectExit(0);
    theDiskStartsOnlyTheController();

    bootWithoutTheDisk();
    lab.asRoot(HOST, "touch /run/san");
    awaitActive("kafka-controller.service kafka.service");
    lab.awaitPort(lab.brokers().get(1));
    operator.once("start").expectExit(0);
    theJournalNamesADeletedFile();

    operator.once("reset", "--yes").expectExit(0);
    assertThat(lab.asRoot(HOST, "find /etc/systemd/system /var/lib -maxdepth 2"))
        .doesNotContain("disk-wait", "data-guard", "data-scanned");
  }

  @Test
  void aServiceStartsWithALateDiskThatHasOnlyItsLogs() throws Exception {
    lab.markDirty();
    lab.asRoot(HOST, DISK.formatted("/san-logs"));
    HostsYaml inventory =
        lab.kafka4Inventory()
            .set("/hosts/node2/kafka/logging/directory", "/san-logs/kafka")
            .set("/hosts/node2/kafka-controller/logging/directory", "/san-logs/controller");
    ScriptedOperator operator = new ScriptedOperator(lab, inventory);
    operator.once("install").expectExit(0);

    bootWithoutTheDisk();
    operator.once("stop", "--only", "kafka", "--limit", HOST).expectExit(0);
    lab.asRoot(HOST, "touch /run/san");
    awaitActive("kafka-controller.service");

    operator.once("start").expectExit(0);
    awaitActive("kafka-controller.service kafka.service");
  }

  private void anOlderHostGetsTheWaitWithoutARestart(ScriptedOperator operator) {
    String processes = "systemctl show -p MainPID kafka kafka-controller";
    String before = lab.asRoot(HOST, processes);
    lab.asRoot(
        HOST,
        """
        cd /etc/systemd/system
        rm groundwork-disk-wait@.service /var/lib/groundwork/disk-wait
        sed -i /^Wants=/d kafka*.d/groundwork-data.conf
        sed -i /^TimeoutStart/d /usr/local/lib/systemd/system/kafka.service.d/*
        systemctl daemon-reload
        """);

    assertThat(operator.once("install").expectExit(0).count("changed")).isZero();

    assertThat(lab.asRoot(HOST, processes)).isEqualTo(before);
    assertThat(lab.asRoot(HOST, "systemctl show -p TimeoutStartUSec kafka")).endsWith("=5min");
  }

  private void bootWithoutTheDisk() throws Exception {
    lab.kill(HOST);
    lab.start(HOST);
    lab.asRoot(HOST, "systemctl is-system-running --wait || true");
    awaitActive("groundwork-disk-wait@kafka-controller.service groundwork-disk-wait@kafka.service");
  }

  private void theDiskStartsOnlyTheController() throws Exception {
    lab.asRoot(HOST, "touch /run/san; systemctl start data.mount");
    awaitActive("kafka-controller.service");
  }

  private void theJournalNamesADeletedFile() {
    String journal =
        lab.asRoot(
            HOST,
            """
            systemctl stop kafka
            install -d -o kafka /data/2/zeros-0; head -c 24 /dev/zero >/data/2/zeros-0/0.timeindex
            systemctl start kafka; journalctl --sync; journalctl -b -u kafka
            """);
    assertThat(journal).contains("data-guard: deleted /data/2/zeros-0/0.timeindex");
  }

  /** Waits until, of the services and their waits, exactly these run or are starting. */
  private void awaitActive(String units) throws Exception {
    String list =
        "systemctl list-units --plain --no-legend --state=active,activating '*kafka*.service' | cut -d' ' -f1 | LC_ALL=C sort | xargs";
    MirrorSites.await(units, () -> lab.asRoot(HOST, list).equals(units));
  }
}
