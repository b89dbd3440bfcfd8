package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks when shared admin clients are closed. */
class KafkaAdminsTest {
  private static final String NO_BROKER = "127.0.0.1:1";

  /** Closes clients in the calling thread. */
  private final KafkaAdmins admins = new KafkaAdmins(Runnable::run);

  @AfterEach
  void close() {
    admins.close();
  }

  private static void listTopics(Admin admin) throws Exception {
    admin.listTopics(new ListTopicsOptions().timeoutMs(1)).names().get();
  }

  @Test
  void theNextQueryUsesTheSameClient() {
    Admin admin = admins.ofBrokers(NO_BROKER);
    admins.release();

    assertThat(admins.ofBrokers(NO_BROKER)).isSameAs(admin);
    assertThatThrownBy(() -> listTopics(admin)).hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void aClientThatAnotherQueryGaveUpStaysOpenUntilItsLastQueryEnds() {
    Admin admin = admins.ofBrokers(NO_BROKER);
    CompletableFuture.runAsync(
            () -> {
              admins.forgetAll();
              admins.release();
            },
            query -> new Thread(query).start())
        .join();
    assertThatThrownBy(() -> listTopics(admin)).hasCauseInstanceOf(TimeoutException.class);

    admins.release();

    assertThatThrownBy(() -> listTopics(admin)).hasCauseInstanceOf(IllegalStateException.class);
    assertThat(admins.ofBrokers(NO_BROKER)).isNotSameAs(admin);
  }
}
