package io.groundwork.controller.command.repair;

import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.docs.GoldenFile;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Freezes the exit code, the refusals and the advice of the commands that repair, for every pair of
 * damage to node1 and node3. The golden file lists each answer once, below the pairs that get it.
 */
class FrozenAdviceTest {
  private static final List<String> COMMANDS =
      List.of(
          "status",
          "start",
          "plan",
          "rebuild --host node1 --host-key FINGERPRINT",
          "recover --dry-run");

  @ParameterizedTest
  @CsvSource({"KRAFT, running", "ZOOKEEPER, stopped"})
  void eachPairOfDamageGetsItsFrozenAnswers(Mode mode, String before) throws IOException {
    DamagedCluster.Results stops = new DamagedCluster.Results();
    StringBuilder table = new StringBuilder();
    for (String command : COMMANDS) {
      Map<String, List<String>> pairsByAnswer = new TreeMap<>();
      for (Damage first : Damage.values()) {
        for (Damage second : EnumSet.range(Damage.MACHINE_DOWN, first)) {
          DamagedCluster cluster = DamagedCluster.installed(new Shape(mode, 3, 3, Map.of()), stops);
          if (before.equals("stopped")) {
            cluster.expect(0, "stop");
          }
          cluster.damage("node1", first);
          cluster.damage("node3", second);
          pairsByAnswer
              .computeIfAbsent(answer(cluster, command), key -> new ArrayList<>())
              .add(first + " + " + second);
        }
      }
      pairsByAnswer.forEach((answer, pairs) ->
          table.append("%s: %s\n%s\n\n".formatted(command, String.join(", ", pairs), answer)));
    }
    String name = "advice-%s-%s.txt".formatted(mode.name().toLowerCase(Locale.ROOT), before);
    GoldenFile.expect(
        Path.of("src/test/resources/golden", name), table.toString(), FrozenAdviceTest.class);
  }

  private static String answer(DamagedCluster cluster, String command) {
    int exit =
        cluster
            .simulate(List.of(command.replace("FINGERPRINT", FakeHostKeys.NEW).split(" ")))
            .exit();
    return cluster.scenario.events(Event.class).stream()
        .flatMap(FrozenAdviceTest::problem)
        .distinct()
        .sorted()
        .map(line -> "\n  " + line)
        .collect(Collectors.joining("", "  exit " + exit, ""));
  }

  private static Stream<String> problem(Event event) {
    if (event instanceof Event.Failed failed) {
      return Stream.of("%s · %s · %s".formatted(failed.host(), failed.what(), failed.nextStep()));
    } else if (event instanceof Event.Finding found && found.advice() != null) {
      return Stream.of(
          "%s · %s %s · %s · %s"
              .formatted(found.host(), found.level(), found.id(), found.seen(), found.action()));
    }
    return Stream.empty();
  }
}
