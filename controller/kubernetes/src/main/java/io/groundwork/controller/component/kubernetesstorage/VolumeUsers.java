package io.groundwork.controller.component.kubernetesstorage;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.VolumeClaim;
import io.groundwork.controller.component.kubernetes.WorkloadChecklist;
import io.groundwork.controller.component.nfs.NfsServer;
import io.groundwork.controller.component.nfs.NfsServer.ClientMount;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the pods whose volumes an outage takes away. A removal under a pod that stays is refused.
 * Other outages, and claims without a pod, are named in the question.
 */
record VolumeUsers(PlanContext planContext, Outage outage, Findings findings) {
  private static final String PULSAR = "pulsar";

  void check(NodeQueries nodeQueries) {
    List<NfsServer> servers = NfsServer.in(planContext, outage);
    List<Host> nodes = outage.hosts().stream().filter(this::losesLocalVolumes).toList();
    if (outage.kind() == Outage.Kind.STOP
        || removesCluster()
        || (servers.isEmpty() && nodes.isEmpty())) {
      return;
    }
    Optional<List<VolumeClaim>> claims =
        VolumeClaim.readAll(new ClusterObjects(planContext, nodeQueries));
    if (claims.isEmpty()) {
      checkWithoutApiServer(servers, nodes);
      return;
    }
    for (Host host : outage.hosts()) {
      List<VolumeClaim> used = claims.get().stream().filter(each -> !isRemovedToo(each)).toList();
      report(host, used.stream().filter(claim -> isOn(claim, host, servers, nodes)).toList());
      if (leaves(host) && outage.kind() != Outage.Kind.REBOOT) {
        used.stream()
            .filter(c -> !isOn(c, host, servers, nodes))
            .forEach(c -> reportShared(host, c));
      }
    }
  }

  private boolean leaves(Host host) {
    return host.has(KubeNode.NAME) && (!outage.removes() || outage.removes(KubeNode.NAME, host));
  }

  private boolean losesLocalVolumes(Host host) {
    return leaves(host)
        || (host.has(KubeNode.NAME)
            && outage.kind() == Outage.Kind.DELETION
            && Stream.of(StorageVolumes.NAME, PULSAR).anyMatch(c -> outage.removes(c, host)));
  }

  private boolean removesCluster() {
    List<Host> nodes = planContext.inventory().with(KubeNode.NAME);
    return !nodes.isEmpty() && nodes.stream().allMatch(node -> outage.removes(KubeNode.NAME, node));
  }

  /** A node that stays loses only Groundwork's volumes. In a round, one node is away at a time. */
  private boolean isOn(VolumeClaim claim, Host host, List<NfsServer> servers, List<Host> nodes) {
    List<Host> away = outage.kind().isTemporary() ? List.of(host) : nodes;
    return switch (claim.kind()) {
      case NFS ->
          servers.stream()
              .anyMatch(s -> s.host().equals(host) && s.isCalled(claim.places().get(0)));
      case LOCAL ->
          nodes.contains(host)
              && (leaves(host) || claim.isMadeFor(host))
              && claim.isOnlyOn(
                  KubeNode.nodeName(host), away.stream().map(KubeNode::nodeName).toList());
    };
  }

  /** Warns of a directory that other nodes may have, too: it can be a mount that all share. */
  private void reportShared(Host host, VolumeClaim claim) {
    boolean isDirectory = claim.kind() == VolumeClaim.Kind.LOCAL && claim.path() != null;
    if (isDirectory && claim.nodesOfPods().contains(KubeNode.nodeName(host))) {
      new HostCheck(findings, host.name(), WorkloadChecklist.VOLUME_IN_USE)
          .warning(
              "the claim " + claim.describe() + " uses " + claim.path() + " on this node",
              "its volume admits other nodes, where its pods would start without these files",
              "Unless all these nodes share the directory, stop the pods and copy it first.");
    }
  }

  /** A workload is removed on the control plane that has applied it. */
  private boolean isRemovedToo(VolumeClaim claim) {
    Host controlPlane = KubernetesCluster.of(planContext).orElseThrow().controlPlane();
    return outage.uninstalled().stream()
        .anyMatch(component ->
            component instanceof KubernetesWorkload workload
                && outage.removes(component.schema().name(), controlPlane)
                && workload.owns(planContext.inventory(), claim));
  }

