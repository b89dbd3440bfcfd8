package io.groundwork.controller.lab.slow;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses a cluster with the default security on hosts that have a tenth of the processor time that
 * they can use.
 */
@Tag(Suite.SLOW)
@OnLab(own = true)
class SlowHostsIT {
  private static final Duration LIMIT = Duration.ofMinutes(45);

  private final Lab lab;
  @TempDir private Path folder;

  SlowHostsIT(Lab lab) {
    this.lab = lab;
  }

  private HostsYaml install() throws InterruptedException {
    lab.up("--slow");
    HostsYaml inventory = lab.defaultInventory();
    run(inventory, "install");
    return inventory;
  }

  @Test
  void statusTheConsoleAndARollingChangeSucceedAtTheFirstTry() throws Exception {
    HostsYaml inventory = install();

    for (int reading = 0; reading < 10; reading++) {
      assertThat(run(inventory, "status"))
          .contains("Healthy", "may stop now · node1, node2, node3");
    }
    Path page = folder.resolve("cluster.html");
    run(inventory, "console", "--out", page.toString());
    assertThat(page).content().contains("Healthy", "data-name=\"" + LabState.TOPIC + "\"");

    Path agent = ConnectWorkers.artifact("io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1");
    inventory.set("/components/metrics/jmx_agent/file", agent.toString());
    assertThat(run(inventory, "install")).contains("Done and verified");
  }

  @Test
  void aRebuildSucceedsAtTheFirstTry() throws Exception {
    HostsYaml inventory = install();

    lab.script("reimage", "node2").expectExit(0);
    run(inventory, "rebuild", "--host", "node2", "--host-key", lab.sshFingerprint("node2"));
    run(inventory, "verify");
  }

  private static String run(HostsYaml inventory, String... command) throws InterruptedException {
    Stream<String> file = Stream.of("-i", inventory.write().toString());
    return Groundwork.start(Stream.concat(Stream.of(command), file).toArray(String[]::new))
        .await(LIMIT)
        .expectExit(0)
        .text();
  }
}
