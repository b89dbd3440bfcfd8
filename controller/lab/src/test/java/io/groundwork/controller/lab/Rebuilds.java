package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Runs {@code rebuild} and the commands around it with one inventory. */
public record Rebuilds(Lab lab, HostsYaml inventory) {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  /** Rebuilds a host whose system survived, or passes these options. */
  public CommandOutput rebuild(String node, String... options) {
    Stream<String> command = Stream.of("rebuild", "-i", file(), "--host", node, "--output", "json");
    return Groundwork.start(Stream.concat(command, Stream.of(options)).toArray(String[]::new))
        .await(TIMEOUT);
  }

  /** Rebuilds a reinstalled host, with the fingerprint that its console shows. */
  public CommandOutput rebuildWithNewKey(String node) {
    return rebuild(node, "--host-key", lab.sshFingerprint(node));
  }

  /** Runs another command with JSON output. */
  public CommandOutput run(String command) {
    return Groundwork.run(command, "-i", file(), "--output", "json");
  }

  /** Checks that the cluster is healthy and has no drift. */
  public void verify() {
    run("verify").expectExit(0);
  }

  private String file() {
    return inventory.write().toString();
  }

  /**
   * Returns the finding that a member's data is missing, which must be the only one of its kind.
   */
  public static String missingDataFinding(CommandOutput run, String node) {
    List<JsonNode> gone =
        run.events("finding").stream()
            .filter(finding -> finding.path("check").asString("").equals("data-gone"))
            .toList();
    assertThat(gone).hasSize(1);
    assertThat(gone.get(0).path("host").asString("")).isEqualTo(node);
    assertThat(gone.get(0).path("level").asString("")).isEqualTo("error");
    return gone.get(0).toString();
  }
}