  private void report(Host host, List<VolumeClaim> claims) {
    if (claims.isEmpty()) {
      return;
    }
    HostCheck check = new HostCheck(findings, host.name(), WorkloadChecklist.VOLUME_IN_USE);
    List<String> pods =
        claims.stream().flatMap(c -> c.pods().stream()).distinct().sorted().toList();
    String names = String.join(", ", claims.stream().map(VolumeClaim::describe).toList());
    if (!pods.isEmpty() && outage.removes()) {
      refuse(check, "it has volumes of the pods " + String.join(", ", pods) + "; claims: " + names);
    } else if (outage.kind().isTemporary()) {
      if (!pods.isEmpty()) {
        findings.addLoss(
            "These pods cannot use their volumes while %s %s: %s."
                .formatted(host.name(), outage.kind().activity(), String.join(", ", pods)));
      }
    } else {
      String effect = outage.kind() == Outage.Kind.DELETION ? "their data" : "their volumes";
      check.warning(
          "it has the volumes of the claims " + names,
          "no pod can start with these claims afterwards",
          "Delete the claims that are no longer needed: kubectl delete pvc -n NAMESPACE NAME");
      findings.addLoss("These claims lose %s on %s: %s.".formatted(effect, host.name(), names));
    }
  }

  /** Pods keep running without an API server, so no answer does not mean no pods. */
  private void checkWithoutApiServer(List<NfsServer> servers, List<Host> nodes) {
    if (!outage.removes()) {
      return;
    }
    List<Host> unknown =
        Stream.concat(
                servers.stream().map(NfsServer::host).filter(host -> host.has(StorageVolumes.NAME)),
                nodes.stream().filter(host -> host.has(StorageVolumes.NAME) || host.has(PULSAR)))
            .filter(host -> hasNodeThatStays())
            .distinct()
            .toList();
    for (Host host : unknown) {
      new HostCheck(findings, host.name(), WorkloadChecklist.VOLUME_IN_USE)
          .error(
              "it has volumes for pods, and Kubernetes' API server does not answer",
              "pods may still use these volumes",
              "Nothing was changed. Start the control plane and run the command again, or reset"
                  + " the whole cluster: omit --limit and --only.");
    }
    for (Host host : nodes) {
      if (!unknown.contains(host)
          && hasNodeThatStays()
          && KubeNode.of(planContext, host).isMember()) {
        new HostCheck(findings, host.name(), WorkloadChecklist.VOLUME_IN_USE)
            .warning(
                "Kubernetes' API server does not answer",
                "it is unknown whether pods have their volumes on this node",
                "To find out, start the control plane and run the command again.");
      }
    }
    for (NfsServer server : servers) {
      List<String> pods =
          server.mounts().stream()
              .filter(ClientMount::isOfPod)
              .map(ClientMount::toString)
              .distinct()
              .toList();
      if (!pods.isEmpty() && !unknown.contains(server.host())) {
        refuse(
            new HostCheck(findings, server.host().name(), WorkloadChecklist.VOLUME_IN_USE),
            "its exports are mounted by " + String.join(", ", pods));
      }
    }
  }

  private boolean hasNodeThatStays() {
    return KubernetesCluster.of(planContext).isPresent()
        && planContext.hostsWith(KubeNode.NAME).stream()
            .anyMatch(node ->
                KubeNode.isMember(node, planContext.facts(node))
                    && (outage.kind() == Outage.Kind.DELETION
                        || !outage.removes(KubeNode.NAME, node)));
  }

  private void refuse(HostCheck check, String seen) {
    check.error(
        seen,
        outage.kind() == Outage.Kind.DELETION
            ? "their data would be deleted while they run"
            : "they would lose access to their data",
        "Nothing was changed. Remove these pods first, so that they do not return: your own with"
            + " 'kubectl scale --replicas 0' and from manifests, those of Groundwork with"
            + " 'groundwork reset --only COMPONENT'. Only a reset of the whole cluster, without"
            + " --limit and --only, does not need that.");
  }
}
