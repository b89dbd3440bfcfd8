package io.groundwork.controller.lab.reboots;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script with which anybody can try Groundwork on real machines. */
@Tag(Suite.REBOOTS)
@OnLab(LabState.BARE)
class TrialIT {
  private final Lab lab;
  @TempDir Path results;

  TrialIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void onlyBlankMachinesGoThroughAllStepsAndOnlyWithConsent() {
    assertThat(trial("no").expectExit(5).err())
        .contains("reboots these machines", "nothing was changed");

    lab.asRoot("node2", "mkdir /var/lib/kafka; echo mine >/var/lib/kafka/file");
    String cluster = lab.kafka4Inventory().get("/cluster");
    assertThat(trial(cluster).expectExit(3).err()).contains("node2", "/var/lib/kafka");
    lab.asRoot("node2", "rm /var/lib/kafka/file; rmdir /var/lib/kafka");

    assertThat(trial(cluster).expectExit(0).out())
        .contains("| Debian", "| reboot | passed", "| reset | passed")
        .containsPattern("passed: [1-9]\\d+ written, and all read back");
    assertThat(lab.asRoot("node1", "ls /var/lib /opt")).doesNotContain("kafka");
  }

  private CommandOutput trial(String answer) {
    String script = Lab.sources().resolve("bench/trial").toString();
    String inventory = lab.kafka4Inventory().write().toString();
    return RunningCommand.start(
            Map.of("TMPDIR", results.toString()),
            List.of("sh", "-c", "echo \"$0\" | \"$@\"", answer, script, inventory))
        .await(Duration.ofMinutes(20));
  }
}
