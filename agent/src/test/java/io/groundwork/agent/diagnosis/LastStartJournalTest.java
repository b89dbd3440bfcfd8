package io.groundwork.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastStartJournalTest {
  private static final String HEAD = "2026-11-21T09:00:00+0000 node2 ";

  private static final String EXIT = "kafka.service: Main process exited, code=";

  private static String systemd(String what) {
    return HEAD + "systemd[1]: " + what + "\n";
  }

  private static String kafka(String what) {
    return HEAD + "kafka[812]: " + what + "\n";
  }

  private static String failedStart(String error) {
    return systemd("Starting kafka.service - Kafka broker 1...")
        + systemd("Started kafka.service - Kafka broker 1.")
        + kafka(error)
        + systemd("kafka.service: Main process exited, code=exited, status=1/FAILURE")
        + systemd("kafka.service: Failed with result 'exit-code'.");
  }

  private static String automaticRestart() {
    return systemd("kafka.service: Scheduled restart job, restart counter is at 1.")
        + systemd("Stopped kafka.service - Kafka broker 1.");
  }

  @Test
  void logLinesOfEarlierManualStartsAreOmitted() {
    String episode =
        LastStartJournal.ofFailure(failedStart("ERROR former") + failedStart("ERROR present"));
    assertThat(episode).contains("ERROR present").doesNotContain("former");
  }

  @Test
  void automaticRestartsBelongToTheSameStart() {
    String episode =
        LastStartJournal.ofFailure(
            failedStart("ERROR first") + automaticRestart() + start("INFO starting"));
    assertThat(episode).contains("ERROR first").contains("INFO starting");
  }

  @Test
  void onlyTheLatestOfRepeatedFailuresCounts() {
    String journal = failedStart("ERROR 1") + automaticRestart() + failedStart("ERROR 2");

    assertThat(LastStartJournal.ofFailure(journal)).contains("ERROR 2").doesNotContain("ERROR 1");
  }

  @Test
  void aStartThatIsUnderWayComesBeforeTheOneThatFailed() {
    String journal = failedStart("ERROR 1") + automaticRestart() + start("ERROR 2");

    assertThat(LastStartJournal.ofFailure(journal)).containsSubsequence("ERROR 2", "ERROR 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INFO [KafkaRaftServer nodeId=1] Kafka Server started (KafkaRaftServer)",
        "INFO [KafkaServer id=1] started (KafkaServer)",
        "INFO Peer state changed: following - broadcast [QuorumPeer] (QuorumPeer)"
      })
  void linesBeforeTheLastSuccessAreOmitted(String success) {
    String journal =
        failedStart("ERROR crash")
            + automaticRestart()
            + start("ERROR early")
            + kafka(success)
            + kafka("ERROR late");

    assertThat(LastStartJournal.ofFailure(journal)).isEqualTo("ERROR late\n");
  }

  @Test
  void anErrorLongBeforeTheEndIsNotItsCause() {
    String journal =
        kafka("ERROR old")
            + (kafka("ERROR fatal") + systemd(EXIT + "exited, status=1/FAILURE"))
                .replace("T09", "T10");

    assertThat(LastStartJournal.ofFailure(journal)).contains("ERROR fatal").doesNotContain("old");
  }

  @Test
  void noLineOfARunningServiceExplainsWhyItWasKilled() {
    String kill = EXIT + "killed, status=9/KILL";

    assertThat(LastStartJournal.ofFailure(kafka("ERROR harmless") + systemd(kill)))
        .isEqualTo(kill + "\n");
  }

  @Test
  void theLinesOfARunningServiceGrowOld() {
    String journal =
        (kafka("WARN no connection") + kafka("java.io.IOException") + kafka("ERROR x"))
            .replace("+0000", "+01:00");
    Instant written = Instant.parse("2026-11-21T08:00:00Z");

    assertThat(LastStartJournal.ofRunning(journal, written.plusSeconds(5))).hasLineCount(3);
    assertThat(LastStartJournal.ofRunning(journal, written.plusSeconds(20))).isEqualTo("ERROR x\n");
    assertThat(LastStartJournal.ofRunning(journal, written.plusSeconds(60))).isEmpty();
  }

  @Test
  void theErrorsOfAKubeletBeforeItHasStartedAreOver() {
    String journal =
        systemd("Started kubelet.service - kubelet, the node's agent of Kubernetes.")
            + HEAD
            + "kubelet[8]: E1121 09:00:00.6 8 log.go:32] \"RuntimeConfig from runtime service failed\"\n"
            + HEAD
            + "kubelet[8]: I1121 09:00:00.8 8 server.go:1289] \"Started kubelet\"\n"
            + HEAD
            + "kubelet[8]: E1121 09:00:00.9 8 kubelet.go:1688] \"Failed to start ContainerManager\"\n";

    assertThat(LastStartJournal.ofFailure(journal))
        .contains("ContainerManager")
        .doesNotContain("RuntimeConfig");
    assertThat(LastStartJournal.ofRunning(journal, Instant.parse("2026-11-21T09:05:00Z")))
        .isEmpty();
  }

  @Test
  void allLinesOfAMemberThatHasNotJoinedYetCount() {
    assertThat(
            LastStartJournal.ofRunning(
                start("WARN Cannot open channel"), Instant.parse("2026-11-21T09:01:30Z")))
        .contains("Cannot open channel");
  }

  @Test
  void theFirstErrorOutlastsALongLog() {
    String journal = start("ERROR first") + kafka("INFO " + "x".repeat(500)).repeat(1000);

    assertThat(LastStartJournal.ofFailure(journal))
        .contains("ERROR first")
        .hasSizeLessThan(110_000);
  }

  @Test
  void linePrefixesAreRemovedAndMultilineMessagesKept() {
    String episode =
        LastStartJournal.ofFailure(
            "-- Boot 1 --\n" + kafka("ERROR x") + "                    at y\n");
    assertThat(episode).isEqualTo("ERROR x\nat y\n");
  }

  @Test
  void automaticRestartsOfOldSystemdVersionsAreRecognized() {
    String episode =
        LastStartJournal.ofFailure(
            failedStart("ERROR first")
                + systemd("kafka.service holdoff time over, scheduling restart.")
                + start("INFO starting"));
    assertThat(episode).contains("ERROR first");
  }

  @Test
  void theStartOfAUnitWithoutPreCommandsIsRecognized() {
    String started = systemd("Started chrony.service - chrony.");
    assertThat(LastStartJournal.ofFailure(started + kafka("former") + started + kafka("present")))
        .contains("present")
        .doesNotContain("former");
  }

  @Test
  void aStopIsRecognizedUntilTheNextStart() {
    String stop =
        systemd("Stopping kafka.service - Kafka broker 1...")
            + kafka("INFO shut down completed")
            + systemd("kafka.service: Deactivated successfully.")
            + systemd("Stopped kafka.service - Kafka broker 1.")
            + systemd("kafka.service: Consumed 12.3s CPU time.");
    assertThat(LastStartJournal.endsWithStop(start("x") + stop)).isTrue();
    assertThat(LastStartJournal.endsWithStop(stop + start("x"))).isFalse();
    assertThat(
            LastStartJournal.endsWithStop(
                start("x") + systemd("kafka.service: Deactivated successfully.")))
        .isFalse();
  }

  private static String start(String said) {
    return systemd("Starting kafka.service - Kafka broker 1...")
        + systemd("Started kafka.service - Kafka broker 1.")
        + kafka(said);
  }
}
