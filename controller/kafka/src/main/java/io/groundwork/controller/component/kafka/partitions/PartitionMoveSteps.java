package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.RegistrationQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistered;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.BrokersDeregistered;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.MetadataReader;
import io.groundwork.controller.component.kafka.cluster.OneController;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves partitions between brokers. Every step can be repeated, because Kafka accepts an identical
 * request again.
 */
public final class PartitionMoveSteps {
  private static final int ADMIN_MILLIS = 60_000;
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private final Brokers brokers;
  private final @Nullable Broker gone;
  private final @Nullable Controllers controllers;

  private PartitionMoveSteps(PlanContext planContext, Brokers brokers, @Nullable Broker gone) {
    this.controllers =
        brokers.stage().hasControllers() ? Controllers.of(planContext).orElse(null) : null;
    this.brokers = brokers;
    this.gone = gone;
  }

  /**
   * Returns the gates for the brokers of a plan context; empty if there are none, or if facts or
   * ids are missing.
   */
  public static Optional<PartitionMoveSteps> of(PlanContext planContext) {
    return Brokers.of(planContext)
        .map(brokers -> new PartitionMoveSteps(planContext, brokers, null));
  }

  /**
   * Returns the gates for the remaining brokers after a broker's machine is gone for good. Only the
   * replicas of that broker may be out of sync. Empty if an id is missing, or facts of the others.
   *
   * @param rest the plan context without the missing broker
   */
  public static Optional<PartitionMoveSteps> without(PlanContext rest, Host gone) {
    KafkaSettings settings = Broker.settings(gone);
    Integer id = settings.id();
    return id == null
        ? Optional.empty()
        : Brokers.of(rest)
            .map(left ->
                new PartitionMoveSteps(
                    rest, left, Broker.of(gone, id, Facts.NONE, KafkaListeners.PLAIN)));
  }

  public static final String UNIT = Broker.UNIT;

  /** Returns the host names of the brokers, by id. */
  public Map<Integer, String> hosts() {
    Map<Integer, String> hosts = new TreeMap<>();
    brokers.all().forEach(broker -> hosts.put(broker.id(), broker.name()));
    return hosts;
  }

  /** Returns the names of all hosts that have partitions, by id, including the missing one. */
  public Map<Integer, String> names() {
    Map<Integer, String> names = hosts();
    if (gone != null) {
      names.put(gone.id(), gone.name());
    }
    return names;
  }

  /** Returns the name of the missing host; empty if there is none. */
  public String missing() {
    return gone == null ? "" : gone.name();
  }

  /**
   * Checks whether a move can complete, which is not so if its target includes an absent broker.
   */
  public boolean canEnd(PartitionMove move) {
    return Collections.disjoint(move.to(), absentIds());
  }

  /** Returns the ids of the missing broker, and of those that the run goes on without. */
  private List<Integer> absentIds() {
    return Stream.concat(
            brokers.unreachable().ids().stream(), Stream.ofNullable(gone).map(Broker::id))
        .toList();
  }

  /** Returns the racks of these brokers, by id; one without a rack counts as a rack of its own. */
  public Map<Integer, String> racks(Collection<Integer> ids) {
    Map<Integer, String> racks = new TreeMap<>();
    ids.forEach(id -> racks.put(id, "broker " + id));
    Stream.concat(brokers.all().stream(), Stream.ofNullable(gone))
        .filter(broker -> broker.settings().rackOrProperty() != null)
        .forEach(broker -> racks.replace(broker.id(), broker.settings().rackOrProperty()));
    return racks;
  }

  public Brokers brokers() {
    return brokers;
  }

  /** Returns the cordons; empty if the cluster is too old for them. */
  public Optional<Cordons> cordons() {
    return Cordons.of(brokers, controllers);
  }

  /** Returns the host from which the cluster is queried. */
  public String queryHost() {
    return brokers.queryHost();
  }

