package io.groundwork.controller.lab.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TemurinTarball;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadReport;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes an encrypted cluster from the C library of CentOS 7 to the rpm family. Needs micromamba and
 * Eclipse Temurin.
 */
@UnderLoad
@Tag(Suite.REINSTALL)
@OnLab(own = true)
class ReinstallIT {
  private static final Duration LIMIT = Duration.ofMinutes(12);
  private static final String SEGMENTS =
      "stat -c '%s %i %u %g %y %n' /data/kafka/{archive,orders}-*/*.log";
  private static final String IDS = "echo $(id -u kafka) $(id -g kafka)";

  /** The new system gives Kafka's ids to an account with a service and a setgid program. */
  private static final String PROGRAM =
      """
      read -r uid gid < <(on 'echo $(id -u kafka) $(id -g kafka)')
      on 'journalctl -q -u kafka -u kafka-controller | grep -c "]: Started "' >>starts
      reimage --family rpm
      on "getent group $gid || groupadd -g $gid clock; getent passwd $uid || useradd -r -u $uid -g $gid clock
        install -o $uid -g $gid -m 2755 /bin/sleep /usr/local/bin/clock
        printf '[Service]\\nUser=%s\\nExecStart=/usr/local/bin/clock infinity\\n' \\$(id -nu $uid) >/etc/systemd/system/clock.service
        systemctl start clock"
      if [ "$(wc -l <calls)" = 2 ]; then touch held; while [ -e held ]; do sleep 0.2; done; fi
      hand_back
      """;

  private final Lab lab;
  @TempDir private Path folder;
  private String inventory;

  ReinstallIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aRoundThatIsKilledTwiceKeepsTheDataAndTheService() throws Exception {
    lab.up("3", "--family", "glibc-2.17");
    try (LoopDisks disks = new LoopDisks(lab, folder)) {
      Map<String, Object> client = install(disks);
      fill(client);
      List<String> ids = onAll(IDS);
      List<String> keys = onAll("cat /etc/kafka/host.pem");
      List<String> segments;
      try (KafkaLoad load =
          KafkaLoad.start(client, new LoadSettings("orders", 6, 40, 50, Duration.ofMinutes(15)))) {
        segments = onAll(SEGMENTS);
        reinstall(disks);
        LoadReport report = lab.end(load, "a round of reinstalls");
        assertThat(report.refused()).isZero();
      }
      assertThat(onAll(IDS)).isEqualTo(ids);
      assertThat(onAll("cat /etc/kafka/host.pem")).doesNotContainAnyElementsOf(keys);
      assertThat(Files.readAllLines(folder.resolve("starts"))).containsOnly("2");
      // The rebuild that was killed is repeated with a further key, which restarts that host alone.
      String repeated = disks.calls().getLast();
      for (String node : Lab.NODES) {
        assertBack(node, segments.get(Lab.NODES.indexOf(node)), node.equals(repeated) ? 2 : 1);
      }
      assertThat(run("status").expectExit(0).out()).doesNotContain("retired-keys");
      run("plan").expectExit(0);
      run("reinstall", "--with", disks.program("false"), "--yes").expectExit(0);
      assertThat(disks.calls()).containsExactlyInAnyOrderElementsOf(Lab.NODES);
    }
  }

  private void reinstall(LoopDisks disks) throws Exception {
    Path knownHosts = lab.directory().resolve("known_hosts");
    String oldKeys = Files.readString(knownHosts);
    String program = disks.program(PROGRAM);
    CommandOutput survey = run("reinstall", "--dry-run", "-o", folder.toString()).expectExit(2);
    assertThat(survey.out()).contains("in this order", "keeps /data (ext4, UUID ", "node3.ks");

    RunningCommand first = start(Map.of(), "reinstall", "--with", program, "--yes");
    while (!Files.exists(folder.resolve("held"))) {
      assertThat(first.endsWithin(Duration.ofMillis(200)))
          .as(() -> first.await(LIMIT).toString())
          .isFalse();
    }
    first.kill();
    first.await(LIMIT);
    Files.delete(folder.resolve("held"));
    assertThat(lab.asRoot(disks.calls().get(0), "cat /etc/kafka/refused-keys.txt"))
        .contains("CN=" + disks.calls().get(0) + ",");

    // Another operator has neither the new host keys nor the program's file.
    Files.writeString(knownHosts, oldKeys);
    Map<String, String> elsewhere = Map.of("XDG_STATE_HOME", folder.resolve("state").toString());
    String away = disks.calls().get(1);
    RunningCommand second =
        start(
            elsewhere,
            "reinstall",
            "--with",
            program,
            "--yes",
            "--host-key",
            away + "=" + lab.sshFingerprint(away));
    second.awaitOutput(
        Pattern.compile(
            "(?s)the host is back in its cluster.*?"
                + RunningCommand.change("service kafka.service")));
    second.kill();
    second.await(LIMIT);

    CommandOutput last = run("reinstall", "--with", program, "--yes").expectExit(0);
    assertThat(last.out()).contains("members refuse the old keys now");
    assertThat(last.hosts("whole")).isEqualTo(Lab.NODES);
  }

