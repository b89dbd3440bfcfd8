package io.groundwork.controller.lab.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Provokes failures that occur only when a broker starts, so that no preflight check can detect
 * them. The error must name the cause, and the support archive must contain what a colleague needs,
 * without secrets.
 */
@Tag(Suite.FAULTS)
@OnLab
class StartFailureIT {
  private static final Duration LIMIT = Duration.ofMinutes(6);
  private static final String ENVIRONMENT_SECRET = "filled-in-9f2c";
  private static final String INVENTORY_SECRET = "written-down-77a1";

  private final Lab lab;

  StartFailureIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aFailedStartIsReportedWithItsCauseAndSucceedsAfterTheRepair(@TempDir Path state)
      throws IOException {
    dropIn("node3", "LimitAS=700M");
    JsonNode heap = reason(install(state).expectExit(3), "node3");
    assertThat(heap.path("cause").asString("")).isEqualTo("heap-not-reserved");
    repair("node3", "");

    atStart("node2", "/root/hold.sh", LOCK_LOG_DIRECTORY);
    JsonNode lock = reason(install(state).expectExit(3), "node2");
    assertThat(lock.path("cause").asString("")).isEqualTo("log-directory-in-use");
    assertThat(lock.path("means").asString(""))
        .contains("/var/lib/kafka is in use by another process");
    repair("node2", "systemctl stop holder");

    lab.asRoot("node2", "mount -t tmpfs -o size=300m tmpfs /var/lib/kafka");
    atStart("node2", "/root/fill.sh", FILL_DISK);
    CommandOutput filled = install(state).expectExit(3);
    assertThat(filled.events("gate"))
        .filteredOn(gate -> gate.has("reason"))
        .isNotEmpty()
        .allMatch(gate -> gate.path("verdict").asString("").equals("never"))
        .extracting(gate -> gate.path("reason").path("cause").asString(""))
        .contains("file-system-full");
    repair("node2", "umount /var/lib/kafka");

    atStart("node1", "/root/foreign.sh", WRITE_FOREIGN_DATA);
    CommandOutput failed = install(state).expectExit(3);
    JsonNode foreign = reason(failed, "node1");
    assertThat(foreign.path("cause").asString("")).isEqualTo("foreign-cluster");
    assertThat(foreign.path("state").asString(""))
        .contains("kafka.service")
        .contains("port 9092 closed");
    assertThat(foreign.path("means").asString(""))
        .contains("according to /var/lib/kafka/meta.properties, the data belongs to Kafka cluster")
        .contains("Uyx4Ao2aTQ6Ocr1ZPD0MHw");
    assertThat(failed.events("gate"))
        .as("waiting does not help")
        .filteredOn(gate -> gate.path("host").asString("").equals("node1") && gate.has("reason"))
        .allMatch(gate -> gate.path("verdict").asString("").equals("never"));
    assertThat(failed.out()).doesNotContain(ENVIRONMENT_SECRET).doesNotContain(INVENTORY_SECRET);
    assertArchiveIsCompleteWithoutSecrets(
        Path.of(failed.events("archive").get(0).path("path").asString("")));
    repair("node1", "rm /var/lib/kafka/meta.properties");

    assertThat(install(state).expectExit(0).events("archive")).isEmpty();
  }

  private static void assertArchiveIsCompleteWithoutSecrets(Path archive) throws IOException {
    assertThat(Files.getPosixFilePermissions(archive))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    Map<String, String> files = archiveFiles(archive);
    assertThat(files)
        .containsKeys(
            "events.jsonl",
            "inventory.yaml",
            "versions.txt",
            "node1/facts.json",
            "node1/kafka.service.txt",
            "node1/files/etc/kafka/server.properties");
    assertThat(files.get("node1/kafka.service.txt")).contains("the keys are ********");
    assertThat(files.get("node1/files/etc/kafka/server.properties"))
        .contains("ssl.keystore.password=********");
    files.forEach((name, text) ->
        assertThat(text)
            .as(name)
            .doesNotContain(ENVIRONMENT_SECRET)
            .doesNotContain(INVENTORY_SECRET));
  }

