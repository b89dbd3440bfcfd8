package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.ServerLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogTest {
  @Test
  void theUnitNamesALogOutsideTheUsualDirectory(@TempDir Path root) throws IOException {
    TempMachine machine = new TempMachine(root);
    assertThat(ServerLog.of("kafka.service", machine.view()))
        .isEqualTo("/var/log/kafka/server.log");
    machine.put(
        "/etc/systemd/system/kafka.service",
        "[Service]\nEnvironment=SERVER_LOG=/data/server.log\n");
    assertThat(ServerLog.of("kafka.service", machine.view())).isEqualTo("/data/server.log");
  }
}