  private void assertBack(String node, String before, int starts) {
    List<String> segments = lab.asRoot(node, SEGMENTS).lines().toList();
    long written = bytes(segments.stream().filter(each -> !before.contains(each)));
    System.out.println(
        node + " has written " + written + " of " + bytes(segments.stream()) + " bytes anew");
    assertThat(written).isLessThan(bytes(segments.stream()) / 10);
    assertThat(lab.asRoot(node, "cat /etc/redhat-release /etc/fstab"))
        .contains("CentOS Stream")
        .containsPattern("UUID=\\S+\t/data\text4\tnodev,nofail");
    assertThat(
            lab.asRoot(node, "systemctl is-active clock; stat -c '%a %U %G' /usr/local/bin/clock"))
        .startsWith("active\n2755 ")
        .doesNotContain("kafka", "UNKNOWN");
    for (String unit : List.of("kafka", "kafka-controller")) {
      assertThat(UnitHistory.of(lab, unit, List.of(node)))
          .filteredOn(each -> each.what().equals("Started"))
          .hasSize(starts);
    }
  }

  private static long bytes(Stream<String> segments) {
    return segments.mapToLong(each -> Long.parseLong(each.split(" ", -1)[0])).sum();
  }

  private Map<String, Object> install(LoopDisks disks) throws IOException {
    for (String node : Lab.NODES) {
      lab.asRoot(
          node,
          "echo '"
              + disks.attach(node)
              + " /data ext4 nodev 0 0' >>/etc/fstab; mkdir /data; mount /data");
    }
    Path jdk = TemurinTarball.in(folder);
    inventory =
        lab.kafka4Inventory()
            .set(
                "/components/jdk",
                "{archive: %s, sha256: %.64s}".formatted(jdk, LoopDisks.here("sha256sum $0", jdk)))
            // Only the new systems run firewalld.
            .set("/components/baseline", "{firewall: open, clients: [10.77.0.0/16]}")
            .set("/hosts/node1/accept", "[firewall]")
            .set("/hosts/node2/accept", "[firewall]")
            .set("/hosts/node3/accept", "[firewall]")
            .set("/components/kafka/log_dirs", "[/data/kafka]")
            .set("/components/kafka/topics", "{archive: {partitions: 3}}")
            .set("/components/kafka-controller/data_dir", "/data/controller")
            .set("/components/security/encryption", "required")
            .set("/components/security/authority", folder.resolve("authority").toString())
            .set("/components/security/users", "{app: {login: certificate, administrator: true}}")
            .write()
            .toString();
    run("install").expectExit(0);
    run("client", "app", "-o", folder.resolve("app").toString()).expectExit(0);
    return ClientSettings.read(folder.resolve("app"));
  }

  private static void fill(Map<String, Object> client) throws Exception {
    try (var producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < 90; i++) {
        producer.send(new ProducerRecord<>("archive", i % 3, null, new byte[500_000])).get();
      }
    }
  }

  private List<String> onAll(String command) {
    return Lab.NODES.stream().map(node -> lab.asRoot(node, command)).toList();
  }

  private CommandOutput run(String... words) {
    return start(Map.of(), words).await(LIMIT);
  }

  private RunningCommand start(Map<String, String> environment, String... words) {
    return Groundwork.start(
        environment,
        Stream.concat(Stream.of(words), Stream.of("-i", inventory, "--output", "json"))
            .toArray(String[]::new));
  }
}
