package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the components own in Kafka. Whatever deletes, shortens, copies or closes something there
 * asks this list first.
 */
public record KafkaOwnership(
    List<Topic> topics, List<Group> groups, List<Account> accounts, List<Connection> connections) {
  /**
   * The service that needs something.
   *
   * @param name for messages: {@code the mirror prod}
   * @param release how to give it up, in sentences
   */
  public record Owner(String name, String release) {}

  /** How a topic holds its content. */
  public enum Storage {
    /** State, of which the last message of each key counts. */
    COMPACTED,
    /** State, of which every message counts. */
    HISTORY,
    /** Messages of another cluster. Their retention is the inventory's choice. */
    COPY
  }

  /**
   * A topic.
   *
   * @param content for messages: {@code its state}
   */
  public record Topic(String name, Storage storage, String content, Owner owner) {
    /** Says why it is needed. */
    public String use() {
      return owner.name() + " keeps " + content + " in it";
    }
  }

  /**
   * A group.
   *
   * @param topics in which it may have consumer offsets
   */
  public record Group(String name, NamePatterns topics, Owner owner) {}

  /** A principal, with its password and all its ACLs. */
  public record Account(String principal, Owner owner) {}

  /**
   * The addresses at which a service looks for the brokers.
   *
   * @param service null if no run gives it other addresses
   * @param isSecret whether messages must not show the addresses
   * @param isWorker whether it is that of a worker, not of a connector's own client
   */
  public record Connection(
      List<ServiceAddress> servers,
      Owner owner,
      @Nullable Service service,
      boolean isSecret,
      boolean isWorker) {
    public Connection(List<ServiceAddress> servers, Owner owner, @Nullable Service service) {
      this(servers, owner, service, false, false);
    }

    public Connection ofWorker() {
      return new Connection(servers, owner, service, isSecret, true);
    }

    public Connection secret() {
      return new Connection(servers, owner, service, true, isWorker);
    }

    /** Says who connects to where. */
    public String describe() {
      return owner.name()
          + " connects to "
          + (isSecret
              ? "an address in its secrets"
              : Format.shortList(servers.stream().map(String::valueOf).toList()));
    }
  }

  /** A component on a host. A run that includes both gives it the brokers' new addresses. */
  public record Service(String component, String host) {}

  /** Returns what the inventory and the hosts show. */
  public static KafkaOwnership known(PlanContext planContext) {
    return join(
        KafkaClientComponent.all(planContext.inventory()).stream()
            .map(each -> each.owned(planContext))
            .toList());
  }

  /**
   * Returns the same with what only the cluster shows.
   *
   * @throws IOException if the cluster does not answer
   */
  public static KafkaOwnership read(
      PlanContext planContext, Brokers brokers, NodeQueries nodeQueries) throws IOException {
    return read(planContext, brokers, List.of(), nodeQueries);
  }

  /** Also finds a mirror whose star has selected this topic since its last edit. That is slow. */
  public static KafkaOwnership of(
      String topic, PlanContext planContext, Brokers brokers, NodeQueries nodeQueries)
      throws IOException {
    return read(planContext, brokers, List.of(topic), nodeQueries);
  }

  private static KafkaOwnership read(
      PlanContext planContext, Brokers brokers, List<String> topics, NodeQueries nodeQueries)
      throws IOException {
    List<KafkaOwnership> all = new ArrayList<>();
    for (KafkaClientComponent each : KafkaClientComponent.all(planContext.inventory())) {
      all.add(each.readOwned(planContext, brokers, topics, nodeQueries));
    }
    return join(all);
  }

  public static KafkaOwnership join(List<KafkaOwnership> all) {
    return new KafkaOwnership(
        all.stream().flatMap(each -> each.topics.stream()).distinct().toList(),
        all.stream().flatMap(each -> each.groups.stream()).distinct().toList(),
        all.stream().flatMap(each -> each.accounts.stream()).distinct().toList(),
        all.stream().flatMap(each -> each.connections.stream()).distinct().toList());
  }

  public Optional<Topic> topic(String name) {
    return topics.stream().filter(each -> each.name().equals(name)).findFirst();
  }
}
