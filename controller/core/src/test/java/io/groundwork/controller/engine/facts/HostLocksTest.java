package io.groundwork.controller.engine.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.session.SessionException.LockHeldException;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostLocksTest {
  private final ActionJournal journal = new ActionJournal();
  private final FakeSession a = new FakeSession("a", journal);
  private final FakeSession b = new FakeSession("b", journal);
  private final HostLocks hostLocks = new HostLocks(List.of("b", "a"), "install by ann");

  @Test
  void ofTwoSimultaneousRunsTheOneWithTheFirstHostRetriesTheOthers() {
    hostLocks.take(a);
    b.lockedBy = "install by bob";
    b.lockRefusals = 1;
    hostLocks.take(b);
    assertThat(journal.lines()).containsExactly("a lock", "b lock");
  }

  @Test
  void theRunWithoutTheFirstHostGivesUp() {
    b.lockedBy = "install by bob";
    b.lockRefusals = 1;
    assertThatThrownBy(() -> hostLocks.take(b)).isInstanceOf(LockHeldException.class);
    assertThat(journal.lines()).isEmpty();
  }

  @Test
  void aLockThatStaysHeldIsReported() {
    hostLocks.take(a);
    b.lockedBy = "install by bob";
    assertThatThrownBy(() -> hostLocks.take(b)).hasMessageContaining("bob");
  }
}
