package io.groundwork.controller.component.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Repository;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ProblemRecorder;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepositoryValidationTest {
  private static final String KEY =
      "-----BEGIN PGP PUBLIC KEY BLOCK-----\nx\n-----END PGP PUBLIC KEY BLOCK-----\n";

  @TempDir Path directory;
  private Path inventory;

  @BeforeEach
  void writeKeys() throws IOException {
    inventory = directory.resolve("hosts.yaml");
    Files.writeString(directory.resolve("own.asc"), KEY);
    Files.write(directory.resolve("binary.gpg"), new byte[] {(byte) 0x99, 1, (byte) 0xff});
  }

  /** Returns the settings of a repository, given as YAML. */
  private static RepositorySetting repository(String yaml) {
    return HostsYaml.host("{address: 10.0.0.1, baseline: {repositories: [{" + yaml + "}]}}")
        .settings("baseline", BaselineSettings.class)
        .repositories()
        .get(0);
  }

  private static PlanContextBuilder twoHosts() {
    return PlanContextBuilder.of(
        "{cluster: lab, hosts: {node1: {address: 10.77.0.11}, node2: {address: 10.77.0.12}}}");
  }

  private List<String> problems(RepositorySetting... settings) {
    return problems(twoHosts(), settings);
  }

  private List<String> problems(PlanContextBuilder cluster, RepositorySetting... settings) {
    ProblemRecorder problems = new ProblemRecorder();
    List<Host> hosts = List.copyOf(cluster.inventory().hosts().values());
    RepositoryValidation.check(
        List.of(settings), hosts, inventory, problems, "components", "baseline");
    return problems.messages();
  }

  @Test
  void aKeyFileIsCopiedToTheNode() {
    RepositorySetting own =
        repository("name: own, url: 'https://mirror.example.net/x', key: own.asc");
    assertThat(problems(own)).isEmpty();
    assertThat(own.resource(inventory))
        .isEqualTo(
            new Repository("own", "https://mirror.example.net/x", KEY, List.of("./"), List.of()));
  }

  @Test
  void aMissingKeyIsAWarning() {
    assertThat(problems(repository("name: own, url: 'file:///srv/repo'")))
        .containsExactly("warning: repository own has no key: its packages are not verified");
  }

  @Test
  void plainHttpWithoutAKeyIsRefusedUnlessEveryHostAcceptsIt() {
    RepositorySetting own = repository("name: own, url: 'http://mirror.example.net/x'");
    assertThat(problems(own))
        .singleElement()
        .asString()
        .startsWith("repository own uses http and has no signing key");
    PlanContextBuilder cluster = twoHosts().set("/hosts/node1/accept", "[unsigned/own]");
    assertThat(problems(cluster, own)).singleElement().asString().contains("uses http");
    assertThat(problems(cluster.set("/hosts/node2/accept", "[unsigned/own]"), own))
        .containsExactly("warning: repository own has no key: its packages are not verified");
    assertThat(problems(repository("name: own, url: 'http://mirror.example.net/x', key: own.asc")))
        .isEmpty();
  }

  @Test
  void unreadableKeysAreReported() {
    assertThat(problems(repository("name: own, url: 'file:///srv/repo', key: missing.asc")))
        .hasSize(1)
        .allMatch(t -> t.startsWith("repository own: key missing.asc cannot be read"));
    assertThat(problems(repository("name: own, url: 'file:///srv/repo', key: binary.gpg")))
        .singleElement()
        .asString()
        .startsWith("repository own: key binary.gpg is not an ASCII-armored public key: line 1");
  }

  @Test
  void invalidNamesUrlsAndSuitesAreRefused() {
    assertThat(problems(repository("name: a b, url: 'file:///srv/repo', key: own.asc")))
        .containsExactly("'a b' is not a valid repository name");
    assertThat(problems(repository("name: own, url: 'mirror.example.net', key: own.asc")))
        .containsExactly("repository own: 'mirror.example.net' is not a valid URL");
    assertThat(problems(repository("name: own, url: \"file:///a\\nb\", key: own.asc"))).hasSize(1);
    RepositorySetting own = repository("name: own, url: 'file:///srv/repo', key: own.asc");
    assertThat(problems(own, own)).containsExactly("duplicate repository name own");
    assertThat(
            problems(
                repository(
                    "name: own, url: 'file:///a', key: own.asc, suites: [bookworm], components:"
                        + " []")))
        .containsExactly("repository own has suites, but no components");
    assertThat(
            problems(
                repository(
                    "name: own, url: 'file:///a', key: own.asc, suites: [./], components: [main]")))
        .containsExactly("repository own is flat, but has components");
  }
}