  /**
   * Returns the gates that must pass before anything is moved: all brokers are registered, all
   * partitions are in sync, and a missing broker is no longer registered. Brokers that the run goes
   * on without are ignored.
   */
  public List<Gate> healthGates() {
    List<Gate> gates = new ArrayList<>();
    brokers.reachable().forEach(broker -> gates.add(new BrokerRegistered(brokers, broker)));
    gates.add(new OneController(brokers));
    if (gone != null) {
      gates.add(new BrokersDeregistered(brokers, Set.of(gone.id())));
    }
    boolean isRepair = !brokers.unreachable().ids().isEmpty();
    gates.add(new PartitionsInSync(brokers, new BrokerSet(absentIds(), false), isRepair));
    return gates;
  }

  /**
   * Returns steps that make the cluster forget a broker that has stopped for good. With ZooKeeper
   * there are none: its registration has ended with its session.
   *
   * @param host has left the cluster
   */
  public List<Step> forgetSteps(Host host) {
    Integer id = gone == null ? Broker.settings(host).id() : Integer.valueOf(gone.id());
    if (!brokers.stage().hasControllers() || id == null) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    if (controllers != null) {
      MetadataReader reader = MetadataReader.of(controllers);
      var deletion = new RegistrationQuery.DeleteBrokerSettings(reader.source(), id, ADMIN_MILLIS);
      steps.add(reader.step(Broker.NAME, "broker's settings forgotten", deletion));
    }
    steps.add(
        request(
            "broker forgotten",
            new KafkaQuery.UnregisterBroker(brokers.servers(), id, ADMIN_MILLIS)));
    return steps;
  }

  /**
   * Returns a gate that reads where partitions are.
   *
   * @param topics those to read; empty for all
   * @param told receives the layout
   */
  public Gate locationGate(List<String> topics, Consumer<Answer.Layout> told) {
    return new PartitionsLocated(this, topics, told);
  }

  /** Reads where all partitions are. */
  public Answer.Layout layout(NodeQueries nodeQueries) throws UnreadableException {
    return layout(List.of(), nodeQueries);
  }

  private Answer.Layout layout(List<String> topics, NodeQueries nodeQueries)
      throws UnreadableException {
    return UnreadableException.expect(
        nodeQueries.ask(queryHost(), new KafkaQuery.Layout(endpoints(), topics, ADMIN_MILLIS)));
  }

  /**
   * Returns a gate that passes when these moves are complete.
   *
   * @param patience the gate's timeout
   * @param told receives the layout after each query
   */
  public Gate completionGate(
      List<PartitionMove> moves, Duration patience, Consumer<Answer.Layout> told) {
    return new PartitionsMoved(brokers, PartitionsMoved.Stage.MOVED, moves, patience, told);
  }

  /** Returns a step that starts the moves. */
  public Step startStep(List<PartitionMove> moves) {
    return request("moves begun", new KafkaQuery.Reassign(endpoints(), moves, ADMIN_MILLIS));
  }

  /** Returns a step that elects the preferred leaders. */
  public Step leaderElectionStep(List<PartitionMove> moves) {
    return request(
        "preferred leaders lead", new KafkaQuery.ElectLeaders(endpoints(), moves, ADMIN_MILLIS));
  }

  private Step request(String name, KafkaQuery<Answer.Text> query) {
    return KafkaStep.of(brokers, name, PATIENCE, query);
  }

  private Map<String, String> endpoints() {
    return brokers.endpoints();
  }

  /** Passes when the layout has been read. */
  private record PartitionsLocated(
      PartitionMoveSteps steps, List<String> topics, Consumer<Answer.Layout> told)
      implements MetadataGate {
    @Override
    public Brokers brokers() {
      return steps.brokers;
    }

    @Override
    public String name() {
      return "partitions located";
    }

    @Override
    public Duration timeout() {
      return PATIENCE;
    }

    @Override
    public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
      Answer.Layout layout = steps.layout(topics, nodeQueries);
      told.accept(layout);
      return new Verdict.Pass(
          layout.partitions().size() + " partitions on brokers " + layout.brokers());
    }
  }
}
