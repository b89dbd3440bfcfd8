package io.groundwork.controller.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.Workstation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shares the hosts with cloud-init, rsyslog, logrotate, ufw and auditd. */
@Tag(Suite.STOCK)
@OnLab(own = true)
class ServerHostsIT {
  private static final String STARTED = "Kafka Server started";
  private static final String REPAIRED =
      """
      echo 0 >/proc/sys/net/ipv4/ip_forward
      timeout 60 sh -c 'until grep -q 1 /proc/sys/net/ipv4/ip_forward; do sleep 1; done'
      """;

  private final Lab lab;
  @TempDir private Path home;

  ServerHostsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void theReadmesClusterServesAfterABootARotationAndARollingChange() throws IOException {
    lab.up("--server", "--root-login");
    Workstation user = new Workstation(lab, home);
    assertThat(user.run(StockHostsIT.readme(user.hostsAndArchives())).expectExit(3).out())
        .contains("ufw", "9095/tcp")
        .doesNotContain("install fixes it");
    assertThat(onAll("cloud-init status --long"))
        .allMatch(text -> text.contains("DataSourceNoCloud"));
    admitLab();
    for (String host : user.inventory().hosts()) {
      user.save(user.inventory().set("/hosts/" + host + "/accept", "[firewall]"));
    }
    user.save(
        user.inventory()
            .set("/components/kafka/logging", "{gc: true}")
            .set("/components/baseline/sysctl", "{net.ipv4.ip_forward: 1}")
            .set("/components/kafka/heap", "512m"));
    user.run("./groundwork install").expectExit(0);
    user.sendAndRead("installed");

    onAll("rm -r /var/log/kafka /var/cache/kafka-controller");
    onAll(
        "printf '[Service]\\nLimitNOFILE=99999\\n' >/etc/systemd/system/kafka.service.d/own.conf");
    bootAll();
    lab.brokers().forEach(broker -> lab.awaitPort(broker.replace(":9092", ":9094")));
    assertThat(onAll("cat /etc/hosts"))
        .allSatisfy(text ->
            assertThat(text).contains("manage_etc_hosts", "node3").doesNotContain("127.0.1.1"));
    user.run("./groundwork verify; ./groundwork plan").expectExit(0);
    user.sendAndRead("booted");

    lab.asRoot("node1", "logrotate -f /etc/logrotate.conf");
    lab.asRoot(
        "node2", "sed -i /copytruncate/d /etc/logrotate.d/kafka; logrotate -f /etc/logrotate.conf");
    String logs =
        user.run("./groundwork logs --only kafka --grep '" + STARTED + "' 2>&1")
            .expectExit(0)
            .out();
    assertThat(logs.lines().filter(line -> line.contains(STARTED))).hasSize(6);
    assertThat(logs).contains("server.log.1.gz");
    assertThat(user.run("./groundwork status").out()).contains("server.log.1 (deleted)");

    user.save(
        user.inventory()
            .set("/components/kafka/logging/levels", "{kafka.request.logger: DEBUG}")
            .set("/components/kafka/listeners", "{second: {port: 9192, login: password}}"));
    assertThat(user.run("./groundwork install --yes").expectExit(0).out()).contains("9192/tcp");
    user.sendAndRead("changed");
    assertThat(onAll("grep -c 'DEBUG Completed request' /var/log/kafka/server.log"))
        .doesNotContain("0");
    assertThat(lab.asRoot("node3", REPAIRED + "journalctl -b"))
        .containsOnlyOnce("Started groundwork-kernel-repair.service")
        .doesNotContain("ordering cycle");
    assertThat(
            onAll(
                "journalctl -u kafka | cat - /var/log/syslog | grep -c 'DEBUG Completed' || true"))
        .containsOnly("0");
  }

  @Test
  void kraftWithNamesAsAddressesListensThereAfterABoot() {
    bootWithNames(false);
  }

  @Test
  void zooKeeperWithNamesAsAddressesListensThereAfterABoot() {
    bootWithNames(true);
  }

