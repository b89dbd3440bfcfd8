package io.groundwork.controller.component.kuberneteskafka;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.POD_IP;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes when the broker on a node may be evicted: all replicas of the other brokers are in sync.
 * The disruption budget cannot ensure that, because a pod is ready as soon as it listens.
 */
record OtherPodsInSync(
    Host controlPlaneHost, StatefulService service, @Nullable Integer firstNodePort, Host node)
    implements BrokerGate {
  private static final int QUERY_MILLIS = 30_000;
  private static final List<String> COLUMNS = List.of(NAME, NODE, POD_IP);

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
    return Verdict.of(
        nodeQueries.ask(controlPlane(), query), pods -> check(query.rows(pods), nodeQueries));
  }

  private Verdict check(List<ObjectRow> pods, NodeQueries nodeQueries) {
    List<Integer> ids = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (ObjectRow pod : pods) {
      if (!pod.has(NODE) || !pod.name().matches(".+-[0-9]{1,6}")) {
        continue;
      }
      int id = Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
      if (pod.node().equals(KubernetesCluster.nodeName(node))) {
        ids.add(id);
      } else if (firstNodePort != null) {
        // Every node forwards the ports of all brokers.
        others.add(IpAddresses.endpoint(controlPlaneHost.address(), firstNodePort + id));
      } else if (pod.has(POD_IP)) {
        others.add(IpAddresses.endpoint(pod.text(POD_IP), KubernetesKafka.EXTERNAL_PORT));
      }
    }
    if (ids.isEmpty()) {
      return new Verdict.Pass("no broker runs there");
    }
    return service.replicas() == 1
        ? new Verdict.Pass("the only broker; Kafka is offline until it is back")
        : evaluate(ids, others, nodeQueries);
  }

  private Verdict evaluate(List<Integer> ids, List<String> others, NodeQueries nodeQueries) {
    if (others.isEmpty()) {
      return new Verdict.NotYet("no other broker has an address");
    }
    MetadataSource source = MetadataSource.ofBrokers(String.join(",", others));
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
