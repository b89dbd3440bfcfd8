package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.REPLICAS;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads what earlier runs have put into the Kubernetes cluster, so that edits of the inventory can
 * be compared with it. Finds nothing while there is no API server.
 */
public record ClusterObjects(PlanContext planContext, NodeQueries nodeQueries) {
  private static final int KUBECTL_MILLIS = 10_000;
  private static final String STORAGE_CLASS = ".spec.storageClassName";
  private static final String SERVER = ".spec.nfs.server";
  private static final String EXPORT = ".spec.nfs.path";
  private static final String PORT_NAMES = ".spec.template.spec.containers[0].ports[*].name";
  private static final String PORTS = ".spec.template.spec.containers[0].ports[*].containerPort";

  /**
   * A persistent volume that a pod has claimed.
   *
   * @param server address of its NFS server; empty for a directory on a node
   * @param namespace of the claim
   */
  public record ClaimedVolume(
      String name,
      String storageClass,
      String server,
      String path,
      String namespace,
      String claim) {}

  /** Returns the volumes in use that are directories or NFS exports. */
  public List<ClaimedVolume> claimedVolumes() {
    List<String> columns =
        List.of(
            NAME,
            STORAGE_CLASS,
            SERVER,
            EXPORT,
            VolumeClaim.LOCAL,
            VolumeClaim.OWNER,
            VolumeClaim.CLAIM,
            PHASE);
    return rows("persistentvolumes", columns).stream()
        .filter(row -> row.text(PHASE).equals("Bound"))
        .map(row ->
            new ClaimedVolume(
                row.name(),
                row.text(STORAGE_CLASS),
                row.text(SERVER),
                row.text(EXPORT) + row.text(VolumeClaim.LOCAL),
                row.text(VolumeClaim.OWNER),
                row.text(VolumeClaim.CLAIM)))
        .toList();
  }

  /** Says which claim has the volume on a directory of a host; empty if none has. */
  public Optional<String> describeClaim(Host host, String path) {
    return claimedVolumes().stream()
        .filter(volume -> volume.name().equals(StaticVolumes.StaticVolume.name(host, path)))
        .map(volume -> "it is the volume of the claim " + volume.namespace() + "/" + volume.claim())
        .findFirst();
  }

  /** Refuses another namespace for an installed service: its pods there would have new volumes. */
  public void checkNamespace(String component, StatefulService service, Findings findings) {
    List<String> namespaces =
        rows("statefulsets", List.of(NAME, NAMESPACE)).stream()
            .filter(set -> set.name().equals(service.name()))
            .map(ObjectRow::namespace)
            .toList();
    if (!namespaces.isEmpty()
        && !namespaces.contains(service.namespace())
        && wasApplied(component)) {
      findings.add(otherNamespace(component, String.join(", ", namespaces), service.namespace()));
    }
  }

  /** Refuses fewer pods than a service has, before the firewall closes the ports of the others. */
  public void checkReplicas(String component, StatefulService service, Findings findings) {
    statefulSet(service, List.of(NAME, NAMESPACE, REPLICAS))
        .map(set -> set.number(REPLICAS))
        .filter(pods -> pods > service.replicas())
        .forEach(pods ->
            findings.add(
                refusal(
                    component + " has " + pods + " pods, the inventory has " + service.replicas(),
                    "the remaining pods may not have the data of the last ones",
                    "Give the role back to as many hosts, and restore "
                        + component
                        + ".replicas if you had set it. To give up brokers of Kafka, first move their data and run kubectl scale.")));
  }

  /** Returns the refusal of another namespace for a component with volumes. */
  public static Finding otherNamespace(String component, String present, String wanted) {
    return refusal(
        component + " runs in the namespace " + present + ", the inventory has " + wanted,
        "claims belong to their namespace: the new pods would start without the data",
        "Restore "
            + component
            + ".namespace. To start again without the data, first run groundwork reset --only "
            + component
            + " with the former inventory.");
  }

  /** Returns the refusal of an edit that would part pods from their data. */
  public static Finding refusal(String seen, String why, String action) {
    return Finding.error(null, DiskChecklist.DATA_GONE, seen, why, action);
  }

  /** Returns the ports of a service's pods by their names; empty if unknown. */
  public Map<String, String> ports(StatefulService service) {
    Map<String, String> found = new HashMap<>();
    for (ObjectRow set :
        statefulSet(service, List.of(NAME, NAMESPACE, PORT_NAMES, PORTS)).toList()) {
      List<String> names = set.words(PORT_NAMES);
      List<String> numbers = set.words(PORTS);
      if (names.size() == numbers.size()) {
        IntStream.range(0, names.size()).forEach(i -> found.put(names.get(i), numbers.get(i)));
      }
    }
    return found;
  }

  private Stream<ObjectRow> statefulSet(StatefulService service, List<String> columns) {
    return rows("statefulsets", columns).stream()
        .filter(set ->
            set.name().equals(service.name()) && set.namespace().equals(service.namespace()));
  }

  /** Returns the files of a service as the API server has them, in JSON; empty if unknown. */
  public String configuration(StatefulService service) {
    String path = "/api/v1/namespaces/" + service.namespace() + "/configmaps/" + service.name();
    return ask(new KubernetesQuery.Read(path, KUBECTL_MILLIS)).mapOrElse(Answer.Text::text, "");
  }

  /** Tells a service of Groundwork from another one with the same name. */
  private boolean wasApplied(String component) {
    String directory = KubernetesCluster.manifests();
    return ask(new NodeQuery.Names(List.of(directory), KUBECTL_MILLIS))
        .matches(listings -> listings.names(directory).contains(component + ".yaml"));
  }

  /** Returns these columns of the objects of a kind, in all namespaces. */
  public List<ObjectRow> rows(String kind, List<String> columns) {
    var query = new KubernetesQuery.Objects(kind, "", "", columns, KUBECTL_MILLIS);
    return ask(query).mapOrElse(query::rows, List.of());
  }

  static boolean hasApiServer(Facts facts) {
    return facts.listeners().stream().anyMatch(each -> each.process().equals("kube-apiserver"));
  }

  /** Returns the control plane to ask; empty if it runs no API server. */
  Optional<Host> apiServer() {
    return WorkloadPhases.controlPlane(planContext)
        .filter(host ->
            nodeQueries instanceof WorkloadEdits.AfterStart
                || hasApiServer(planContext.facts(host)));
  }

  private <A extends Answer> QueryResult<A> ask(NodeQuery.ReadOnly<A> query) {
    return apiServer()
        .map(host -> nodeQueries.ask(host.name(), query))
        .orElseGet(() -> new QueryResult.NotYet<>("no API server runs"));
  }
}
