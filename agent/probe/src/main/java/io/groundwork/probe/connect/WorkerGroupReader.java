package io.groundwork.probe.connect;

import io.groundwork.agent.query.Answer;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Asks Kafka which workers are in their group. */
public final class WorkerGroupReader {
  private WorkerGroupReader() {}

  public static Answer.Members read(Admin admin, String group, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    String what = "describing the group " + group;
    KafkaFuture<ClassicGroupDescription> asked =
        admin.describeClassicGroups(List.of(group)).describedGroups().get(group);
    AdminFutures.await(
        Objects.requireNonNull(asked), what, GroupIdNotFoundException.class, deadline);
    if (asked.isCompletedExceptionally()) {
      return new Answer.Members(false, Map.of());
    }
    ClassicGroupDescription description = AdminFutures.get(asked, what, deadline);
    Map<String, String> clients = new TreeMap<>();
    description.members().forEach(each -> clients.put(each.consumerId(), each.clientId()));
    return new Answer.Members(
        description.state() == ClassicGroupState.PREPARING_REBALANCE
            || description.state() == ClassicGroupState.COMPLETING_REBALANCE,
        clients);
  }
}
