package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.fixture.AdviceJson;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class AdviceTest {
  private static final Advice ADVICE =
      Advice.of(HostTask.MOUNT_DISK.on("node2", "/data"), AdviceStep.again())
          .or(
              Premise.DISK_DEAD,
              new AdviceStep.EditInventory(List.of("hosts", "node2", "kafka", "log_dirs"), "[/a]"),
              AdviceStep.run("install"));

  @Test
  void theTextHasOneSentenceForEachRemedy() {
    assertThat(ADVICE.text())
        .isEqualTo(
            "Mount the disk of /data on node2, then run the command again. If the disk is dead, set hosts.node2.kafka.log_dirs: [/a], then run groundwork install.");
  }

  @Test
  void findingsFailuresAndGatesHaveTheAdviceInTheirJson() throws IOException {
    for (Event event :
        List.of(
            Finding.error("node2", DiskChecklist.DATA_GONE, "", "", ADVICE),
            new Event.Failed("node2", "", "", ADVICE, 3),
            new Event.GateChecked("node2", "kafka", "", "never", "", 0, null).withAdvice(ADVICE))) {
      String line =
          new EventJson(Clock.systemUTC(), false)
              .line(new EventMasker(text -> text).maskEvent(event));
      assertThat(line)
          .contains(
              """
              "advice":[{"if":"always","steps":[{"host":"node2","task":"mount-disk","subject":"/data"},{"again":[]}]},\
              """);
      assertThat(AdviceJson.read(new ObjectMapper().readTree(line))).isEqualTo(ADVICE);
    }
  }
}
