package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.List;

/**
 * Finds workers in the group that the inventory lacks. They get tasks, but neither plug-ins nor
 * secrets.
 */
public final class UnlistedWorkers {
  private UnlistedWorkers() {}

  /** Reports them. Asks nothing before a worker has run, or while no broker does. */
  public static void check(Workers workers, NodeQueries nodeQueries, Findings findings) {
    if (workers.reachable().stream().noneMatch(each -> each.started().exists())) {
      return;
    }
    List<String> others = find(workers.brokers(), workers.all(), nodeQueries);
    if (!others.isEmpty()) {
      findings.add(
          Finding.error(
              null,
              "connect-members",
              "workers of Kafka Connect run that the inventory lacks: " + Format.shortList(others),
              "they get tasks, but no new plug-ins and secrets",
              "Give their hosts the role kafka-connect again, or run 'systemctl disable --now kafka-connect' there."));
    }
  }

  /** Returns their addresses; none if Kafka cannot be asked, which its own checks report. */
  public static List<String> find(Brokers brokers, List<Worker> listed, NodeQueries nodeQueries) {
    return brokers.reachable().stream().anyMatch(each -> each.process().isListening())
            && WorkerGroup.ask(brokers, nodeQueries) instanceof Answer.Members members
        ? new WorkerGroup(members).others(listed)
        : List.of();
  }
}
