package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.runtime.RuntimeImage.JdkTools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkToolsTest {
  @Test
  void aToolThatHangsWithItsOutputOpenIsEnded(@TempDir Path directory) {
    assertThatThrownBy(
            () -> JdkTools.run(directory, List.of("sleep", "600"), Duration.ofMillis(50)))
        .hasMessageContaining("sleep has not ended within");
  }
}
