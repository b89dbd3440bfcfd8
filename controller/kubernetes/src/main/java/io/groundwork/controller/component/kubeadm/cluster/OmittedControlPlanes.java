package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.report.Issue;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the control planes that take no part in a restore of etcd. They keep the former state, and
 * a majority of them would serve it beside the restored one. Silence does not prove that a machine
 * stays away, so the operator must name each.
 */
public record OmittedControlPlanes(EtcdRestore restore) {
  private static final int PEER_PORT = 2380;
  private static final int CONNECT_MILLIS = 1500;

  /** Refuses unless all are named as gone, and none of their etcd members answers. */
  public Optional<Issue> refusal(Set<String> gone, NodeQueries nodeQueries) {
    Map<String, String> omitted = addressesByName();
    if (!gone.containsAll(omitted.keySet())) {
      String names = String.join(",", omitted.keySet());
      return EtcdRestoreChecks.refuse(
          "the inventory lacks the control planes "
              + names
              + ", which could serve the former state as a second cluster",
          "Put them back into the inventory, and switch them on. If they were removed, or will never start with their disks again, add --gone "
              + names
              + ".");
    }
    String asker = restore.controlPlanes().get(0).name();
    for (var each : omitted.entrySet()) {
      var query = new NodeQuery.Connect(each.getValue(), PEER_PORT, CONNECT_MILLIS);
      if (nodeQueries.ask(asker, query).isAnswered()) {
        return EtcdRestoreChecks.refuse(
            each.getKey() + " is not gone: etcd answers at " + each.getValue(),
            "Put it back into the inventory, or switch that machine off. Then run the command again.");
      }
    }
    return Optional.empty();
  }

  /** The backup counts beside the hosts' records, which new systems have lost. */
  private Map<String, String> addressesByName() {
    PlanContext hosts = restore.hosts();
    Map<String, String> all = new TreeMap<>();
    restore.saved().forEach((name, files) -> all.put(name, address(EtcdRestore.peerUrl(files))));
    for (InstalledHost host : InstalledCluster.of(hosts).unlisted()) {
      if (host.has(KubeNode.NAME) && !host.values(KubeNode.NAME, "node").contains("worker")) {
        all.put(host.name(), host.address());
      }
    }
    all.keySet().removeAll(hosts.facts().keySet());
    hosts.facts().values().forEach(facts -> all.values().removeAll(facts.addresses()));
    return all;
  }

  private static String address(String url) {
    return url.replaceAll("^https?://\\[?|]?:[0-9]+$", "");
  }
}
