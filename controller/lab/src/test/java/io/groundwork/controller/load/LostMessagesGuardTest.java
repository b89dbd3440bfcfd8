package io.groundwork.controller.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class LostMessagesGuardTest {
  private static final AtomicInteger TRIES = new AtomicInteger();

  /** Tests that fail only at their first try. Maven does not run nested classes by itself. */
  @ExtendWith(LostMessagesGuard.class)
  static class Unsteady {
    @Test
    void losesAMessage() {
      LostMessagesError.throwIfAny(TRIES.incrementAndGet() == 1 ? 1 : 0, "first try");
    }

    @Test
    void timesOut() {
      assertThat(TRIES.incrementAndGet()).isGreaterThan(1);
    }
  }

  @BeforeEach
  void forgetTries() {
    TRIES.set(0);
  }

  @Test
  void aTestThatLostAMessageFailsAgainWithoutRunning() {
    assertThat(failures("losesAMessage")).isOne();
    assertThat(failures("losesAMessage")).isOne();
    assertThat(TRIES).hasValue(1);
  }

  @Test
  void anotherFailureGetsItsSecondTry() {
    assertThat(failures("timesOut")).isOne();
    assertThat(failures("timesOut")).isZero();
    assertThat(TRIES).hasValue(2);
  }

  private static long failures(String test) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(Unsteady.class, test))
                .build(),
            listener);
    return listener.getSummary().getTotalFailureCount();
  }
}
