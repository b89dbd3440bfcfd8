package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceTest {
  @Test
  void aProcessThatEndsWhileItIsObservedNeedsAStartAndNoRestart(@TempDir Path root)
      throws IOException {
    TempMachine machine = new TempMachine(root);
    machine.put("/etc/systemd/system/kafka.service", "[Service]\nExecStart=/bin/false\n");
    var unit = machine.systemd.unit("kafka.service");
    unit.active = "active";
    unit.pid = 812;

    Drift drift =
        new Service("kafka.service", List.of(), "/r", "GROUNDWORK_UNIT=1").observe(machine.view());

    assertThat(drift.needsStart()).isTrue();
    assertThat(drift.needsRestart()).isFalse();
  }
}
