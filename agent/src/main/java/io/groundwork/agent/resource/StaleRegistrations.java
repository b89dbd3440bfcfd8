package io.groundwork.agent.resource;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RegistrationQuery;
import io.groundwork.agent.resource.drift.Difference;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The registrations of brokers and controllers that have left a KRaft cluster. They limit its
 * features to those of the release that they last ran. A member of the inventory, a voter, and a
 * broker that runs or has replicas are never among them.
 *
 * @param brokerIds those of the inventory
 * @param controllerIds those of the inventory
 */
public record StaleRegistrations(
    RegistrationQuery.Source source, List<Integer> brokerIds, List<Integer> controllerIds) {
  private static final String METADATA = "metadata.version";

  /** The level from which Kafka can unregister a controller: that of 4.4. */
  private static final int UNREGISTERS_CONTROLLERS = 33;

  private static final int READ_MILLIS = 15_000;
  private static final int CHANGE_MILLIS = 30_000;

  /** One registration, and the requests that are due before and after the features change. */
  record Stale(
      Difference difference,
      List<NodeQuery<Answer.Text>> before,
      List<NodeQuery<Answer.Text>> after) {}

  /**
   * Returns those for which something can be done.
   *
   * @param brokers host:port of the brokers, separated by commas
   * @param features the levels that the cluster is to have
   */
  QueryResult<List<Stale>> find(NodeView node, String brokers, Map<String, String> features) {
    return node.ask(new RegistrationQuery.Read(source, READ_MILLIS))
        .flatMap(stored ->
            ofControllers(node, stored, features)
                .flatMap(first ->
                    ofBrokers(node, stored, brokers)
                        .map(rest -> Stream.concat(first.stream(), rest.stream()).toList())));
  }

  private QueryResult<List<Stale>> ofControllers(
      NodeView node, ClusterAnswer.Registrations stored, Map<String, String> features) {
    List<Integer> unlisted = without(stored.controllers().keySet(), controllerIds);
    if (unlisted.isEmpty()) {
      return new QueryResult.Answered<>(List.of());
    }
    return node.ask(new KafkaQuery.StaticQuorum(source.controllers(), READ_MILLIS))
        .map(quorum ->
            unlisted.stream()
                .filter(id -> quorum.voters().stream().noneMatch(voter -> voter.id() == id))
                .flatMap(id -> controller(id, stored, quorum, features).stream())
                .toList());
  }

  private Optional<Stale> controller(
      int id,
      ClusterAnswer.Registrations stored,
      Answer.Quorum quorum,
      Map<String, String> features) {
    Map<String, Integer> supported = stored.controllers().getOrDefault(id, Map.of());
    boolean blocks =
        features.entrySet().stream()
            .anyMatch(each ->
                Integer.parseInt(each.getValue()) > supported.getOrDefault(each.getKey(), 0));
    boolean runs = quorum.isFollowedBy(id) && !stored.brokers().contains(id);
    int level = Integer.parseInt(features.getOrDefault(METADATA, "" + stored.metadataVersion()));
    boolean goes = level >= UNREGISTERS_CONTROLLERS && !runs;
    if (!blocks && !goes) {
      return Optional.empty();
    }
    String wanted = blocks ? "renewed for the new features" : "unregistered";
    return Optional.of(
        new Stale(
            difference(
                "controller " + id, blocks && goes ? wanted + ", then unregistered" : wanted),
            blocks
                ? List.of(new RegistrationQuery.RenewController(source, id, CHANGE_MILLIS))
                : List.of(),
            goes
                ? List.of(new RegistrationQuery.ForgetController(source, id, CHANGE_MILLIS))
                : List.of()));
  }

  private QueryResult<List<Stale>> ofBrokers(
      NodeView node, ClusterAnswer.Registrations stored, String brokers) {
    List<Integer> unlisted = without(stored.brokers(), brokerIds);
    if (unlisted.isEmpty()) {
      return new QueryResult.Answered<>(List.of());
    }
    return node.ask(
            new KafkaQuery.Assignments(
                MetadataSource.ofBrokers(brokers), new BrokerSet(unlisted, false), READ_MILLIS))
        .map(state -> {
          Set<Integer> used = new HashSet<>(state.registeredBrokers());
          state.partitions().forEach(each -> used.addAll(each.replicas()));
          return without(unlisted, used).stream().map(id -> broker(id, brokers)).toList();
        });
  }

  private Stale broker(int id, String brokers) {
    return new Stale(
        difference("broker " + id, "unregistered"),
        List.of(
            new RegistrationQuery.DeleteBrokerSettings(source, id, CHANGE_MILLIS),
            new KafkaQuery.UnregisterBroker(brokers, id, CHANGE_MILLIS)),
        List.of());
  }

  private static Difference difference(String member, String wanted) {
    return new Difference(
        "removed " + member, "still registered", wanted, Difference.Kind.DESCRIBED);
  }

  private static List<Integer> without(Collection<Integer> ids, Collection<Integer> others) {
    return ids.stream().filter(id -> !others.contains(id)).sorted().toList();
  }
}
