package io.groundwork.controller.lab.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TemurinTarball;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adopts Kafka on a host with the C library of CentOS 7 and a systemctl that answers like its
 * systemd 219. Needs micromamba and Eclipse Temurin.
 */
@Tag(Suite.PLATFORMS)
@OnLab(own = true)
class CentOs7AdoptionIT {
  private static final String TIMERS =
      """
      plays:
        - play: Timers
          resources:
            - file: {path: /etc/systemd/system/a.service, content: "[Service]\\nExecStart=/bin/true\\n"}
            - unit: {name: a.timer, content: "%1$s"}
            - unit: {name: b.timer, content: "%1$s"}
      """
          .formatted(
              "[Timer]\\nOnActiveSec=1d\\nUnit=a.service\\n[Install]\\nWantedBy=timers.target\\n");

  private static final String SET_UP =
      """
      mv /usr/bin/systemctl /usr/bin/systemctl.real
      mv /srv/systemctl /usr/bin/systemctl
      mkdir -p /srv/temurin /srv/kafka /data
      tar -xzf /srv/java.tgz -C /srv/temurin --strip-components=1
      tar -xzf /srv/kafka.tgz -C /srv/kafka --strip-components=1
      cat >/srv/server.properties <<END
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@%1$s:9093
      listeners=PLAINTEXT://%1$s:9092,CONTROLLER://%1$s:9093
      controller.listener.names=CONTROLLER
      log.dirs=/data/kafka
      offsets.topic.num.partitions=3
      offsets.topic.replication.factor=1
      transaction.state.log.replication.factor=1
      transaction.state.log.min.isr=1
      END
      JAVA_HOME=/srv/temurin /srv/kafka/bin/kafka-storage.sh format -t aGFuZG1hZGUtY2x1c3Rlcg -c /srv/server.properties
      cat >/etc/systemd/system/queue.service <<END
      [Service]
      Environment=JAVA_HOME=/srv/temurin "KAFKA_HEAP_OPTS=-Xms512m -Xmx512m"
      ExecStart=/srv/kafka/bin/kafka-server-start.sh /srv/server.properties
      [Install]
      WantedBy=multi-user.target
      END
      systemctl -q enable --now queue
      """;

  @TempDir private Path archives;
  private final Lab lab;

  CentOs7AdoptionIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aBrokerOfAUnitIsAdoptedAndTimersShowNoDrift() throws IOException {
    HostsYaml ofLab = lab.up("1", "--family", "glibc-2.17").kafka4Inventory();
    String address = ofLab.get("/hosts/node1/address");
    Path temurin = TemurinTarball.in(archives);
    Path kafka = Path.of(ofLab.get("/components/kafka/archive"));
    Path debianJdk = Path.of(lab.inventory().get("/components/jdk/archive"));
    for (Path tarball : new Path[] {kafka, debianJdk}) {
      Files.createSymbolicLink(archives.resolve(tarball.getFileName()), tarball);
    }
    lab.copy(temurin, "node1", "/srv/java.tgz");
    lab.copy(kafka, "node1", "/srv/kafka.tgz");
    lab.copy(Lab.sources().resolve("vagrant/packages/systemctl-219"), "node1", "/srv/systemctl");
    lab.asRoot("node1", "chmod +x /srv/systemctl\n" + SET_UP.formatted(address));
    lab.awaitPort(address + ":9092");
    assertThat(
            lab.on("node1", "systemctl show queue -p LoadState -p UpheldBy").expectExit(1).text())
        .isEqualTo("LoadState=loaded");

    Path file = archives.resolve("adopted.yaml");
    Groundwork.run(
            "adopt",
            ofLab.get("/ssh/user") + "@" + address,
            "--inventory=" + file,
            "--key=" + ofLab.get("/ssh/key"),
            "--known-hosts=" + ofLab.get("/ssh/known_hosts"),
            "--archives=" + archives)
        .expectExit(0);
    HostsYaml adopted = HostsYaml.read(file);
    assertThat(adopted.get("/components/jdk/archive"))
        .doesNotContain(debianJdk.getFileName().toString());

    // The lab downloads nothing, so the services get the same Temurin.
    String digest = TemurinTarball.run("sha256sum", temurin.toString()).text().substring(0, 64);
    Path playbook = Files.writeString(archives.resolve("timers.yaml"), TIMERS);
    adopted
        .set("/components/jdk", "{archive: " + temurin + ", sha256: " + digest + "}")
        .set("/components/playbook", "{files: [" + playbook + "]}");
    Groundwork.install(adopted).expectExit(0);

    assertThat(
            lab.asRoot("node1", "systemctl is-active kafka queue a.timer b.timer || true").lines())
        .containsExactly("active", "inactive", "active", "active");
    Groundwork.run("verify", "-i", adopted.write().toString()).expectExit(0);
  }
}
