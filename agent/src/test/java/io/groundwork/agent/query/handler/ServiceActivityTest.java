package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.SystemdRelease;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads the activity of a unit's process from files below a temporary root. */
@ParameterizedClass
@EnumSource(SystemdRelease.class)
class ServiceActivityTest {
  private static final String RUNNING =
      "LoadState=loaded\nActiveState=active\nSubState=running\nMainPID=812\nUnitFileState=enabled\n";

  @Parameter SystemdRelease systemd;
  @TempDir Path root;
  private String unitProperties = RUNNING;
  private String stopped = "";
  private String journal = "";
  private final List<List<String>> commands = new ArrayList<>();

  private Answer answer() {
    return new ServiceActivity(root, this::run).of("kafka.service");
  }

  private CommandResult run(Duration limit, List<String> argv) throws IOException {
    commands.add(argv);
    if (argv.get(0).equals("systemctl")) {
      return systemd.show(argv, unit -> unitProperties + stopped);
    }
    if (journal.isEmpty()) {
      throw new IOException("no program journalctl on this node");
    }
    return new CommandResult(0, journal);
  }

  private void writeCounters(String text) throws IOException {
    Path io = root.resolve("proc/812/io");
    Files.createDirectories(io.getParent());
    Files.writeString(io, text);
  }

  @Test
  void bytesAndLogMessagesOfTheProcessAreReturned() throws IOException {
    writeCounters(
        """
        rchar: 5000
        wchar: 300
        syscr: 7
        syscw: 3
        read_bytes: 4096
        write_bytes: 8192
        cancelled_write_bytes: 0
        """);
    journal = "INFO Loading logs\nINFO Loaded one\n";
    assertThat(answer())
        .isEqualTo(
            new HostAnswer.UnitActivity(
                true,
                "active",
                "running",
                812,
                null,
                13192L,
                "INFO Loading logs\nINFO Loaded one"));
    assertThat(commands.get(1)).contains("_SYSTEMD_UNIT=kafka.service", "_PID=812", "-b");
  }

  @Test
  void missingCountersAndJournalAreOmitted() {
    assertThat(answer())
        .isEqualTo(new HostAnswer.UnitActivity(true, "active", "running", 812, null, null, ""));
  }

  @Test
  void betweenTwoStartsThereIsNoProcess() {
    unitProperties = "LoadState=loaded\nActiveState=activating\nSubState=auto-restart\nMainPID=0\n";
    assertThat(answer())
        .isEqualTo(
            new HostAnswer.UnitActivity(true, "activating", "auto-restart", 0, null, null, ""));
  }

  @Test
  void aMissingUnitIsReported() {
    unitProperties = "LoadState=not-found\nActiveState=inactive\nSubState=dead\nMainPID=0\n";
    assertThat(answer())
        .isInstanceOfSatisfying(
            HostAnswer.UnitActivity.class, unit -> assertThat(unit.isInstalled()).isFalse());
  }

  @Test
  void theAgeOfAStoppedServiceIsReturned() throws IOException {
    Files.createDirectories(root.resolve("proc"));
    Files.writeString(root.resolve("proc/uptime"), "3600.50 7000.00\n");
    unitProperties = "LoadState=loaded\nActiveState=failed\nSubState=failed\nMainPID=0\n";
    stopped = "InactiveEnterTimestampMonotonic=3000000000\n";
    assertThat(answer())
        .isEqualTo(new HostAnswer.UnitActivity(true, "failed", "failed", 0, 600L, null, ""));
  }

  @Test
  void onlyTheLastLogMessagesAreReturned() {
    journal = "x".repeat(100_000) + " the end";
    assertThat(answer())
        .isInstanceOfSatisfying(
            HostAnswer.UnitActivity.class,
            unit -> assertThat(unit.journal()).hasSizeLessThan(40_000).endsWith("the end"));
  }

  @Test
  void anErrorOfSystemdIsReported() {
    unitProperties = "Failed to connect to bus";
    assertThat(answer())
        .isInstanceOfSatisfying(
            Answer.Failure.class,
            failure ->
                assertThat(failure.reason()).startsWith("systemd did not report the state: "));
  }
}
