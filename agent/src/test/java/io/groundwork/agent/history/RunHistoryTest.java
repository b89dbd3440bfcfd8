package io.groundwork.agent.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunHistoryTest {
  @TempDir private Path home;

  private Path runs() {
    return home.resolve("runs");
  }

  private static RunNote note(String run) {
    return new RunNote(
        run, "ann@desk", "groundwork install", "lab", "1", 1000, 0, "", 0, List.of());
  }

  private static List<RunNote> readAll(RunHistory runHistory) throws IOException {
    List<String> unreadable = new ArrayList<>();
    List<RunNote> notes = runHistory.readRuns(unreadable);
    assertThat(unreadable).isEmpty();
    return notes;
  }

  @Test
  void aRunWithoutChangesIsNotRecorded() throws IOException {
    RunHistory runHistory = new RunHistory(runs());
    runHistory.begin(note("20260504-120000-install-1"));
    runHistory.setResult("whole");
    runHistory.complete();
    assertThat(runs()).doesNotExist();
    assertThat(readAll(runHistory)).isEmpty();
  }

  @Test
  void aRunWithChangesIsRecordedReadableOnlyByRoot() throws IOException {
    RunHistory runHistory = new RunHistory(runs());
    runHistory.begin(note("20260504-120000-install-1"));
    runHistory.recordChange("file /etc/kafka/ünï=code\\server.properties");
    runHistory.recordChange("service kafka.service");
    runHistory.setResult("whole");
    runHistory.complete();
    assertThat(readAll(runHistory))
        .singleElement()
        .satisfies(kept -> {
          assertThat(kept.user()).isEqualTo("ann@desk");
          assertThat(kept.result()).isEqualTo("whole");
          assertThat(kept.ended()).isPositive();
          assertThat(kept.changedCount()).isEqualTo(2);
          assertThat(kept.resources())
              .containsExactly(
                  "file /etc/kafka/ünï=code\\server.properties", "service kafka.service");
        });
    Path file = runs().resolve("20260504-120000-install-1.run");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(runs())))
        .isEqualTo("rwx------");
    assertThat(Files.readString(file)).startsWith("# Written by Groundwork");
  }

  @Test
  void theFirstChangeIsRecordedEvenIfTheAgentIsKilled() throws IOException {
    RunHistory killed = new RunHistory(runs());
    killed.begin(note("20260504-120000-install-1"));
    killed.recordChange("archive /opt/kafka/3.9.2");
    assertThat(readAll(new RunHistory(runs())))
        .singleElement()
        .satisfies(kept -> {
          assertThat(kept.ended()).isZero();
          assertThat(kept.result()).isEmpty();
        });
  }

  @Test
  void theNumberOfRunsAndResourcesIsLimited() throws IOException {
    for (int i = 0; i < RunHistory.KEPT + 5; i++) {
      RunHistory runHistory = new RunHistory(runs());
      runHistory.begin(note(String.format("20260504-12%04d-install-1", i)));
      for (int change = 0; change < RunNote.NAMED + 10; change++) {
        runHistory.recordChange("file /" + "x".repeat(change == 0 ? 5000 : 5));
      }
      runHistory.complete();
    }
    List<RunNote> kept = readAll(new RunHistory(runs()));
    assertThat(kept).hasSize(RunHistory.KEPT);
    assertThat(kept.get(0).run()).isEqualTo("20260504-120005-install-1");
    assertThat(kept.get(0).changedCount()).isEqualTo(RunNote.NAMED + 10);
    assertThat(kept.get(0).resources()).hasSize(RunNote.NAMED).allMatch(r -> r.length() < 200);
  }

  @Test
  void unreadableRecordsAreReportedAndOthersAreRead() throws IOException {
    RunHistory runHistory = new RunHistory(runs());
    runHistory.begin(note("20260504-120000-install-1"));
    runHistory.recordChange("x");
    runHistory.complete();
    Files.writeString(runs().resolve("20260504-120001-install-2.run"), "began=soon\n");
    List<String> unreadable = new ArrayList<>();
    assertThat(runHistory.readRuns(unreadable)).hasSize(1);
    assertThat(unreadable)
        .singleElement()
        .asString()
        .contains("install-2.run: the field 'run' is missing");
  }

  @Test
  void anIdOutsideTheDirectoryIsRejected() {
    for (String id : List.of("", "..", "../x", "a/b", "-x", "x".repeat(200))) {
      assertThatThrownBy(() -> new RunHistory(runs()).begin(note(id)))
          .as(id)
          .isInstanceOf(IOException.class);
    }
  }
}
