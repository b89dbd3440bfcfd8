package io.groundwork.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.TrainingServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProbeClassDataTrainingTest {
  /** A build goes on if this fails, so only its speed would show it. */
  @Test
  void kafkasClientCompletesAHandshakeAndTheKeysAreDeleted() {
    List<Path> usedKeys = new ArrayList<>();

    TrainingServer.train(server -> {
      ProbeClassDataTraining.KafkaClasses.connect(server);
      usedKeys.add(server.key());
    });

    assertThat(usedKeys).hasSize(1);
    assertThat(usedKeys.get(0).getParent()).doesNotExist();
  }
}
