package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Passes when the broker on a node may be evicted: all replicas of the other brokers are in sync.
 * The disruption budget cannot ensure that, because a pod is ready as soon as it listens.
 */
record OtherPodsInSync(Host controlPlaneHost, StatefulService service, int firstNodePort, Host node)
    implements BrokerGate {
  private static final int QUERY_MILLIS = 30_000;
  private static final List<String> COLUMNS = List.of(".metadata.name", ".spec.nodeName");

  @Override
  public String controlPlane() {
    return controlPlaneHost.name();
  }

  @Override
  public String name() {
    return "broker may go now";
  }

  @Override
  public String host() {
    return node.name();
  }

  /** The reason names the partitions that are behind, so it changes with progress. */
  @Override
  public boolean extendsOnProgress() {
    return true;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    String selector = StatefulService.selector(service.name());
    KubernetesQuery.Objects query =
        new KubernetesQuery.Objects("pods", service.namespace(), selector, COLUMNS, QUERY_MILLIS);
    return Verdict.of(nodeQueries.ask(controlPlane(), query), pods -> check(pods, nodeQueries));
  }

  private Verdict check(Answer.Text pods, NodeQueries nodeQueries) {
    Pattern own =
        Pattern.compile(".*-([0-9]{1,6})\t" + Pattern.quote(KubernetesCluster.nodeName(node)));
    List<Integer> ids =
        pods.text()
            .lines()
            .map(own::matcher)
            .filter(Matcher::matches)
            .map(pod -> Integer.valueOf(pod.group(1)))
            .toList();
    if (ids.isEmpty()) {
      return new Verdict.Pass("no broker runs there");
    }
    return service.replicas() == 1
        ? new Verdict.Pass("the only broker; Kafka is offline until it is back")
        : evaluate(ids, nodeQueries);
  }

  /** Every node forwards the ports of all brokers. */
  private Verdict evaluate(List<Integer> ids, NodeQueries nodeQueries) {
    String others =
        IntStream.range(0, service.replicas())
            .filter(id -> !ids.contains(id))
            .mapToObj(id -> IpAddresses.endpoint(controlPlaneHost.address(), firstNodePort + id))
            .collect(Collectors.joining(","));
    MetadataSource source = MetadataSource.ofBrokers(others);
    KafkaQuery.Partitions query =
        new KafkaQuery.Partitions(
            source, new BrokerSet(ids, false), List.of(), false, 0, QUERY_MILLIS);
    return Verdict.of(nodeQueries.ask(controlPlane(), query), OtherPodsInSync::evaluate);
  }

  private static Verdict evaluate(Answer.Partitions partitions) {
    PartitionStatus state = new PartitionStatus(partitions, true);
    Predicate<PartitionHealth> late = health -> !health.isRemainderInSync();
    if (state.count(late) > 0) {
      return new Verdict.NotYet(
          "partitions not in full ISR: " + state.count(late) + " (" + state.examples(late) + ")");
    }
    Predicate<PartitionHealth> alone = PartitionStatus::hasNoOtherInSyncReplica;
    return new Verdict.Pass(
        "the replicas of the other brokers are in sync"
            + (state.count(alone) == 0
                ? ""
                : "; offline until it is back: " + state.examples(alone)));
  }
}