  private static final String WRITE_FOREIGN_DATA =
      """
      #!/bin/sh
      echo the keys are %s and %s
      printf 'version=0\\nbroker.id=0\\ncluster.id=Uyx4Ao2aTQ6Ocr1ZPD0MHw\\n' \\
        >/var/lib/kafka/meta.properties
      chown kafka: /var/lib/kafka/meta.properties
      """
          .formatted(ENVIRONMENT_SECRET, INVENTORY_SECRET);

  /** Runs a separate unit that locks the log directory as a JVM does. */
  private static final String LOCK_LOG_DIRECTORY =
      """
      #!/bin/sh
      systemctl is-active --quiet holder && exit 0
      cat >/root/hold.pl <<'PERL'
      use Fcntl;
      open(my $lock, '+>>', '/var/lib/kafka/.lock') or die $!;
      my $whole = pack('s s x4 q q l x4', F_WRLCK, 0, 0, 0, 0);
      fcntl($lock, F_SETLK, $whole) or die $!;
      chmod 0666, '/var/lib/kafka/.lock';
      system('systemd-notify', '--ready');
      sleep;
      PERL
      exec systemd-run --quiet --unit=holder --service-type=notify --property=NotifyAccess=all \\
        perl /root/hold.pl
      """;

  /** Appends, because systemd repeats the start: truncating would free the disk for a moment. */
  private static final String FILL_DISK =
      """
      #!/bin/sh
      cat /dev/zero >>/var/lib/kafka/filler 2>/dev/null
      true
      """;

  /** Runs a script as root before every start of the broker. */
  private void atStart(String node, String path, String script) {
    lab.asRoot(node, "cat >" + path + " <<'SCRIPT'\n" + script + "SCRIPT\nchmod 700 " + path);
    dropIn(node, "ExecStartPre=" + path);
  }

  /**
   * Adds a line to the broker's unit. A running broker is stopped first, so that install must start
   * it again.
   */
  private void dropIn(String node, String line) {
    lab.asRoot(
        node,
        "systemctl stop kafka 2>/dev/null || true; mkdir -p /etc/systemd/system/kafka.service.d &&"
            + " printf '[Service]\\n"
            + "%s\\n"
            + "' '"
            + line
            + "' >/etc/systemd/system/kafka.service.d/fault.conf; systemctl daemon-reload");
  }

  private void repair(String node, String script) {
    lab.asRoot(
        node,
        "systemctl stop kafka; rm -r /etc/systemd/system/kafka.service.d; systemctl daemon-reload\n"
            + script);
  }

  /** Installs with a separate state directory, which then contains only this run's archive. */
  private CommandOutput install(Path state) {
    HostsYaml inventory =
        lab.inventory()
            .set("/components/kafka/properties/ssl.keystore.password", "'${env:KEYS}'")
            .set("/components/kafka/properties/ssl.key.password", INVENTORY_SECRET)
            .set("/hosts/node2/accept", "[data-place]"); // Its full disk is a tmpfs.
    return Groundwork.start(
            Map.of("KEYS", ENVIRONMENT_SECRET, "XDG_STATE_HOME", state.toString()),
            "install",
            "-i",
            inventory.write().toString(),
            "--output",
            "json")
        .await(LIMIT);
  }

  /**
   * Returns the reason why a gate did not pass, or why the service exited right after its start.
   */
  private static JsonNode reason(CommandOutput run, String host) {
    return Stream.concat(run.events("gate").stream(), run.events("resource").stream())
        .filter(event -> event.path("host").asString("").equals(host) && event.has("reason"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no reason of " + host + "\n" + run))
        .path("reason");
  }

  private static Map<String, String> archiveFiles(Path archive) throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
      for (TarArchiveEntry e = tar.getNextEntry(); e != null; e = tar.getNextEntry()) {
        String name = e.getName().substring(e.getName().indexOf('/') + 1);
        files.put(name, new String(tar.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return files;
  }
}
