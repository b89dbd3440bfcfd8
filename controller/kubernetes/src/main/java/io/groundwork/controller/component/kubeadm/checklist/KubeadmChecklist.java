package io.groundwork.controller.component.kubeadm.checklist;

import com.google.auto.service.AutoService;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;

/** The checks of the nodes and control planes of Kubernetes. */
@AutoService(Checklist.class)
public final class KubeadmChecklist implements Checklist {
  public static final Check CGROUP_VERSION =
      Check.of(
          "cgroup-version",
          "the system uses control groups of version 1, and Kubernetes 1.35 or later needs version 2");
  public static final Check CLUSTER_AUTHORITY =
      Check.of(
          "cluster-authority",
          "warning: the [certificate authority (CA) of Kubernetes](docs/guides/kubernetes-upgrades.md#renewal-of-certificates) expires within 30 days");
  public static final Check CLUSTER_CERTIFICATE =
      Check.of(
          "cluster-certificate",
          "warning: a [certificate of a control plane](docs/guides/kubernetes-upgrades.md#renewal-of-certificates) expires within 30 days");
  public static final Check CLUSTER_DNS =
      Check.of("cluster-dns", "pods lack [DNS](docs/reference/status.md#pod-network-and-clocks)")
          .reportedBy("`verify`, `status`");
  public static final Check CLUSTER_EDIT =
      Check.of(
          "cluster-edit",
          "the inventory has another name, role, network or DNS domain than a running node; a warning for another endpoint, unless it is a virtual address");
  public static final Check CLUSTER_MEMBER =
      Check.of(
          "cluster-member",
          "information: the machine is already in a cluster, and is left unchanged");
  public static final Check CLUSTER_NETWORKS =
      Check.of(
          "cluster-networks",
          "an address of the machine is in the network of the pods or services, or `cni0` is left over from another pod network");
  public static final Check CNI_CONFIGURATION =
      Check.of(
          "cni-configuration",
          "a file in /etc/cni/net.d sorts before that of Groundwork's pod network, and would be used instead; a warning on a member. With `cluster.network`, a warning for any such file on a new node");
  public static final Check CNI_PLUGINS =
      Check.of(
          "cni-plugins", "the programs come from archives, but none has the standard CNI plugins");
  public static final Check CONTAINERD_SETTINGS =
      Check.of(
          "containerd-settings",
          "`config.toml` is not valid TOML, or sets another socket; warning: `install` replaces some of its values");
  public static final Check CONTAINERD_VERSION =
      Check.of(
              "containerd-version",
              "containerd [cannot work](docs/reference/kubernetes.md#checks-of-the-container-runtime) with this Kubernetes; warning: it is older than those that its makers test with it")
          .acceptableWith("kubeadm");
  public static final Check CONTROL_PLANE_REBOOT =
      Check.of(
              "control-plane-reboot",
              "warning: Kubernetes has fewer than three control planes, and one will reboot")
          .reportedBy("`reboot`");
  public static final Check DOCKER_SETTINGS =
      Check.of("docker-settings", "Groundwork cannot add settings to /etc/docker/daemon.json");
  public static final Check END_OF_LIFE =
      Check.of(
          "end-of-life",
          "warning: this [series of Kubernetes](docs/guides/kubernetes.md#versions) gets no more fixes");
  public static final Check ETCD_VERSION =
      Check.of(
          "etcd-version",
          "warning: an upgrade takes etcd to 3.6 from a release before 3.5.26, or to 3.7 from one before 3.6.11");
  public static final Check IMAGES_AVAILABLE =
      Check.of(
              "images-available",
              "the node cannot get an image from an archive or a registry, or [the bundle](docs/guides/bundle.md) has none for its processor")
          .acceptableWith("kubeadm");
  public static final Check KERNEL_VERSION =
      Check.of("kernel-version", "the kernel is too old for this version of Kubernetes");
  public static final Check KUBELET_CERTIFICATE =
      Check.of(
              "kubelet-certificate",
              "warning: with `serverTLSBootstrap` or `kubelet-certificate-authority`, the API server cannot ask a kubelet")
          .reportedBy("`install`, `verify`, `status`");
  public static final Check KUBERNETES_VERSION =
      Check.of(
          "kubernetes-version",
          "a node [cannot be upgraded](docs/guides/kubernetes-upgrades.md) to the inventory's version");
  public static final Check MAC_UNIQUE =
      Check.of(
          "mac-unique",
          "two nodes have the same MAC on the card with their `address`, so Kubernetes would treat them as one node");
  public static final Check MANUAL_EDITS =
      Check.of(
              "manual-edits",
              "an upgrade would drop [an edit by hand](docs/reference/kubernetes.md#edits-by-hand-in-an-upgrade)")
          .acceptableWith("kubeadm");
  public static final Check MODULE =
      Check.of("module/…", "the kernel lacks a module that Kubernetes needs").acceptable();
  public static final Check NAME_SERVER =
      Check.of(
          "name-server",
          "warning: the node has no name server that pods can reach, so they resolve only the names of the cluster");
  public static final Check NETWORK_POLICY =
      Check.of("network-policy", "the default pod network ignores a NetworkPolicy")
          .acceptableWith("kubeadm")
          .reportedBy("`verify`, `status`");
  public static final Check NODE_DRAIN =
      Check.of(
              "node-drain",
              "the machine is a node of a Kubernetes cluster that the inventory does not describe, or lacks the role `kubeadm`; warning: an upgrade's [drain cannot finish](docs/guides/kubernetes-upgrades.md#drains-that-cannot-finish)")
          .reportedBy("`reboot`, `plan`, `install`");
  public static final Check ONE_RUNTIME =
      Check.of("one-runtime", "the machine has a second container runtime");
  public static final Check ORDINARY_PODS =
      Check.of("ordinary-pods", "warning: every node has a taint")
          .reportedBy("`install`, `verify`, `status`");
  public static final Check PLAIN_LOGIN =
      Check.of(
              "plain-login/…",
              "the login for [a registry](docs/guides/registries.md) would travel without TLS")
          .reportedBy("every command that reads the inventory")
          .acceptableWith("kubeadm");
  public static final Check POD_NETWORK =
      Check.of(
              "pod-network",
              "pods lack [routes or forwarding](docs/reference/status.md#pod-network-and-clocks)")
          .reportedBy("`verify`, `status`");
  public static final Check PREFLIGHT =
      Check.of(
              "preflight/…",
              "kubeadm's preflight reports an error, under kubeadm's name: processors, memory, ports, remains of an earlier cluster")
          .acceptable();
  public static final Check PRODUCT_UUID_UNIQUE =
      Check.of(
          "product-uuid-unique",
          "two nodes have the same UUID, so Kubernetes would treat them as one node");
  public static final Check REGISTRY =
      Check.of(
          "registry",
          "containerd would not read [`kubeadm.registries`](docs/guides/registries.md); warning: a registry does not answer, or Docker gets no proxy");
  public static final Check RESTORE_ETCD =
      Check.of(
              "restore-etcd",
              "warning: what [a restore of etcd](docs/runbooks/runbook-etcd.md) leaves out or costs")
          .reportedBy("`restore`");
  public static final Check RUNTIME_CHANGE =
      Check.of(
              "runtime-change",
              "another program would run instead of the new runtime; warning: the node has another runtime than the inventory")
          .acceptableWith("kubeadm");
  public static final Check RUNTIME_DOWNGRADE =
      Check.of(
              "runtime-downgrade",
              "the inventory has an older containerd, runc or CNI plugins than the node")
          .acceptableWith("kubeadm");
  public static final Check SAME_CLUSTER =
      Check.of("same-cluster", "a machine is a node of another cluster than the control plane");
  public static final Check VIRTUAL_ADDRESS =
      Check.of(
          "virtual-address",
          "[the virtual address](docs/guides/kubernetes-control-planes.md) is taken or in another subnet, or keepalived has another use");
  public static final Check WITHDRAWN_KEY =
      Check.of(
              "withdrawn-key-…",
              "the API server's [configuration for encryption](docs/guides/kubernetes-settings.md) no longer has a key that stored objects may need. The error names the entry for `accept`")
          .reportedBy("`plan`, `install`")
          .acceptableWith("kubeadm");

  @Override
  public String title() {
    return "Kubernetes' nodes";
  }
}
