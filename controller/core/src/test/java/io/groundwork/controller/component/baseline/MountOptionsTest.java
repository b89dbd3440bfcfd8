package io.groundwork.controller.component.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountOptionsTest {
  @ParameterizedTest
  @CsvSource({"'',", "discard, 'discard,noatime,nofail'", "'nofail, relatime', 'nofail,relatime'"})
  void aDiskGetsItsToolsAndKeepsTheDefaultOptions(String set, String written) {
    PlanContextBuilder cluster =
        PlanContextBuilder.nfsServerAndClient()
            .set(
                "/hosts/server/baseline/disks",
                "[{device: /dev/vdb, mount: /data, fs: ext4, options: [" + set + "]}]");
    assertThat(cluster.resource(DataDisk.class, "baseline", "server"))
        .extracting(DataDisk::type, DataDisk::options)
        .containsExactly("ext4", written);
    assertThat(cluster.resources("baseline", "server"))
        .extracting(Resource::id)
        .contains("packages e2fsprogs");
  }
}
