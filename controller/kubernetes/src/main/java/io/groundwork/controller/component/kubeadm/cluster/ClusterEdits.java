package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.JsonField;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PodSubnet;
import io.groundwork.inventory.value.Cidr;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses edits of what was fixed when a node joined its cluster: its name, its role, the networks
 * and the DNS domain. It reads the node's files, so it needs no API server. What they do not show
 * is not compared.
 */
public final class ClusterEdits {
  static final String PLUGINS = "/etc/cni/net.d/10-groundwork.conflist";

  /** The kubelet creates this certificate at its first start, for the name NODE@TIME. */
  static final String KUBELET = "/var/lib/kubelet/pki/kubelet.crt";

  static final String API_SERVER = "/etc/kubernetes/pki/apiserver.crt";
  static final FileLines SERVICES = argument("kube-apiserver", "service-cluster-ip-range");
  static final FileLines PODS = argument("kube-controller-manager", "cluster-cidr");
  static final FileLines ALLOCATES = argument("kube-controller-manager", "allocate-node-cidrs");
  static final FileLines ENDPOINT =
      new FileLines("/etc/kubernetes/admin.conf", "    server: https://");

  static final FileLines DOMAIN = new FileLines("/var/lib/kubelet/config.yaml", "clusterDomain:");
  private static final Pattern NODE = Pattern.compile("CN=([^@,]+)@\\d+");
  private static final String NEW_CLUSTER =
      " Another value needs a new cluster: reset --delete-data with the former inventory deletes"
          + " this one.";

  private final KubernetesCluster cluster;
  private final KubeNode node;
  private final HostCheck check;

  ClusterEdits(KubernetesCluster cluster, KubeNode node, Findings findings) {
    this.cluster = cluster;
    this.node = node;
    this.check = new HostCheck(findings, node.name(), KubeadmChecklist.CLUSTER_EDIT);
  }

  private static FileLines argument(String server, String name) {
    return new FileLines("/etc/kubernetes/manifests/" + server + ".yaml", "    - --" + name + "=");
  }

  public static List<FactRequest<?>> requests() {
    List<FactRequest<?>> requests = PathState.of(List.of(PLUGINS, KUBELET, API_SERVER));
    requests.addAll(List.of(SERVICES, PODS, ALLOCATES, ENDPOINT, DOMAIN));
    return requests;
  }

  void check() {
    joinedName().ifPresent(this::identity);
    network(SERVICES, "service_network", cluster.settings().serviceNetwork());
    network(PODS, "pod_network", cluster.settings().podNetwork());
    podsOfNode();
    value(node, DOMAIN)
        .map(present -> present.replaceAll("[\"']|\\.[\"']?$", ""))
        .filter(present -> !present.equals(cluster.settings().dnsDomain()))
        .ifPresent(this::otherDomain);
    endpoint(node)
        .filter(present -> !present.equals(cluster.endpoint()))
        .ifPresent(this::otherEndpoint);
  }

  private void otherDomain(String present) {
    check.error(
        "the cluster's dns_domain is "
            + present
            + ", the inventory has "
            + cluster.settings().dnsDomain(),
        "running pods, certificates and the tokens of service accounts keep the domain",
        "Set kubeadm.cluster.dns_domain: " + present + "." + NEW_CLUSTER);
  }

  private void otherEndpoint(String present) {
    String seen =
        "the cluster's endpoint is " + present + ", the inventory has " + cluster.endpoint();
    String restore = "Set kubeadm.cluster.endpoint: " + present;
    if (cluster.settings().virtualAddress()) {
      check.error(
          seen,
          "the nodes and certificates of a cluster do not follow to a new virtual address",
          restore
              + ", and virtual_address as before. docs/guides/rebuild-kubernetes.md shows how to move an endpoint.");
    } else {
      check.warning(
          seen,
          "only nodes that join use the new one, and it must be in the certificates of the API servers",
          restore + ".");
    }
  }

