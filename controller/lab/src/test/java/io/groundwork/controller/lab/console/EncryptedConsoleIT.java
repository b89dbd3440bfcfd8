package io.groundwork.controller.lab.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.report.page.BrowserTab;
import io.groundwork.controller.report.page.HeadlessBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Watches a cluster with the default security in Chromium. */
@Tag(Suite.CONSOLE)
@OnLab(LabState.KAFKA_4_DEFAULT)
@ExtendWith(HeadlessBrowser.class)
class EncryptedConsoleIT {
  private static final Duration SETTLED = Duration.ofSeconds(90);
  private static final Pattern ADDRESS = Pattern.compile("http://\\S+");

  @Test
  void withABrokerDownThePageNamesItsPartitionsAndLetsNoOtherMachineStop(
      Lab lab, @TempDir Path work) throws Exception {
    lab.markDirty();
    RunningCommand console =
        Groundwork.start("console", "-i", lab.defaultInventory().write().toString());
    try (BrowserTab tab = new BrowserTab(work)) {
      console.awaitOutput(ADDRESS);
      tab.open(ADDRESS.matcher(console.outputSoFar()).results().findFirst().orElseThrow().group());
      tab.awaitText(SETTLED, "header", "Healthy", "3 of 3 machines", "partitions");

      lab.asRoot("node2", "systemctl kill --signal KILL kafka; systemctl stop kafka");
      tab.awaitText(SETTLED, "#problems", "kafka · node2 away", "kept-0, kept-1, kept-2");
      tab.awaitText(SETTLED, "[data-host=node3]", "running", "must not stop");
      tab.awaitText(SETTLED, "#console", "only this service, and not the machine");
      tab.evaluate("location.hash = 'topic=kept'");
      tab.awaitText(SETTLED, "#table-topic", "✕ offline", "★ leader", "lacks a replica");

      console.interrupt();
      console.await(SETTLED).expectExit(130);
      tab.awaitText(SETTLED, "#lost", "The console does not answer");
      assertThat(tab.text("#console")).doesNotContain("may stop now", "refreshes itself");
    } finally {
      console.kill();
    }
  }
}
