package io.groundwork.controller.component.kubernetes;

import java.util.List;
import java.util.Optional;

/**
 * A claim that is bound to an NFS export or to a directory of a node.
 *
 * @param place the NFS server as the volume names it, or the node
 * @param pods those that use the claim and have not ended
 */
public record VolumeClaim(
    String namespace, String name, Kind kind, String place, String path, List<String> pods) {

  /** Where the volume's files are. */
  public enum Kind {
    NFS,
    LOCAL
  }

  private static final List<String> VOLUMES =
      List.of(
          ".spec.claimRef.namespace",
          ".spec.claimRef.name",
          ".status.phase",
          ".spec.nfs.server",
          ".spec.nfs.path",
          ".spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]",
          ".spec.local.path");
  private static final List<String> PODS =
      List.of(
          ".metadata.namespace",
          ".metadata.name",
          ".status.phase",
          ".spec.volumes[*].persistentVolumeClaim.claimName");

  /** Returns the claims of all namespaces; empty if the API server does not answer. */
  public static Optional<List<VolumeClaim>> readAll(ClusterObjects cluster) {
    return cluster
        .answeredRows("persistentvolumes", VOLUMES)
        .flatMap(volumes -> cluster.answeredRows("pods", PODS).map(pods -> join(volumes, pods)));
  }

  private static List<VolumeClaim> join(List<List<String>> volumes, List<List<String>> pods) {
    return volumes.stream()
        .filter(row -> row.get(2).equals("Bound") && !(row.get(4) + row.get(6)).isEmpty())
        .map(
            row -> {
              List<String> users = podsOf(row.get(0), row.get(1), pods);
              return row.get(4).isEmpty()
                  ? new VolumeClaim(
                      row.get(0), row.get(1), Kind.LOCAL, row.get(5), row.get(6), users)
                  : new VolumeClaim(
                      row.get(0), row.get(1), Kind.NFS, row.get(3), row.get(4), users);
            })
        .toList();
  }

  private static List<String> podsOf(String namespace, String claim, List<List<String>> pods) {
    return pods.stream()
        .filter(pod -> pod.get(0).equals(namespace))
        .filter(pod -> !List.of("Succeeded", "Failed").contains(pod.get(2)))
        .filter(pod -> List.of(pod.get(3).split(" ")).contains(claim))
        .map(pod -> namespace + "/" + pod.get(1))
        .toList();
  }

  /** Checks whether the claim is that of one of a service's pods. */
  public boolean belongsTo(StatefulService service) {
    return namespace.equals(service.namespace())
        && name.matches("data-" + service.name() + "-[0-9]+");
  }
}
