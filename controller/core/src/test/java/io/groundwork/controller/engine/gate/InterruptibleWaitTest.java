package io.groundwork.controller.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Gate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterruptibleWaitTest {
  private final List<Gate.Suspect> services =
      List.of(new Gate.Suspect("node2", "kafka.service", 9092, "/data"));
  private final Deque<Runnable> scheduled = new ArrayDeque<>();
  private String fullDisk = "";

  private InterruptibleWait begin() {
    return new InterruptibleWait(services, service -> fullDisk, scheduled::add);
  }

  @Test
  void aDiskThatFillsUpInterruptsTheWait() {
    InterruptibleWait wait = begin();
    scheduled.remove().run();
    assertThat(Thread.interrupted()).isFalse();
    fullDisk = "/data: 0 MiB free";
    scheduled.remove().run();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(wait.fullDisk()).isEqualTo("/data: 0 MiB free");
    assertThat(scheduled).isEmpty();
  }

  @Test
  void nothingIsInterruptedAfterTheWait() {
    InterruptibleWait wait = begin();
    fullDisk = "/data: 0 MiB free";
    wait.end();
    scheduled.remove().run();
    assertThat(wait.fullDisk()).isEmpty();
    assertThat(Thread.interrupted()).isFalse();
    assertThat(scheduled).isEmpty();
  }
}
