package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.resource.files.SavedState;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelModuleTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({"true, not loaded", "false, loaded"})
  void aLoadedModuleIsRecordedAsTheRunFoundIt(boolean wasAbsent, String recorded)
      throws IOException {
    TempMachine machine = new TempMachine(root);
    machine.put("/sys/module/overlay/initstate", "live\n");
    LiveNode node = machine.node();
    KernelModule module = new KernelModule("overlay", wasAbsent);

    module.apply(node, module.observe(node));

    assertThat(SavedState.read(node, module.record())).isEqualTo(recorded);
  }
}