  private void bootWithNames(boolean hasZooKeeper) {
    lab.up("--server");
    admitLab();
    HostsYaml inventory = hasZooKeeper ? lab.inventory() : lab.kafka4Inventory();
    for (String node : Lab.NODES) {
      String address = inventory.get("/hosts/" + node + "/address");
      inventory
          .set("/hosts/" + node + "/ssh/address", address)
          .set("/hosts/" + node + "/address", node + ".lab.test");
      onAll(
          "test $(hostname) = %1$s || echo %2$s %1$s.lab.test | tee -a /etc/hosts >>/root/peers"
              .formatted(node, address));
    }
    String file = inventory.write().toString();
    Groundwork.install(inventory).expectExit(0);

    bootAll();
    lab.brokers().forEach(lab::awaitPort);
    Groundwork.run("verify", "-i", file).expectExit(0);

    // As on hosts that release 1.5.0 has installed, with names that DNS knows.
    onAll(
        "systemctl disable groundwork-hosts-repair.{path,service}; cat /root/peers >>/etc/cloud/templates/hosts.debian.tmpl");
    bootAll();
    onAll(
        "timeout 90 sh -c 'until ss -ltn | grep -qE \"127.0.1.1]?:(9093|3888)\"; do sleep 0.3; done'");
    assertThat(Groundwork.run("status", "-i", file).expectExit(3).out())
        .contains("listens only on 127.0.1.1");
    System.out.println(Groundwork.run("install", "-i", file, "--yes").expectExit(0));
    assertThat(onAll("ss -ltn")).noneMatch(sockets -> sockets.contains("127.0.1.1"));
    Groundwork.run("plan", "-i", file).expectExit(0);

    lab.asRoot(
        "node1",
        "cloud-init single --name update_etc_hosts; timeout 20 sh -c 'while grep -q ^127.0.1.1 /etc/hosts; do sleep 0.1; done'");
  }

  @Test
  void exportsSurviveABootAndRepairsLeaveTheAuditLogAlone() {
    lab.up("--server", "--family", "vm,debian");
    lab.asRoot("node1", "ufw allow 2049/tcp");
    HostsYaml inventory =
        lab.kafka4Inventory()
            .set(
                "/components",
                "{nfs: {exports: [{path: /srv/share, mode: '0777', clients: {node1: [rw], node2: [rw]}}]}}")
            .set("/hosts/node1/roles", "[nfs]")
            .set("/hosts/node1/baseline/sysctl", "{net.ipv4.ip_forward: 1}")
            .set("/hosts/node1/baseline/mounts", "[{from: 'node1:/srv/share', path: /mnt/share}]");
    String second = inventory.get("/hosts/node2/address");
    Groundwork.install(
            inventory.set("/hosts/node2", "{address: " + second + ", accept: [nfs-mount]}"))
        .expectExit(0);

    lab.script("reboot", "node1").expectExit(0);
    String found =
        lab.asRoot(
            "node1",
            """
            systemctl is-system-running --wait || true
            timeout 120 bash -c 'until mountpoint -q /mnt/share && systemctl -q is-active groundwork-{kernel,mounts}-repair.service; do sleep 1; done'
            exportfs
            before=$(grep -c unit=groundwork /var/log/audit/audit.log)
            for round in 1 2 3; do
              %s
            done
            echo "new records: $(($(grep -c unit=groundwork /var/log/audit/audit.log) - before))"
            journalctl -b
            """
                .formatted(REPAIRED));
    assertThat(found)
        .containsPattern("/srv/share\\s+node2")
        .contains("new records: 0")
        .doesNotContain("ordering cycle");
  }

  @Test
  void kubernetesWithANameAsItsEndpointServesAfterABoot() throws Exception {
    lab.up(
        "--server",
        "--kubernetes",
        "--repository",
        "--kubernetes-version",
        KubernetesPrograms.RELEASE);
    admitLab();
    onAll("ufw allow from 10.244.0.0/16");
    HostsYaml inventory =
        lab.kafka4Inventory()
            .remove("/components/kubernetes-storage")
            .remove("/components/kubernetes-kafka")
            .set("/components/kubeadm/cluster/endpoint", "'node1:6443'");
    for (String host : Lab.NODES) {
      inventory.set("/hosts/" + host + "/roles", "[kubeadm]");
    }
    Groundwork.install(inventory).expectExit(0);

    Lab.NODES.forEach(lab::kill);
    lab.addHosts();

    // For some seconds, the API server has the states from before the boot.
    String file = inventory.write().toString();
    MirrorSites.await("a healthy cluster", () -> Groundwork.run("status", "-i", file).exit() == 0);
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
  }

  private void admitLab() {
    onAll(
        "ufw allow from "
            + lab.inventory().get("/hosts/node1/address").replaceFirst("[0-9]+$", "0/24"));
  }

  private void bootAll() {
    onAll("systemctl stop kafka");
    Lab.NODES.forEach(node -> lab.script("stop", node).expectExit(0));
    lab.addHosts();
  }

  private List<String> onAll(String script) {
    return Lab.NODES.stream().map(node -> lab.asRoot(node, script)).toList();
  }
}
