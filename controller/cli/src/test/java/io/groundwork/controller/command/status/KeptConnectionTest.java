package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.session.Connector;
import io.groundwork.controller.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class KeptConnectionTest {
  @Test
  void aLoginTakesOneOfTheForks() throws InterruptedException {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Session> login = new CompletableFuture<>();
    Connector slow =
        host -> {
          begun.complete(null);
          return login.join();
        };
    try (HostExecutor oneFork = new HostExecutor(1)) {
      KeptConnection connection =
          new KeptConnection(
              PlanContextBuilder.kafka4().host("node1"),
              slow,
              oneFork,
              Duration.ofSeconds(2),
              Duration.ofSeconds(4),
              () -> {});
      connection.start();
      begun.join();

      CompletableFuture<Boolean> hasWaited = new CompletableFuture<>();
      Thread other = new Thread(() -> hasWaited.complete(oneFork.runWithHostLimit(login::isDone)));
      other.start();
      while (other.isAlive() && other.getState() != Thread.State.WAITING) {
        other.join(1);
      }
      connection.close();
      login.complete(new FakeSession("node1", new ActionJournal()));

      assertThat(hasWaited.join()).isTrue();
    }
  }
}
