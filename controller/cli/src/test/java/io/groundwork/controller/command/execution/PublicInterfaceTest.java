package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PublicInterfaceTest {
  static List<Path> releases() {
    return List.of(
        ReleasedSamples.path("interface.txt"),
        ReleasedSamples.ofSecondRelease("interface.txt"),
        ReleasedSamples.ofThirdRelease("interface.txt"),
        ReleasedSamples.ofFourthRelease("interface.txt"),
        ReleasedSamples.ofFifthRelease("interface.txt"),
        ReleasedSamples.ofSixthRelease("interface.txt"),
        ReleasedSamples.ofSeventhRelease("interface.txt"));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void nothingThatWasReleasedIsGone(Path list) throws IOException {
    List<String> released = Files.readAllLines(list);
    List<String> gone = new ArrayList<>(released);
    gone.removeAll(PublicInterface.lines());

    assertThat(released).contains("setting components.kafka.heap", "flag install --yes");
    assertThat(gone).as("released, so users' files and scripts may rely on it").isEmpty();
  }
}
