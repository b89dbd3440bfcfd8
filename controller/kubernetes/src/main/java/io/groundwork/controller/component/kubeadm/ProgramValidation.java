package io.groundwork.controller.component.kubeadm;

import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneServer;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.PodSubnet;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Cidr;
import io.groundwork.inventory.value.Version;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the settings of the kubelet, kube-proxy and the servers of the control plane. */
record ProgramValidation(Inventory inventory, SettingProblems problems) {
  /** Fields and arguments that other settings decide, or on which Groundwork depends. */
  private static final String OWN =
      "apiVersion|kind|cgroupDriver|staticPodPath|containerRuntimeEndpoint|clusterDomain|clusterCIDR"
          + "|advertise-address|secure-port|etcd-servers|service-cluster-ip-range|cluster-cidr"
          + "|allocate-node-cidrs|encryption-provider-config-automatic-reload"
          + "|enable-bootstrap-token-auth|name|(data|wal)-dir|initial-(cluster|advertise).*"
          + "|listen-peer-urls|advertise-client-urls|force-new-cluster|config-file";

  private static final String SIGNALS =
      "memory.available nodefs.available nodefs.inodesFree imagefs.available imagefs.inodesFree";
  private static final String OWN_FLAGS =
      "node-(ip|labels)|hostname-override|(bootstrap-)?(kube)?config|container-runtime-endpoint"
          + "|cgroup-driver|register-(node|with-taints)|(root|cert)-dir|pod-manifest-path|port";

  /** A node's network also has its own address, that of the bridge, and a broadcast address. */
  private static final int RESERVED_ADDRESSES = 3;

  void check(KubernetesClusterSettings cluster) {
    problems.check(host -> kubelet(KubeNode.settings(host)), "kubelet");
    problems.check(host -> flags(KubeNode.settings(host)), "kubelet_arguments");
    problems.check(host -> eviction(KubeNode.settings(host).kubelet()), "kubelet", "evictionHard");
    problems.check(host -> maxPods(cluster, host), "kubelet", "maxPods");
    problems.checkShared(names(cluster.proxy().keySet(), "\\w+"), "cluster", "proxy");
    problems.checkAll(host -> fields("kubelet", KubeNode.settings(host).kubelet()), "kubelet");
    fields("proxy", cluster.proxy())
        .forEach(violation -> problems.checkShared(violation, "cluster", "proxy"));
    for (ControlPlaneServer server : ControlPlaneServer.all(cluster)) {
      Consumer<@Nullable Violation> report =
          violation -> problems.checkShared(violation, "cluster", server.setting());
      server.arguments().keySet().forEach(key -> report.accept(argument(key, server.arguments())));
      server.given().files().forEach(file -> report.accept(file(server, file)));
      server.given().names().forEach(name -> report.accept(certificateName(server, name)));
    }
  }

  private static @Nullable Violation certificateName(ControlPlaneServer server, String name) {
    return server.setting().equals("api_server") && name.matches("(\\*\\.)?[a-z0-9.-]+|[0-9a-f:]+")
        ? null
        : new Violation(
            name + " is no name of api_server", "use an address or lower-case DNS name");
  }

  private static @Nullable Violation kubelet(KubeadmSettings node) {
    return !node.kubelet().isEmpty() && node.version().compareTo(Version.parse("1.25.0")) < 0
        ? new Violation("kubelet needs Kubernetes 1.25 or later", "upgrade first")
        : names(node.kubelet().keySet(), "\\w+");
  }

  private static @Nullable Violation flags(KubeadmSettings node) {
    for (Map.Entry<String, String> flag : node.kubeletArguments().entrySet()) {
      if (!node.version().atLeast("1.25")) {
        return new Violation("kubelet_arguments needs Kubernetes 1.25 or later", "upgrade first");
      } else if (flag.getKey().matches(OWN_FLAGS)) {
        return new Violation(flag.getKey() + " is decided by Groundwork", "remove it");
      } else if (!flag.getValue().matches("[^\\s\"'\\\\$`]*")) {
        return new Violation(flag.getKey() + " has a blank, a quote, \\ or $", "leave it out");
      }
    }
    return names(node.kubeletArguments().keySet(), "[a-z][a-z0-9-]*");
  }

