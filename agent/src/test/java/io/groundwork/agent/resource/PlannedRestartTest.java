package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.engine.DriftDetector;
import io.groundwork.agent.resource.drift.Drift;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a plan lists exactly the restarts that an install performs. */
class PlannedRestartTest {
  private static final File WANTED =
      new File("/etc/kafka/server.properties", "broker.id=1\n", "root", "root", "0644", false);
  private static final Service SERVICE =
      new Service("kafka.service", List.of(WANTED.path()), "/started", "");
  private static final String EDITED = "broker.id=1\\nnum.io.threads=2\\n";

  private final FakeNode node = new FakeNode();

  @BeforeEach
  void kafkaRuns() {
    node.define("user root 0 0");
    node.define("group root 0");
    node.define("unit kafka.service loaded active running 812 enabled no");
  }

  private void file(String path, String content) {
    node.define("file " + path + " 0644 0 0 " + content);
  }

  private List<Drift> plan(Resource... resources) {
    DriftDetector driftDetector = new DriftDetector(node);
    PlannedFiles planned = new PlannedFiles();
    return List.of(resources).stream().map(r -> driftDetector.observe(r, planned).drift()).toList();
  }

  @Test
  void revertingAnEditThatTheProcessHasNotReadNeedsNoRestart() {
    file(WANTED.path(), EDITED);
    file("/started" + WANTED.path(), "broker.id=1\\n");
    List<Drift> drift = plan(WANTED, SERVICE);
    assertThat(drift.get(0).has("content")).isTrue();
    assertThat(drift.get(1)).isEqualTo(Drift.NONE);
  }

  @Test
  void revertingAnEditThatTheProcessHasReadNeedsARestart() {
    file(WANTED.path(), EDITED);
    file("/started" + WANTED.path(), EDITED);
    assertThat(plan(WANTED, SERVICE).get(1).has("restart")).isTrue();
  }

  @Test
  void aChangeInTheInventoryNeedsARestart() {
    file(WANTED.path(), "broker.id=0\\n");
    file("/started" + WANTED.path(), "broker.id=0\\n");
    assertThat(plan(WANTED, SERVICE).get(1).has("restart")).isTrue();
  }

  @Test
  void aChangedModeNeedsNoRestart() {
    node.define("file " + WANTED.path() + " 0600 0 0 broker.id=1\\n");
    file("/started" + WANTED.path(), "broker.id=1\\n");
    List<Drift> drift = plan(WANTED, SERVICE);
    assertThat(drift.get(0).has("mode")).isTrue();
    assertThat(drift.get(1)).isEqualTo(Drift.NONE);
  }

  @Test
  void unmanagedFilesAreComparedWithTheirContentOnDisk() {
    file(WANTED.path(), EDITED);
    file("/started" + WANTED.path(), "broker.id=1\\n");
    assertThat(plan(SERVICE).get(0).has("restart")).isTrue();
  }
}
