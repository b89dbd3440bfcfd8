package io.groundwork.controller.command.repair;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.fixture.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the advice from every pair of damage to a cluster with all surviving messages. */
@TestInstance(Lifecycle.PER_CLASS)
class DamagePairsTest {
  /** Most pairs reach the state of another one after their first remedy. */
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
    DamagedCluster cluster = DamagedCluster.installed(new Shape(mode, 3, 3, Map.of()), results);
    if (isStopped) {
      cluster.expect(0, "stop");
    }
    cluster.damage(host, first);
    cluster.damage("node3", second);

    cluster.repair("start");
  }
}
