package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A claim whose volume is an NFS export, or lies on nodes. A released volume that keeps its data
 * counts with its former claim.
 *
 * @param places the NFS server as the volume names it, or the nodes that can use the volume
 * @param path null if a driver keeps the data
 * @param pods those that use the claim and have not ended
 * @param nodesOfPods where these pods run
 */
public record VolumeClaim(
    String namespace,
    String name,
    String volume,
    boolean isReleased,
    Kind kind,
    List<String> places,
    @Nullable String path,
    List<String> pods,
    List<String> nodesOfPods) {

  /** Where the volume's files are. */
  public enum Kind {
    NFS,
    LOCAL
  }

  private static final String CLAIMS = ".spec.volumes[*].persistentVolumeClaim.claimName";
  static final String OWNER = ".spec.claimRef.namespace";
  static final String CLAIM = ".spec.claimRef.name";
  private static final String POLICY = ".spec.persistentVolumeReclaimPolicy";
  private static final String NFS = ".spec.nfs";
  static final String LOCAL = ".spec.local.path";
  private static final String HOST_PATH = ".spec.hostPath.path";
  private static final String TERMS = ".spec.nodeAffinity.required.nodeSelectorTerms";
  private static final List<String> VOLUMES =
      List.of(NAME, OWNER, CLAIM, PHASE, POLICY, NFS, LOCAL, HOST_PATH, TERMS);

  /** Returns the claims of all namespaces; empty if the API server does not answer. */
  public static Optional<List<VolumeClaim>> readAll(ClusterObjects cluster) {
    return cluster.apiServer().flatMap(on -> readAll(cluster.nodeQueries(), on.name()).optional());
  }

  /** Asks a control plane for the claims of all namespaces. */
  public static QueryResult<List<VolumeClaim>> readAll(NodeQueries queries, String controlPlane) {
    BiFunction<String, List<String>, QueryResult<List<ObjectRow>>> list =
        (kind, paths) -> ObjectRows.list(queries, controlPlane, kind, "", "", paths);
    var nodes = list.apply("nodes", List.of(NAME, ObjectRow.LABELS));
    var pods =
        nodes.flatMap(all -> list.apply("pods", List.of(NAMESPACE, NAME, PHASE, NODE, CLAIMS)));
    return pods.flatMap(all -> list.apply("persistentvolumes", VOLUMES))
        .map(volumes ->
            volumes.stream()
                .filter(VolumeClaim::counts)
                .map(volume -> of(volume, nodes.answer(), pods.answer()))
                .toList());
  }

  private static boolean counts(ObjectRow volume) {
    boolean isOnNodes = !(volume.text(TERMS) + volume.text(HOST_PATH)).isEmpty();
    return volume.text(PHASE).equals("Bound")
        ? isOnNodes || json(volume, NFS).isObject()
        : isOnNodes
            && volume.text(PHASE).equals("Released")
            && volume.text(POLICY).equals("Retain");
  }

  private static VolumeClaim of(ObjectRow volume, List<ObjectRow> nodes, List<ObjectRow> pods) {
    boolean isReleased = !volume.text(PHASE).equals("Bound");
    List<ObjectRow> users =
        pods.stream()
            .filter(pod -> !isReleased && pod.namespace().equals(volume.text(OWNER)))
            .filter(pod -> !List.of("Succeeded", "Failed").contains(pod.text(PHASE)))
            .filter(pod -> List.of(pod.text(CLAIMS).split(" ")).contains(volume.text(CLAIM)))
            .toList();
    JsonNode nfs = json(volume, NFS);
    String path = nfs.path("path").asString(volume.text(LOCAL) + volume.text(HOST_PATH));
    return new VolumeClaim(
        volume.text(OWNER),
        volume.text(CLAIM),
        volume.name(),
        isReleased,
        nfs.isObject() ? Kind.NFS : Kind.LOCAL,
        nfs.isObject()
            ? List.of(nfs.path("server").asString(""))
            : nodesOf(json(volume, TERMS), nodes),
        path.isEmpty() ? null : path,
        users.stream().map(pod -> pod.namespace() + "/" + pod.name()).toList(),
        users.stream().map(pod -> pod.node()).toList());
  }

  /** A node that the cluster no longer lists has no labels, but most drivers use its name. */
  private static List<String> nodesOf(JsonNode terms, List<ObjectRow> nodes) {
    List<String> listed =
        nodes.stream().filter(node -> Selectors.admits(terms, node)).map(n -> n.name()).toList();
    return listed.isEmpty()
        ? terms.findValues("values").stream().map(values -> values.path(0).asString("")).toList()
        : listed;
  }

  /** Checks whether a node can use the volume, and no node outside of these. */
  public boolean isOnlyOn(String node, List<String> nodes) {
    return kind == Kind.LOCAL && places.contains(node) && nodes.containsAll(places);
  }

  /** Checks whether Groundwork has made the volume, from a directory of this host. */
  public boolean isMadeFor(Host host) {
    return path != null && volume.equals(StaticVolumes.StaticVolume.name(host, path));
  }

  /** Returns the claim's name for messages. */
  public String describe() {
    return namespace + "/" + name + (isReleased ? " (deleted; its volume is " + volume + ")" : "");
  }

  /** Checks whether the claim is that of one of a service's pods. */
  public boolean belongsTo(StatefulService service) {
    return namespace.equals(service.namespace())
        && name.matches("data-" + service.name() + "-[0-9]+");
  }
}
