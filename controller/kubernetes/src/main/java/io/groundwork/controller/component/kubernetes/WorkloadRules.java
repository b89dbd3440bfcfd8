package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates settings that several workloads have. Most methods return the problem, or null. */
public final class WorkloadRules {
  private static final int FIRST_NODE_PORT = 30_000;
  private static final int LAST_NODE_PORT = 32_767;
  private static final int LONGEST_NAME = 63;
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");

  /** Names of storage classes may have dots. */
  private static final Pattern DOTTED_NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

  private static final Pattern IMAGE = Pattern.compile("[a-z0-9][\\w./:@-]*");

  private WorkloadRules() {}

  /** Requires that the inventory describes a Kubernetes cluster for a component. */
  public static void requireCluster(Inventory inventory, Problems problems, String component) {
    if (KubernetesCluster.of(inventory).isEmpty()) {
      problems.error(
          component + " needs a Kubernetes cluster, but kubeadm only prepares machines for one",
          "set components: {kubeadm: {cluster: {}}}, and kubeadm: {node: control-plane} for a host",
          "components",
          "kubeadm");
    }
  }

  /** Requires the same settings on all hosts of a workload, because its pods are all the same. */
  public static void requireSameSettings(Inventory inventory, Problems problems, String component) {
    List<Host> hosts = inventory.with(component);
    for (Host host : hosts) {
      if (!Objects.equals(host.settings().get(component), hosts.get(0).settings().get(component))) {
        problems.error(
            component + " has other settings on " + host.name() + " than on " + hosts.get(0).name(),
            "all pods are the same: set them only under components",
            "hosts",
            host.name(),
            component);
      }
    }
  }

  /** Returns what a component's setting {@code node_port} admits. */
  public static List<Admission> admissions(String component, @Nullable Integer nodePort) {
    return nodePort == null
        ? List.of()
        : List.of(
            new Admission(
                Admission.EVERYBODY,
                "reach the node port of " + component,
                host -> SettingOverride.with(host, component, "nodePort", null)));
  }

  /** Refuses a stated encryption beside pods without TLS, until their hosts accept that. */
  public static void refuseEncryption(Inventory inventory, Problems problems, String component) {
    Check limitation = WorkloadChecklist.UNENCRYPTED.about(component);
    List<String> hosts =
        inventory.with(component).stream()
            .filter(host -> !limitation.isAcceptedBy(host))
            .map(Host::name)
            .toList();
    // Without brokers on hosts, a block that only implies TLS can be meant for nothing but pods.
    boolean isAsked =
        SecuritySettings.stated(inventory).isPresent() || inventory.with("kafka").isEmpty();
    if (!hosts.isEmpty() && isAsked && SecuritySettings.wanted(inventory) != EncryptionStage.OFF) {
      problems.errorForInstall(
          component + " cannot apply this encryption: its pods have no TLS",
          "if it is meant for other hosts, add accept: [%s] to %s; otherwise set encryption: none"
              .formatted(limitation.id(), String.join(", ", hosts)),
          "components",
          SecuritySettings.NAME,
          "encryption");
    }
  }

  /** Requires a valid name for a namespace. */
  public static @Nullable Violation namespace(String name) {
    return NAME.matcher(name).matches() && name.length() <= LONGEST_NAME
        ? null
        : new Violation(
            "'" + name + "' is not a valid namespace",
            "expected at most 63 lower-case letters, digits and hyphens");
  }

  /** Requires a valid name for a storage class. */
  public static @Nullable Violation storageClass(String name) {
    return DOTTED_NAME.matcher(name).matches()
        ? null
        : new Violation(
            "'" + name + "' is not a valid storage class",
            "expected lower-case letters, digits, hyphens and dots");
  }

  /** Requires an image name, if there is one. */
  public static @Nullable Violation image(@Nullable String name) {
    return name == null || IMAGE.matcher(name).matches()
        ? null
        : new Violation(
            "'" + name + "' is not a valid image",
            "expected a name such as registry.example.net/kafka:4.4.0");
  }

  /** Requires that these ports can be opened on the nodes. */
  public static @Nullable Violation nodePorts(@Nullable Integer first, int count) {
    return first == null || (first >= FIRST_NODE_PORT && first + count - 1 <= LAST_NODE_PORT)
        ? null
        : new Violation(
            count == 1
                ? "port " + first + " cannot be opened on the nodes"
                : "ports "
                    + first
                    + " to "
                    + (first + count - 1)
                    + " cannot be opened on the nodes",
            "Kubernetes uses " + FIRST_NODE_PORT + " to " + LAST_NODE_PORT + " for this");
  }

  /** Requires a node for each replica, because two on one node would fail together. */
  public static @Nullable Violation replicas(int replicas, int nodes, String component) {
    return replicas <= nodes
        ? null
        : new Violation(
            replicas + " replicas need as many nodes, but " + nodes + " have the role " + component,
            "add the role to more hosts, or set replicas to at most " + nodes);
  }

  /** Rejects secrets, because every user of the cluster who may read a ConfigMap would see them. */
  public static @Nullable Violation secret(
      String name, @Nullable String value, Inventory inventory) {
    boolean isSecret =
        SecretWords.isNameOfSecret(name)
            || (value != null && !InventorySecrets.in(value, inventory).isEmpty());
    return isSecret
        ? new Violation(
            "'" + name + "' is a secret, which is not supported on Kubernetes yet",
            "remove it: the configuration is stored in a ConfigMap, which does not protect secrets")
        : null;
  }
}
