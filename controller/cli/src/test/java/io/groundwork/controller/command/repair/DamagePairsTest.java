package io.groundwork.controller.command.repair;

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
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the advice from every pair of damage to a cluster with all surviving messages. */
@TestInstance(Lifecycle.PER_CLASS)
class DamagePairsTest {
  private static final List<String> COMMANDS =
      List.of(
          "status",
          "start",
          "plan",
          "rebuild --host node1 --host-key FINGERPRINT",
          "recover --dry-run");

  /**
   * Most pairs reach the state of another one after their first remedy, and both tests run the same
   * commands.
   */
  private final DamagedCluster.Results results = new DamagedCluster.Results();

  /** The second damage is on node3, whose broker stops last. */
  static Stream<Arguments> pairs() {
    List<Arguments> all = new ArrayList<>();
    for (Mode mode : Mode.values()) {
      for (boolean isStopped : List.of(false, true)) {
        for (Damage first : Damage.values()) {
          for (Damage second : Damage.values()) {
            all.add(Arguments.of(mode, isStopped, "node1", first, second));
            if (first.compareTo(second) > 0) {
              all.add(Arguments.of(mode, isStopped, "node3", first, second));
            }
          }
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest(name = "{0}, stopped: {1}, {2} {3}, node3 {4}")
  @MethodSource("pairs")
  void theAdviceRepairs(Mode mode, boolean isStopped, String host, Damage first, Damage second) {
    damaged(mode, isStopped, host, first, second).repair("start");
  }

  /**
   * Freezes the exit code, the refusals and the advice of the commands that repair, for every pair
   * of damage to node1 and node3. The golden file lists each answer once, below the pairs that get
   * it.
   */
  @ParameterizedTest
  @CsvSource({"KRAFT, running", "ZOOKEEPER, stopped"})
  void eachPairOfDamageGetsItsFrozenAnswers(Mode mode, String before) throws IOException {
    StringBuilder table = new StringBuilder();
    for (String command : COMMANDS) {
      Map<String, List<String>> pairsByAnswer = new TreeMap<>();
      for (Damage first : Damage.values()) {
        for (Damage second : EnumSet.range(Damage.MACHINE_DOWN, first)) {
          DamagedCluster cluster = damaged(mode, before.equals("stopped"), "node1", first, second);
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
        Path.of("src/test/resources/golden", name), table.toString(), DamagePairsTest.class);
  }

  private DamagedCluster damaged(
      Mode mode, boolean isStopped, String host, Damage first, Damage second) {
    DamagedCluster cluster = DamagedCluster.installed(new Shape(mode, 3, 3, Map.of()), results);
    if (isStopped) {
      cluster.expect(0, "stop");
    }
    cluster.damage(host, first);
    cluster.damage("node3", second);
    return cluster;
  }

  private static String answer(DamagedCluster cluster, String command) {
    int exit = cluster.exit(command);
    return cluster.scenario.events(Event.class).stream()
        .flatMap(DamagePairsTest::problem)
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
