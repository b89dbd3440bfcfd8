package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublicInterfaceTest {
  @Test
  void nothingOfTheLastReleaseIsGone() throws IOException {
    List<String> released = Files.readAllLines(ReleasedSamples.of("1.6.0", "interface.txt"));
    List<String> gone = new ArrayList<>(released);
    gone.removeAll(PublicInterface.lines());

    assertThat(released).contains("setting components.kafka.heap", "flag install --yes");
    assertThat(gone).as("released, so users' files and scripts may rely on it").isEmpty();
  }
}
