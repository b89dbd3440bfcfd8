package io.groundwork.probe.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class KafkaZnodesTest {
  @Test
  void dataThatIsNotJsonIsAnIoException() {
    byte[] data = "{\"version\":".getBytes(UTF_8);
    KafkaZnodes znodes = new KafkaZnodes();
    assertThatThrownBy(() -> znodes.assignment(data)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> znodes.inSync(data)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> KafkaZnodes.controller(data)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> KafkaZnodes.field(data, "a")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> KafkaZnodes.text(data, "a")).isInstanceOf(IOException.class);
    assertThat(KafkaZnodes.minimum(data)).isZero();
  }
}
