package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataReplacedTest {
  private static final Part LOG = new Part("/data/votes", "log", Content.METADATA);
  private static final MetadataReplaced METADATA =
      new MetadataReplaced(
          "root",
          new FilesSetAside("voter.service", List.of(LOG), "today"),
          List.of(LOG),
          Map.of("/data/votes/log/epoch", "1007"));

  @TempDir Path root;

  private TempMachine applied(String... existing) throws IOException {
    TempMachine machine = new TempMachine(root);
    machine.put(RecoveryFiles.STAGED + "/0/segment", "newest");
    for (String path : existing) {
      machine.put(path, "former");
    }
    METADATA.apply(machine.node(), METADATA.observe(machine.node()));
    assertThat(METADATA.observe(machine.node())).isEqualTo(Drift.NONE);
    return machine;
  }

  @Test
  void theFormerLogIsKeptBesideTheDirectoryAndWhatAKilledRunLeftIsNot() throws IOException {
    TempMachine machine =
        applied("/data/votes/log/segment", "/data/votes/.groundwork-arriving/half");

    assertThat(machine.at("/data/votes/log/segment")).hasContent("newest");
    assertThat(machine.at("/data/votes/log/half")).doesNotExist();
    assertThat(machine.at("/data/votes.damaged/today/log/segment")).hasContent("former");
  }

  @Test
  void aDirectoryThatIsGoneIsCreatedAndItsUnitStaysHeld() throws IOException {
    TempMachine machine = applied();

    assertThat(machine.at("/data/votes/log/epoch")).hasContent("1007");
    assertThat(machine.at(new DataHold("voter.service").paths().get(0))).exists();
  }
}
