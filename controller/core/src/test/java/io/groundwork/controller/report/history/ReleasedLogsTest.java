package io.groundwork.controller.report.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.ReleasedSamples;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.page.RunPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads run logs of versions 1.0.0, and 1.2.0 to 1.6.0. */
class ReleasedLogsTest {
  private static final String RUN = "20261226-010629-install-15200";
  private static final Path LOG = ReleasedSamples.path("runs/" + RUN + ".jsonl");

  @Test
  void everyLineOfARunLogIsRead() throws IOException {
    RunLog log = RunLog.read(new RunLogs(LOG.getParent()).find(RUN));

    assertThat(log.damaged()).isZero();
    assertThat(log.entries()).hasSameSizeAs(Files.readAllLines(LOG));
    assertThat(List.of(log.command(), log.cluster(), log.who(), log.exit(), log.millis()))
        .containsExactly("install", "lead", "root@vm", 0, 109_051L);
    assertThat(log.of("resource"))
        .filteredOn(resource -> resource.text("outcome").equals("changed"))
        .hasSize(96);
  }

  @Test
  void aRunLogIsShownAsAPage() throws IOException {
    assertThat(RunPage.render(RunLog.read(LOG), List.of()))
        .contains(RUN, "node3", "/etc/kafka/server.properties", "produce and consume");
  }

  static List<Arguments> laterLogs() {
    List<String> connect = List.of("connector sink", "workers joined");
    return List.of(
        Arguments.of(
            ReleasedSamples.of("1.2.0", "runs/20261228-035837-install-10553.jsonl"), connect),
        Arguments.of(
            ReleasedSamples.of("1.3.0", "runs/20261230-112325-install-26986.jsonl"), connect),
        Arguments.of(
            ReleasedSamples.of("1.4.0", "runs/20270102-202537-install-3827.jsonl"),
            List.of("voter 3000", "topics ready")),
        Arguments.of(
            ReleasedSamples.of("1.5.0", "runs/20270104-173739-install-27968.jsonl"),
            List.of("voter 3000", "topics ready")),
        Arguments.of(
            ReleasedSamples.of("1.6.0", "runs/20270109-132115-install-14427.jsonl"),
            List.of("voter 3000", "topics ready")));
  }

  @ParameterizedTest
  @MethodSource("laterLogs")
  void aLogOfALaterReleaseOpens(Path file, List<String> shown) throws IOException {

    RunLog log = RunLog.read(file);

    assertThat(log.damaged()).isZero();
    assertThat(log.entries()).hasSameSizeAs(Files.readAllLines(file));
    assertThat(RunPage.render(log, List.of())).contains(shown);
  }

  @Test
  void aNewerFormatIsNamedAndNotRead(@TempDir Path folder) throws IOException {
    Path newer = folder.resolve("newer.jsonl");
    Files.writeString(newer, Files.readString(LOG).replace("\"format\":1", "\"format\":2"));

    assertThatThrownBy(() -> RunLog.read(newer))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining(
            "it has format 2, and this version of Groundwork reads up to format 1");
    assertThat(RunLog.glance(newer).format().isNewer()).isTrue();
    assertThat(RunLog.glance(newer).entries()).hasSize(1);
  }
}
