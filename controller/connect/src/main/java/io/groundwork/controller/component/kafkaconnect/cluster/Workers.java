package io.groundwork.controller.component.kafkaconnect.cluster;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All workers, sorted by name, and the Kafka that they serve.
 *
 * @param reachable those whose hosts can be reached in this run, at least one
 */
public record Workers(
    List<Worker> all, List<Worker> reachable, Brokers brokers, Credentials credentials) {

  /** Their group in Kafka. Like their topics, it does not follow the name of the cluster. */
  public static final String GROUP = "groundwork-connect";

  private static final Function<PlanContext, Optional<Workers>> READ = Workers::read;

  /** Returns the workers; empty if none can be reached, or if {@link Brokers#of} is empty. */
  public static Optional<Workers> of(PlanContext planContext) {
    return planContext.once(READ);
  }

  private static Optional<Workers> read(PlanContext planContext) {
    if (planContext.hostsWith(Worker.NAME).stream()
        .allMatch(host -> planContext.isAway(host, Worker.NAME))) {
      return Optional.empty();
    }
    return Brokers.of(planContext).map(brokers -> read(planContext, brokers));
  }

  private static Workers read(PlanContext planContext, Brokers brokers) {
    List<Worker> all =
        planContext.inventory().with(Worker.NAME).stream()
            .filter(planContext::takesPart)
            .sorted(Comparator.comparing(Host::name))
            .map(host -> Worker.of(planContext, host))
            .toList();
    return new Workers(
        all,
        all.stream().filter(each -> !planContext.isAway(each.host(), Worker.NAME)).toList(),
        brokers,
        Credentials.of(planContext));
  }

  public Worker on(String host) {
    return all.stream()
        .filter(each -> each.name().equals(host))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(host + " is not a worker"));
  }

  public Worker.Login login() {
    return all.get(0).login();
  }

  /** Returns the reachable workers that listened when the facts were read. */
  public List<Worker> running() {
    return reachable.stream().filter(Worker::isRunning).toList();
  }

  /** Checks whether a mirror's task finds its admin client, whichever worker runs it. */
  public boolean haveMirrorAdmin() {
    return reachable.stream().noneMatch(Worker::lacksMirrorAdmin);
  }

  /** Returns the worker to ask: one that runs, if there is one. */
  public Worker queried() {
    return running().stream().findFirst().orElse(reachable.get(0));
  }

  /** Returns the addresses at which workers and connectors reach Kafka, separated by commas. */
  public String bootstrapServers() {
    return brokers.all().stream()
        .map(broker -> bootstrapServer(broker).toString())
        .collect(Collectors.joining(","));
  }

  /** Returns the address at which they reach one broker. */
  public ServiceAddress bootstrapServer(Broker broker) {
    return new ServiceAddress(
        broker.host().address(),
        login() == Worker.Login.SCRAM
            ? KafkaListeners.settings(broker.host()).scramPort()
            : broker.settings().port());
  }

  /** Returns the connectors as the first worker that answers knows them, or the last failure. */
  public QueryResult<ConnectAnswer.Connectors> connectors(NodeQueries nodeQueries) {
    QueryResult<ConnectAnswer.Connectors> result =
        new QueryResult.NotYet<>("no worker can be reached");
    for (Worker worker : reachable) {
      result = worker.ask(nodeQueries, at -> new ConnectQuery.Connectors(at, Worker.REST_MILLIS));
      if (result.isAnswered()) {
        break;
      }
    }
    return result;
  }

  public List<Gate.Suspect> suspects() {
    return reachable.stream().map(Worker::suspect).toList();
  }
}
