package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.PodSubnet;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.Cidr;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The template model of the configuration file with which kubeadm creates a cluster, or adds a node
 * to it. In the file, {@code @token@}, {@code @ca-hash@} and {@code @certificate-key@} stand for
 * credentials that only exist when the node joins.
 *
 * @param joins whether the cluster exists already
 */
public record KubeadmConfig(KubernetesCluster cluster, KubeNode node, boolean joins) {
  /** The version of the format from which on arguments are a list. */
  private static final String LISTS = "kubeadm.k8s.io/v1beta4";

  /** Labels that a node may not give to itself, except some that Kubernetes sets. */
  private static final String RESERVED = "([^/]*\\.)?(kubernetes|k8s)\\.io/.*";

  String text() {
    return Templates.render("kubeadm/cluster.yaml", this);
  }

  /** Returns the version of the file's format. */
  public String api() {
    return node.minorVersion().configVersion();
  }

  public String nodeName() {
    return KubeNode.nodeName(node.host());
  }

  public String socket() {
    return node.criSocket();
  }

  public boolean isControlPlane() {
    return node.settings().controlPlane();
  }

  /** Returns where the API server on this node listens, as a YAML map. */
  public String localEndpoint() {
    String address = node.ownAddress();
    return address.isEmpty() ? "{}" : "{advertiseAddress: " + YamlText.quoted(address) + "}";
  }

  /**
   * Returns the arguments of the kubelet. It registers with the labels, so that the right pods run
   * on the node from the start. Reserved labels are set on a control plane node later.
   */
  public String kubeletArguments() {
    Map<String, String> arguments = new TreeMap<>(node.settings().kubeletArguments());
    if (!node.ownAddress().isEmpty()) {
      arguments.put("node-ip", node.ownAddress());
    }
    if (node.accepts(MachineChecklist.SWAP)) {
      arguments.put("fail-swap-on", "false");
    }
    String labels =
        new TreeMap<>(node.settings().labels())
            .entrySet().stream()
                .filter(label -> !label.getKey().matches(RESERVED))
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    if (!labels.isEmpty()) {
      arguments.put("node-labels", labels);
    }
    return yaml(arguments);
  }

  /** Formats the arguments of a program as the version of the file's format requires. */
  private String yaml(Map<String, String> arguments) {
    return api().equals(LISTS)
        ? arguments.entrySet().stream()
            .map(each ->
                "{name: " + each.getKey() + ", value: " + YamlText.quoted(each.getValue()) + "}")
            .collect(Collectors.joining(", ", "[", "]"))
        : arguments.entrySet().stream()
            .map(each -> each.getKey() + ": " + YamlText.quoted(each.getValue()))
            .collect(Collectors.joining(", ", "{", "}"));
  }

  /**
   * Returns the taints with which a worker registers, as a YAML list. A control plane gets that of
   * kubeadm, which a list would replace, and others later.
   */
  public String taints() {
    return isControlPlane()
        ? "null"
        : node.settings().taints().stream()
            .map(KubeadmConfig::taint)
            .collect(Collectors.joining(", ", "[", "]"));
  }

  /** Formats a taint, which is written as KEY=VALUE:EFFECT or KEY:EFFECT. */
  private static String taint(String text) {
    int colon = text.lastIndexOf(':');
    String[] label = text.substring(0, colon).split("=", 2);
    String value = label.length == 1 ? "" : label[1];
    return "{key: %s, value: %s, effect: %s}"
        .formatted(YamlText.quoted(label[0]), YamlText.quoted(value), text.substring(colon + 1));
  }

  public String version() {
    return node.settings().version().toString();
  }

  public String endpoint() {
    return cluster.endpoint();
  }

  public KubernetesClusterSettings settings() {
    return cluster.settings();
  }

  /**
   * Returns the registry of the DNS service. From 1.21 to 1.24, kubeadm itself adds the last part
   * only to a registry that was closed since. Empty if kubeadm knows it.
   */
  public String dnsRepository() {
    int minor = node.minorVersion().minor();
    return minor >= 21
            && minor <= 24
            && imageRepository().equals(KubernetesClusterSettings.REGISTRY)
        ? KubernetesClusterSettings.REGISTRY + "/coredns"
        : "";
  }

  public String imageRepository() {
    return settings().imageRepository();
  }

  /**
   * Returns the arguments of the controller manager. It assigns no networks to nodes if the
   * inventory does. The size of these networks is only for kubeadm 1.20 and 1.21, which otherwise
   * refuse a small pod network.
   */
  private Map<String, String> controllerArguments() {
    Map<String, String> arguments = new TreeMap<>();
    Cidr pods = settings().usesRoutes() ? PodSubnet.of(settings(), node.host()) : null;
    if (pods != null) {
      arguments.put("allocate-node-cidrs", "false");
      if (settings().podNetwork().prefix() > PodSubnet.USUAL_PREFIX) {
        arguments.put("node-cidr-mask-size", String.valueOf(pods.prefix()));
      }
    }
    return arguments;
  }

  /** Returns a server's part of the ClusterConfiguration, without the names of its certificate. */
  public String section(ControlPlaneServer server) {
    if (server.isEtcd()) {
      return "etcd:\n  local: {extraArgs: " + arguments(server) + "}";
    }
    return "%s:\n  extraArgs: %s\n  extraVolumes: %s"
        .formatted(server.section(), arguments(server), server.volumes());
  }

  /** Returns a server's arguments as YAML. */
  public String arguments(ControlPlaneServer server) {
    Map<String, String> arguments = server.arguments();
    if (server.section().equals("controllerManager")) {
      controllerArguments().forEach(arguments::putIfAbsent);
    }
    return yaml(arguments);
  }

  /** Returns the fields for kube-proxy, which cannot change the kernel's limits in a container. */
  public String proxy() {
    ObjectNode fields = YamlValues.parse(node.isContainer() ? "conntrack: {maxPerCore: 0}" : "{}");
    YamlValues.merge(fields, YamlValues.of(settings().proxy()));
    return YamlValues.text(fields).strip();
  }

  /** Checks whether the images come from archives, so that the nodes cannot pull them again. */
  public boolean importsImages() {
    return cluster.importsImages();
  }
}
