package io.groundwork.controller.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.SwapOff;
import io.groundwork.controller.engine.plan.ResetPlan.HostRevert;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostRevertTest {
  private static final String STARTED = "/var/lib/groundwork/started/kafka.service";
  private static final List<Resource> INSTALLED =
      List.of(
          new HostsFile(Map.of("10.0.0.1", List.of("node1"))),
          new SwapOff("brokers must not swap"),
          new Directory("/var/lib/kafka", "kafka", "kafka", "0750", true),
          new Directory("/var/log/kafka", "kafka", "kafka", "0750", false),
          new Directory("/var/cache/kafka", "kafka", "kafka", "0750", false),
          new Directory(STARTED, "root", "root", "0700", false));

  @Test
  void startRecordsAreKeptWithTheData() {
    assertThat(new HostRevert(INSTALLED, List.of(), false).revert(INSTALLED))
        .contains(
            new Directory.Reverted(STARTED, false),
            new Directory.Reverted("/var/lib/kafka", false),
            new Directory.Reverted("/var/log/kafka", false),
            new Directory.Reverted("/var/cache/kafka", true));
  }

  @Test
  void startRecordsAreRemovedWithTheData() {
    assertThat(new HostRevert(INSTALLED, List.of(), true).revert(INSTALLED))
        .contains(
            new Directory.Reverted(STARTED, true),
            new Directory.Reverted("/var/lib/kafka", true),
            new Directory.Reverted("/var/log/kafka", true));
  }

  @Test
  void theRecordDirectoriesAreRemovedLastAndOnlyWhenEmpty() {
    assertThat(new HostRevert(INSTALLED, List.of(), true).revert(INSTALLED))
        .endsWith(
            new Directory.Reverted("/var/lib/groundwork/before", false),
            new Directory.Reverted("/var/lib/groundwork/started", false));
  }
}
