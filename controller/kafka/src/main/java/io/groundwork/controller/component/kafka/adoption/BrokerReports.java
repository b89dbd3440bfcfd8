package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistry;
import io.groundwork.controller.component.kafka.cluster.KeptListener;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the running brokers report.
 *
 * @param registered the host under which other brokers reach each one, by id
 * @param settings of each broker, by id, without Kafka's defaults
 * @param voters the addresses of a dynamic quorum's voters as host:port, by ID/LISTENER
 */
public record BrokerReports(
    Map<Integer, String> registered,
    Map<Integer, List<Answer.Setting>> settings,
    SortedMap<String, TopicState> topics,
    Map<String, String> voters) {

  /** Topics in one answer, which has a limited size. */
  private static final int BATCH = 500;

  /** Asks the cluster, and ends the run unless its brokers are those that were found. */
  public static BrokerReports read(
      FormerCluster cluster, Questions questions, Membership membership) {
    if (cluster.brokers().isEmpty()) {
      return new BrokerReports(Map.of(), Map.of(), new TreeMap<>(), Map.of());
    }
    Map<Integer, String> registered =
        cluster.isKraft() ? registry(cluster, questions) : znodes(cluster, questions);
    membership.checkRegistered(registered);
    questions.findings().endIfRefused();
    SortedMap<String, TopicState> topics = topics(cluster, questions);
    membership.checkAssigned(
        topics.values().stream()
            .flatMap(topic -> topic.partitions().stream())
            .flatMap(partition -> partition.replicas().stream())
            .distinct()
            .sorted()
            .toList());
    questions.findings().endIfRefused();
    return new BrokerReports(
        registered, settings(cluster, questions), topics, voters(cluster, questions));
  }

  List<Answer.Setting> of(FoundMember broker) {
    return settings.getOrDefault(broker.id(), List.of());
  }

  private static Map<String, String> voters(FormerCluster cluster, Questions questions) {
    return cluster.kafka().stream()
        .map(questions::storedVoters)
        .filter(voters -> !voters.isEmpty())
        .findFirst()
        .orElse(Map.of());
  }

  private static FormerHost from(FormerCluster cluster) {
    return cluster.brokers().get(0).host();
  }

  private static Map<Integer, String> registry(FormerCluster cluster, Questions questions) {
    KafkaQuery.Registry query = new KafkaQuery.Registry(cluster.server(), Questions.QUERY_MILLIS);
    Map<Integer, String> registered = new TreeMap<>();
    questions
        .require(from(cluster), query, "the list of brokers")
        .brokers()
        .forEach((id, address) ->
            registered.put(
                id, ServiceAddress.parse(address).map(ServiceAddress::host).orElse(address)));
    return registered;
  }

  private static Map<Integer, String> znodes(FormerCluster cluster, Questions questions) {
    FoundMember first = cluster.brokers().get(0);
    NodeQuery.ZkTree query =
        new NodeQuery.ZkTree(
            cluster.ensemble(),
            List.of(first.chroot() + "/brokers/ids"),
            1,
            Questions.QUERY_MILLIS);
    Map<String, String> tree = new TreeMap<>();
    questions
        .require(from(cluster), query, "the list of brokers")
        .byPath()
        .forEach((path, data) -> tree.put(path.substring(first.chroot().length()), data));
    String reached = first.listeners().reached();
    Map<Integer, String> registered = new TreeMap<>();
    try {
      BrokerRegistry.ofZnodes(tree)
          .endpoints()
          .forEach((id, endpoints) -> registered.put(id, host(endpoints, reached)));
    } catch (UnreadableException e) {
      questions
          .findings()
          .refuse(
              null,
              "the list of brokers cannot be read",
              e.why(),
              "Restart the broker of that znode.");
      questions.findings().endIfRefused();
    }
    return registered;
  }

  private static String host(List<String> endpoints, String listener) {
    return endpoints.stream()
        .flatMap(endpoint -> KeptListener.parse(endpoint).stream())
        .filter(endpoint -> endpoint.name().equals(listener))
        .map(endpoint -> endpoint.on("").host())
        .findFirst()
        .orElse(String.join(",", endpoints));
  }

  private static Map<Integer, List<Answer.Setting>> settings(
      FormerCluster cluster, Questions questions) {
    List<Integer> ids = cluster.brokers().stream().map(FoundMember::id).toList();
    KafkaQuery.Settings query =
        new KafkaQuery.Settings(cluster.server(), false, ids, Questions.QUERY_MILLIS);
    Answer.Settings answer = questions.require(from(cluster), query, "the brokers' settings");
    for (FoundMember broker : cluster.brokers()) {
      Answer.Failure failure = answer.failures().get(broker.id());
      if (failure != null) {
        questions
            .findings()
            .refuse(
                broker.host(),
                "the settings of " + broker + " cannot be read",
                failure.reason(),
                failure.permanent()
                    ? "Make the brokers' own user a super user, and run adopt again."
                    : "Wait until it serves, and run adopt again.");
      }
    }
    questions.findings().endIfRefused();
    return answer.byNode();
  }

  private static SortedMap<String, TopicState> topics(FormerCluster cluster, Questions questions) {
    TopicAnswer.Topics internal = describe(cluster, questions, List.copyOf(TopicState.INTERNAL));
    SortedMap<String, TopicState> topics = new TreeMap<>(internal.byName());
    List<String> names = new ArrayList<>(internal.others());
    for (int from = 0; from < names.size(); from += BATCH) {
      List<String> batch = names.subList(from, Math.min(names.size(), from + BATCH));
      topics.putAll(describe(cluster, questions, List.copyOf(batch)).byName());
    }
    return topics;
  }

  private static TopicAnswer.Topics describe(
      FormerCluster cluster, Questions questions, List<String> names) {
    TopicQuery.Describe query =
        new TopicQuery.Describe(cluster.server(), names, true, Questions.QUERY_MILLIS);
    return questions.require(from(cluster), query, "the topics");
  }
}
