package io.groundwork.controller.component.shared.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.fixture.FactsBuilder;
import org.junit.jupiter.api.Test;

class PathFileSystemTest {
  @Test
  void aDirectoryBelowALinkIsOnTheDiskOfItsTarget() {
    Facts facts =
        new FactsBuilder("a", "10.0.0.1")
            .mount("/dev/vdb", "/mnt/disk", "xfs", 0)
            .link("/data", "/mnt/disk/data")
            .build();

    assertThat(PathFileSystem.findMount(facts, "/data/1").orElseThrow().source())
        .isEqualTo("/dev/vdb");
    assertThat(PathFileSystem.findMount(facts, "/database").orElseThrow().path()).isEqualTo("/");
  }
}
