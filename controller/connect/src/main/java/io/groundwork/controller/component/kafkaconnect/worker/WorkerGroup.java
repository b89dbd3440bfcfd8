package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The workers that Kafka lists in their group. Only these run tasks: the state that a worker has
 * stored stays as it is when that worker is lost.
 */
record WorkerGroup(Answer.Members members) {
  /** Begins a worker's client id, before the address of its REST port. */
  private static final String CLIENT = "connect-";

  /**
   * Reads the group.
   *
   * @throws UnreadableException if Kafka does not answer, or while the workers share out the tasks
   */
  static WorkerGroup read(Workers workers, NodeQueries nodeQueries) throws UnreadableException {
    Answer.Members members = ask(workers.brokers(), nodeQueries).orThrow(UnreadableException::new);
    if (members.isRebalancing()) {
      throw new UnreadableException("the workers are sharing out the tasks");
    }
    return new WorkerGroup(members);
  }

  static QueryResult<Answer.Members> ask(Brokers brokers, NodeQueries nodeQueries) {
    return nodeQueries.ask(
        brokers.queryHost(),
        new KafkaQuery.Members(brokers.servers(), Workers.GROUP, Worker.REST_MILLIS));
  }

  boolean has(Worker worker) {
    return worker.endpoints().stream().anyMatch(at -> has(at.address()));
  }

  /** Checks for the worker with this address and port. */
  boolean has(String address) {
    return members.clientsById().containsValue(CLIENT + address);
  }

  /** Returns the addresses of the members that are none of these workers. */
  List<String> others(List<Worker> workers) {
    Set<String> others = new TreeSet<>();
    members
        .clientsById()
        .values()
        .forEach(client -> others.add(client.replaceFirst("^" + CLIENT, "")));
    // The port is ignored, because that of an unreachable worker may be a former one.
    workers.stream()
        .flatMap(worker -> worker.endpoints().stream())
        .forEach(
            at -> others.removeIf(each -> each.startsWith(IpAddresses.bracketed(at.host()) + ":")));
    return List.copyOf(others);
  }
}