  /** Returns HOST:PORT at which a control plane asks the API server. */
  static Optional<String> endpoint(KubeNode node) {
    return value(node, ENDPOINT);
  }

  private void identity(String name) {
    boolean isControlPlane = node.has(API_SERVER);
    String rejoin =
        isControlPlane
            ? ""
            : " To change it, run remove --host with the former inventory, then install with this one.";
    if (!name.equals(KubeNode.nodeName(node.host()))) {
      check.error(
          "the machine is the node " + name + ", the inventory calls it " + node.name(),
          "a node cannot be renamed: its credentials, pods and volumes belong to its name",
          "Call the host " + name + "." + rejoin);
    }
    if (isControlPlane != node.settings().controlPlane()) {
      check.error(
          "the machine has joined as a " + (isControlPlane ? "control plane" : "worker"),
          "a node keeps the role with which it has joined",
          "Set kubeadm.node: " + (isControlPlane ? "control-plane." : "worker.") + rejoin);
    }
  }

  /** A cluster with IPv4 and IPv6 has two networks, of which the inventory can name one. */
  private void network(FileLines argument, String setting, Cidr wanted) {
    value(node, argument)
        .filter(present -> Arrays.stream(present.split(",")).noneMatch(each -> is(each, wanted)))
        .ifPresent(present ->
            check.error(
                "the cluster's " + setting + " is " + present + ", the inventory has " + wanted,
                "running pods and services keep their addresses, and would be unreachable",
                "Set kubeadm.cluster." + setting + ": " + present + "." + NEW_CLUSTER));
  }

  private static boolean is(String text, Cidr wanted) {
    try {
      Cidr present = Cidr.parse(text);
      return present.prefix() == wanted.prefix() && present.overlaps(wanted);
    } catch (IllegalArgumentException e) {
      return true; // Someone has written the argument in another form, which shows nothing.
    }
  }

  private void podsOfNode() {
    Optional<String> present =
        node.facts().smallText(PLUGINS).flatMap(text -> JsonField.first("subnet", text));
    Cidr wanted = PodSubnet.of(cluster.settings(), node.host());
    if (!cluster.settings().usesRoutes()) {
      if (present.isPresent()) {
        otherPodNetwork("routes between the nodes", "a manifest", "Remove");
      }
    } else if (present.isEmpty()) {
      if (value(node, ALLOCATES).equals(Optional.of("true"))) {
        otherPodNetwork("a manifest", "none", "Restore");
      }
    } else if (wanted != null && !is(present.get(), wanted)) {
      check.error(
          "the pods on this node have " + present.get() + ", the inventory gives them " + wanted,
          "running pods keep their addresses, and would be unreachable",
          "Restore the host's address and pod_network, or set hosts."
              + node.name()
              + ".kubeadm.pods: "
              + present.get()
              + ".");
    }
  }

  private void otherPodNetwork(String present, String wanted, String verb) {
    check.error(
        "the cluster connects its pods with " + present + ", the inventory has " + wanted,
        "pods of two pod networks do not reach each other",
        verb + " kubeadm.cluster.network." + NEW_CLUSTER);
  }

  private Optional<String> joinedName() {
    return node.facts()
        .smallText(KUBELET)
        .flatMap(ClusterEdits::subject)
        .flatMap(name -> group(NODE, name));
  }

  private static Optional<String> subject(String certificates) {
    try {
      X509Certificate first =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(
                      new ByteArrayInputStream(certificates.getBytes(StandardCharsets.UTF_8)));
      return Optional.of(first.getSubjectX500Principal().getName());
    } catch (CertificateException e) {
      return Optional.empty(); // The kubelet is writing it.
    }
  }

  private static Optional<String> group(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }

  /** Returns the rest of the last line that has the requested beginning. */
  private static Optional<String> value(KubeNode node, FileLines lines) {
    return node.facts()
        .text(lines)
        .flatMap(text -> text.lines().reduce((first, last) -> last))
        .map(line -> line.substring(lines.beginning().length()).strip());
  }
}
