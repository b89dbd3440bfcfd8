package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.Node;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.tree.YamlText;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * The nodes on which the pods of a workload may run, whatever their taints are: the hosts with its
 * role.
 *
 * @param hosts sorted by name, since the order in the file has no meaning
 */
public record PodPlacement(List<Host> hosts) {
  private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane:NoSchedule";

  /** The taint of control planes up to Kubernetes 1.24. */
  private static final String MASTER = "node-role.kubernetes.io/master:NoSchedule";

  public static PodPlacement of(Inventory inventory, String component) {
    return new PodPlacement(
        inventory.with(component).stream().sorted(Comparator.comparing(Host::name)).toList());
  }

  /** Returns the names of the nodes, each in quotes, separated by commas. */
  public String nodeList() {
    return String.join(
        ", ",
        hosts.stream().map(host -> YamlText.quoted(KubernetesCluster.nodeName(host))).toList());
  }

  /** Returns the tolerations for the taints of all these nodes, each as a YAML map. */
  public List<String> tolerations() {
    TreeSet<String> taints = new TreeSet<>();
    for (Host host : hosts) {
      KubeadmSettings settings = host.settings("kubeadm", KubeadmSettings.class);
      taints.addAll(settings.taints());
      if (settings.node() == Node.CONTROL_PLANE) {
        taints.add(CONTROL_PLANE);
        if (!settings.version().atLeast("1.25")) {
          taints.add(MASTER);
        }
      }
    }
    return taints.stream().map(PodPlacement::toleration).toList();
  }

  /** Returns the toleration for a taint, which is written as KEY=VALUE:EFFECT or KEY:EFFECT. */
  public static String toleration(String taint) {
    String effect = taint.substring(taint.lastIndexOf(':') + 1);
    String label = taint.substring(0, Math.max(0, taint.lastIndexOf(':')));
    int equals = label.indexOf('=');
    return equals < 0
        ? "{key: %s, operator: Exists, effect: %s}".formatted(YamlText.quoted(label), effect)
        : "{key: %s, operator: Equal, value: %s, effect: %s}"
            .formatted(
                YamlText.quoted(label.substring(0, equals)),
                YamlText.quoted(label.substring(equals + 1)),
                effect);
  }
}
