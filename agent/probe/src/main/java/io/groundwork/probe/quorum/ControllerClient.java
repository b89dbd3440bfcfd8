package io.groundwork.probe.quorum;

import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaFuture;

/**
 * Finds an admin client that reaches the active controller. A client that connects during an
 * election learns that there is none, and does not ask again for minutes. So a question without an
 * answer is also put to new clients, at growing intervals, and the first answer counts.
 */
public final class ControllerClient {
  private static final long FIRST_INTERVAL_MILLIS = 1000;

  private final Supplier<Admin> newClients;
  private Admin admin;

  private record Question(Admin admin, KafkaFuture<QuorumInfo> answer) {}

  public ControllerClient(Admin admin, Supplier<Admin> newClients) {
    this.admin = admin;
    this.newClients = newClients;
  }

  /** Returns the client that answered last. */
  Admin admin() {
    return admin;
  }

  QuorumInfo describeQuorum(QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    BlockingQueue<Question> answered = new LinkedBlockingQueue<>();
    Question question = ask(admin, answered);
    for (long interval = FIRST_INTERVAL_MILLIS; !deadline.isExpired(); interval *= 2) {
      Question first =
          answered.poll(Math.min(interval, deadline.remainingMillis()), TimeUnit.MILLISECONDS);
      if (first != null) {
        question = first;
        break;
      }
      if (!deadline.isExpired()) {
        question = ask(newClients.get(), answered);
      }
    }
    admin = question.admin();
    return AdminFutures.get(question.answer(), "reading the controllers", deadline);
  }

  private static Question ask(Admin admin, BlockingQueue<Question> answered) {
    Question question = new Question(admin, admin.describeMetadataQuorum().quorumInfo());
    KafkaFuture<QuorumInfo> unused =
        question.answer().whenComplete((info, failure) -> answered.add(question));
    return question;
  }
}