  private static @Nullable Violation eviction(Map<String, Object> kubelet) {
    var fields = YamlValues.of(kubelet);
    var given = fields.path("evictionHard");
    List<String> off = Stream.of(SIGNALS.split(" ")).filter(each -> !given.has(each)).toList();
    return given.isEmpty()
            || off.isEmpty()
            || fields.path("mergeDefaultEvictionSettings").asBoolean(false)
        ? null
        : Violation.warning(
            "evictionHard switches off the thresholds that it omits: " + String.join(", ", off),
            "list them, too, or set mergeDefaultEvictionSettings: true (Kubernetes 1.33 or later)");
  }

  private static @Nullable Violation maxPods(KubernetesClusterSettings cluster, Host host) {
    String wanted = String.valueOf(KubeNode.settings(host).kubelet().get("maxPods"));
    Cidr pods = cluster.usesRoutes() ? PodSubnet.of(cluster, host) : null;
    if (pods == null || !wanted.matches("\\d{1,9}")) {
      return null;
    }
    long addresses = (1L << (Integer.SIZE - pods.prefix())) - RESERVED_ADDRESSES;
    return Long.parseLong(wanted) <= addresses
        ? null
        : Violation.warning(
            "maxPods is " + wanted + ", but a node has addresses for only " + addresses + " pods",
            "lower it, or give a node a larger network in pods before it joins");
  }

  /** Leaves the names that are refused anyway to {@link #names}. */
  private static Stream<Violation> fields(String setting, Map<String, Object> values) {
    return names(values.keySet(), "\\w+") == null
        ? ConfigurationFields.check(setting, values)
        : Stream.empty();
  }

  private static @Nullable Violation names(Set<String> names, String form) {
    for (String name : names) {
      if (name.matches(OWN)) {
        return new Violation(name + " is decided by Groundwork", "remove it");
      }
      if (!name.matches(form)) {
        return new Violation(name + " is not a valid name", "for example maxPods, or event-ttl");
      }
    }
    return null;
  }

  private static @Nullable Violation argument(String name, Map<String, String> all) {
    String value = all.getOrDefault(name, "");
    if (!value.matches(".*")) {
      return new Violation(name + " has a line break", "write its value in one line");
    }
    if (name.equals("disable-admission-plugins") && value.contains("NodeRestriction")) {
      return new Violation("NodeRestriction keeps a node from changing others", "leave it enabled");
    }
    if (name.equals("anonymous-auth") && value.equalsIgnoreCase("false")) {
      return new Violation(
          "the API server's probes, and nodes that join, need anonymous-auth",
          "remove it; docs/reference/kubernetes.md#limits-of-settings says how to limit it");
    }
    if (name.matches(ProgramSettings.FILE_ARGUMENT) && value.matches("[^/].*")) {
      return new Violation(value + " is not in files", "list it, or name its path on the nodes");
    }
    if (name.equals(ControlPlaneServer.AUDIT_LOG)
        && !(value.matches("-|/.+/[^/]+") && all.containsKey("audit-policy-file"))) {
      return new Violation(name + " needs an absolute path and audit-policy-file", "set both");
    }
    return names(Set.of(name), "[a-z][a-z0-9-]*");
  }

  private @Nullable Violation file(ControlPlaneServer server, String file) {
    List<String> paths = server.given().files().stream().map(server::path).toList();
    if (!file.matches("(.*/)?[\\w.-]+") || Collections.frequency(paths, server.path(file)) > 1) {
      return new Violation(file + " needs a name of its own", "use letters, digits and . _ -");
    }
    try {
      return ControlPlaneServer.read(inventory, file).isEmpty()
          ? new Violation(file + " is empty", "fill it, or remove it from files")
          : null;
    } catch (UncheckedIOException e) {
      return new Violation(String.valueOf(e.getMessage()), "correct the file or its path");
    }
  }
}
