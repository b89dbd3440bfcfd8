package io.groundwork.controller.command.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.command.init.NamedHosts;
import io.groundwork.controller.command.init.StarterArchives;
import io.groundwork.controller.command.init.SudoPassword;
import io.groundwork.controller.component.kafka.adoption.FormerCluster;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the command line of adopt, which happens before any connection. */
class AdoptArgumentsTest {
  @TempDir Path directory;

  private Inventory logins(String... hosts) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "");
    return new AdoptOperation(
            NamedHosts.of("adopt", List.of(hosts), key, directory.resolve("known")),
            SudoPassword.NONE,
            OutputFiles.at(directory.resolve("hosts.yaml").toString()),
            new StarterArchives(directory),
            false)
        .logins(List.of());
  }

  @Test
  void everyHostOfARangeGetsTheUserAndTheFiles() throws IOException {
    Inventory logins = logins("ops@192.0.2.11-12", "ops@k3.example.com");

    assertThat(logins.hosts().values())
        .extracting(Host::address)
        .containsExactlyInAnyOrder("192.0.2.11", "192.0.2.12", "k3.example.com");
    assertThat(logins.hosts().values())
        .extracting(
            host -> host.ssh().user() + " " + host.ssh().key() + " " + host.ssh().knownHosts())
        .containsOnly("ops " + directory + "/key " + directory + "/known");
  }

  @Test
  void aMachineThatIsNamedTwiceIsRefused() {
    assertThatThrownBy(() -> logins("192.0.2.11-12", "192.0.2.12"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("192.0.2.12");
  }

  @Test
  void aMissingKeyOrDirectoryIsRefused() {
    assertThatThrownBy(() -> NamedHosts.of("adopt", List.of("k1"), directory.resolve("none"), null))
        .hasMessageContaining("no such file");
    assertThatThrownBy(() -> OutputFiles.at(directory + "/none/hosts.yaml"))
        .hasMessageContaining("its directory does not exist");
  }

  @Test
  void aSudoPasswordFromTheEnvironmentIsReferredToAndNotWritten() {
    String text =
        new InventoryDraft(new FormerCluster(List.of(), List.of()))
            .text(List.of("user: ops"), SudoPassword.of(false, "hunter2"), "prod");

    assertThat(text)
        .contains("  user: ops\nsudo: {password: \"${env:SUDO_PASSWORD}\"}\n")
        .doesNotContain("hunter2");
    assertThat(SudoPassword.of(false, "")).isEqualTo(SudoPassword.NONE);
  }

  @Test
  void aTypedSudoPasswordIsAskedForByTheNextCommandsToo() {
    OutputFiles files = OutputFiles.at(directory.resolve("hosts.yaml").toString());

    assertThat(files.nextSteps(true, SudoPassword.of(true, null)))
        .filteredOn(line -> line.contains("groundwork "))
        .hasSize(2)
        .allMatch(line -> line.endsWith(" --ask-sudo-password"));
  }
}
