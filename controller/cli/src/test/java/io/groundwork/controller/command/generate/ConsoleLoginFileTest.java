package io.groundwork.controller.command.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ConsoleLoginFileTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  @TempDir Path directory;

  private RunScenario run(String stored) {
    GeneratedFiles files = new GeneratedFiles();
    new CommandLine(files).parseArgs("-o", directory.toString());
    RunScenario scenario = new RunScenario(cluster);
    scenario.nodes.get("node1").answers = query -> new Answer.Text(stored);
    scenario.run(new ConsoleLoginFile(files));
    return scenario;
  }

  @Test
  void theLoginIsInAPrivateFileAndInNoReport() throws IOException {
    RunScenario scenario = run(ObjectRow.BEGIN + "\tZ2VoZWlt\n");

    Path file = directory.resolve("console.txt");
    assertThat(scenario.exit()).isZero();
    assertThat(file).content().endsWith("user=admin\npassword=geheim\n");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(scenario.events.toString()).doesNotContain("geheim", "Z2VoZWlt");
  }

  @Test
  void beforeTheFirstInstallThereIsNoLogin() {
    assertThat(run("").events.toString())
        .contains("the cluster has none yet", "groundwork install");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aGivenPasswordIsNotWritten() {
    cluster.set("/components/kafka-console/password", "geheim");
    assertThatThrownBy(() -> run(""))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("no console with a generated password");
  }
}
