package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.TestFiles;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.PackageOffer;
import io.groundwork.agent.query.SourceQuery.PackageTrial;
import io.groundwork.agent.query.SourceQuery.PlannedRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries an installation on a node whose apt knows a package only from a planned repository. */
class TrialInstallationTest {
  @TempDir Path root;

  private final List<String> withOwnDirectory = new ArrayList<>();
  private String simulation = "";

  /** Like apt, knows the package only once the same directory has got the lists. */
  private CommandResult apt(Duration limit, List<String> argv) {
    String line = String.join(" ", argv);
    assertThat(line).containsPattern("apt-(get|cache) -c \\S+/groundwork-packages\\w+/apt.conf ");
    boolean hasLists = withOwnDirectory.stream().anyMatch(each -> each.endsWith(" update"));
    withOwnDirectory.add(line);
    if (argv.contains("--simulate")) {
      return new CommandResult(0, simulation);
    }
    return new CommandResult(
        0, hasLists && argv.contains("madison") ? "conntrack | 1.4 | file:/srv Packages" : "");
  }

  @Test
  void everyCallOfAptUsesTheTemporaryDirectoryWhichIsGoneAfterwards() throws IOException {
    for (String file : List.of("var/lib/dpkg/status", "usr/bin/apt-get")) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.createFile(root.resolve(file));
    }
    Path temporary = Files.createDirectories(root.resolve("var/tmp"));
    var planned = new PlannedRepository("own", "file:///srv", "", List.of(), List.of());

    Answer answer =
        new TrialInstallation(root, this::apt)
            .answer(new PackageTrial(Map.of("conntrack", ""), List.of(planned), 1000));

    assertThat(answer).isEqualTo(PackageOffer.of(Map.of("conntrack", "1.4")));
    assertThat(withOwnDirectory).anyMatch(line -> line.contains(" --simulate "));
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void theOfferHasThePackagesThatAptWouldRemove() throws IOException {
    TestFiles.put(root, "/usr/bin/apt-get", "");
    TestFiles.put(root, "/var/lib/dpkg/status", "");
    Files.createDirectories(root.resolve("var/tmp"));
    simulation =
        """
        The following packages will be REMOVED:
          containerd.io docker-ce
        The following NEW packages will be installed:
          conntrack
        """;
    var trial = new PackageTrial(Map.of("conntrack", ""), List.of(), 1000);

    assertThat(new TrialInstallation(root, this::apt).answer(trial))
        .isEqualTo(
            PackageOffer.replacing(
                Map.of("conntrack", "1.4"), List.of("containerd.io", "docker-ce")));
  }

  @Test
  void aHoldAtAnotherVersionIsNamedUnlessANodeIsUpgraded() throws IOException {
    TestFiles.put(root, "/usr/bin/apt-get", "");
    TestFiles.put(
        root,
        "/var/lib/dpkg/status",
        "Package: conntrack\nStatus: hold ok installed\nArchitecture: all\nVersion: 1.3\n\n");
    Files.createDirectories(root.resolve("var/tmp"));
    var trial = new PackageTrial(Map.of("conntrack", "1.4"), List.of(), 1000);
    assertThat(new TrialInstallation(root, this::apt).answer(trial))
        .asString()
        .contains("apt-mark unhold conntrack");

    TestFiles.put(root, KubernetesMember.KUBELET, "");
    assertThat(new TrialInstallation(root, this::apt).answer(trial))
        .isEqualTo(PackageOffer.of(Map.of("conntrack", "1.4")));
  }
}
