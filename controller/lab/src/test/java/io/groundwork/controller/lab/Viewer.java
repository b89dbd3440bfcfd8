package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.controller.fixture.HostsYaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A viewer's key, and the commands that it runs with nothing but that key and an inventory. */
public record Viewer(String name, Path key) {
  public static Viewer create(Path folder, String name) {
    Path key = folder.resolve(name);
    LoopDisks.here("ssh-keygen -q -t ed25519 -N '' -f $0", key);
    return new Viewer(name, key);
  }

  public HostsYaml addTo(HostsYaml inventory) {
    return inventory.set("/components/viewers/keys/" + name, key + ".pub");
  }

  public RunningCommand start(Path inventory, String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addAll(List.of("-i", inventory.toString(), "--viewer", key.toString()));
    return Groundwork.start(Map.of(), words.toArray(String[]::new));
  }

  public CommandOutput run(Path inventory, String... arguments) {
    return start(inventory, arguments).await(Duration.ofMinutes(5));
  }

  /** Requires that its status has an operator's verdicts and this exit code, and returns it. */
  public CommandOutput expectOperatorsStatus(Path inventory, int exit) {
    CommandOutput operators =
        Groundwork.run("status", "-i", inventory.toString(), "--output", "json").expectExit(exit);
    CommandOutput own = run(inventory, "status", "--output", "json").expectExit(exit);
    System.out.printf("status: operator %d ms, viewer %d ms%n", operators.millis(), own.millis());
    assertThat(verdicts(own))
        .as("%s%n%s", own, operators)
        .isNotEmpty()
        .isEqualTo(verdicts(operators));
    assertThat(own.out()).doesNotContain(ViewerGuard.REFUSED);
    return own;
  }

  private static List<String> verdicts(CommandOutput status) {
    return status.events("status").stream()
        .flatMap(event -> event.path("lines").valueStream())
        .map(line ->
            Stream.of("component", "host", "subject", "level")
                .map(field -> line.path(field).asString(""))
                .collect(Collectors.joining(" ")))
        .sorted()
        .toList();
  }
}
