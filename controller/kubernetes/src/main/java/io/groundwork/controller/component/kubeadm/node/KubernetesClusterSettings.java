package io.groundwork.controller.component.kubeadm.node;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;
import static java.util.Objects.requireNonNull;

import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Cidr;
import io.groundwork.inventory.value.PlainScalar;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of the Kubernetes cluster that Groundwork creates with kubeadm. */
public record KubernetesClusterSettings(
    @Setting(
            doc =
                "Address of the API server as HOST:PORT: a load balancer, or the virtual_address."
                    + " Required for several control planes. Default: the single control plane's address.")
        @OnChange(
            value = NO_RESTART,
            note = "A warning: only nodes that join use it.",
            see = "docs/guides/kubernetes.md#several-control-planes")
        @Nullable String endpoint,
    @Setting(
            doc =
                "Whether keepalived holds the endpoint's address on a control plane whose API server is ready.",
            value = "false")
        @OnChange(
            value = DEPENDS,
            note =
                "Added: keepalived starts, if the cluster has this endpoint. Removed: refused until you have disabled keepalived.",
            see = "docs/guides/kubernetes-control-planes.md")
        boolean virtualAddress,
    @Setting(doc = "Network of the pods.", value = "10.244.0.0/16") @OnChange(REFUSED)
        Cidr podNetwork,
    @Setting(doc = "Network of the services.", value = "10.96.0.0/16") @OnChange(REFUSED)
        Cidr serviceNetwork,
    @Setting(doc = "DNS domain of the services.", value = KubernetesClusterSettings.DOMAIN)
        @OnChange(REFUSED)
        String dnsDomain,
    @Setting(
            doc =
                "Manifest or chart of a pod network such as Calico, Flannel or Cilium. Default: routes"
                    + " between the nodes, for a small network without routers in between.")
        @OnChange(
            value = DEPENDS,
            note = "Added or removed: refused. Another manifest or chart: applied.",
            see = "docs/guides/kubernetes.md#pod-network")
        @Nullable NetworkSource network,
    @Setting(
            doc = "Registry for the images of Kubernetes.",
            value = KubernetesClusterSettings.REGISTRY)
        @OnChange(value = DEPENDS, note = "It counts when the cluster is created.")
        String imageRepository,
    @Setting(doc = "Settings of the API server.", value = "{}") ServerSettings apiServer,
    @Setting(doc = "Settings of the controller manager.", value = "{}")
        ServerSettings controllerManager,
    @Setting(doc = "Settings of the scheduler.", value = "{}") ServerSettings scheduler,
    @Setting(doc = "Settings of etcd.", value = "{}") EtcdSettings etcd,
    @Setting(doc = "Fields of the KubeProxyConfiguration, such as mode.", value = "{}")
        @OnChange(value = DEPENDS, note = "kube-proxy restarts, one node at a time.", see = GUIDE)
        Map<String, Object> proxy,
    @Setting(
            doc = "Archives of images that are imported on every node, for nodes without registry.",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Further images are imported.",
            see = "docs/guides/kubernetes.md#install-without-internet-access")
        List<SourceFile> images,
    @Setting(
            doc = "Your own manifests by name. They are applied in this order, and awaited.",
            value = "{}")
        @OnChange(
            value = DEPENDS,
            note = "Added or changed: applied. Removed: a warning, and its objects stay.",
            see = "docs/guides/kubernetes-manifests.md")
        Map<String, UserManifest> manifests) {

  /** The registry of the Kubernetes project. */
  public static final String REGISTRY = "registry.k8s.io";

  static final String DOMAIN = "cluster.local";
  static final String GUIDE = "docs/guides/kubernetes-settings.md";
  static final String CHARTS = "docs/guides/kubernetes-charts.md";

  /** The settings of a server of the control plane. */
  @OnChange(value = DEPENDS, note = "The server restarts, one node at a time.", see = GUIDE)
  public record ServerSettings(
      @Setting(doc = "Its arguments, without the leading dashes.", value = "{}")
          Map<String, String> arguments,
      @Setting(doc = "Files on your machine that the arguments name.", value = "[]")
          List<String> files,
      @Setting(doc = "Only for api_server: further names in its certificate.", value = "[]")
          List<String> names) {}

  /** kubeadm mounts no further files into etcd's pod. */
  @OnChange(value = DEPENDS, note = "etcd restarts, one node at a time.", see = GUIDE)
  public record EtcdSettings(
      @Setting(doc = "Its arguments, without the leading dashes.", value = "{}")
          Map<String, String> arguments) {}

  /** A file with its digest. */
  public record SourceFile(
      @Setting(doc = "Path, or file: or https: URL.", required = true) String file,
      @Setting(doc = "SHA-512 of the file, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the file, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download) {}

  /** A pod network. A valid one has either a file or a chart. */
  public record NetworkSource(
      @Setting(doc = "Path of a file or a folder, or file: or https: URL. Required without chart.")
          @Nullable String file,
      @Setting(doc = "Instead of file: a packaged Helm chart, as a path, or file: or https: URL.")
          @Nullable String chart,
      @Setting(doc = "Name of the chart's release.", value = NetworkSource.RELEASE)
          @OnChange(value = DEPENDS, note = "A second release beside the first.", see = CHARTS)
          String release,
      @Setting(doc = "Namespace of the chart's release. Default: default.")
          @OnChange(
              value = DEPENDS,
              note = "Refused until you have uninstalled the release.",
              see = CHARTS)
          @Nullable String namespace,
      @Setting(doc = "Values of the chart: a map, the path of a YAML file, or a list of these.")
          @OnChange(value = DEPENDS, note = "The release is upgraded.", see = CHARTS)
          @Nullable Object values,
      @Setting(doc = "Paths of the chart's values whose type may change.", value = "[]")
          List<String> accept,
      @Setting(doc = "SHA-512 of the file, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the file, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download) {
    public static final String RELEASE = "network";

    /**
     * Returns the same as an entry. The nodes and their pods are awaited instead of its workloads.
     */
    public UserManifest entry() {
      return new UserManifest(
          file, chart, namespace, values, false, sha512, sha256, download, accept, false);
    }
  }

  /** An entry of {@code manifests}. A valid one has either a file or a chart. */
  public record UserManifest(
      @Setting(doc = "Path of a file or a folder, or file: or https: URL. Required without chart.")
          @Nullable String file,
      @Setting(doc = "Instead of file: a packaged Helm chart, as a path, or file: or https: URL.")
          @OnChange(
              value = DEPENDS,
              note = "Changed: an upgrade. Removed: a warning, and the release stays.",
              see = CHARTS)
          @Nullable String chart,
      @Setting(doc = "Namespace of the chart's release. Default: default.")
          @OnChange(
              value = DEPENDS,
              note = "Refused until you have uninstalled the release.",
              see = CHARTS)
          @Nullable String namespace,
      @Setting(doc = "Values of the chart: a map, the path of a YAML file, or a list of these.")
          @OnChange(value = DEPENDS, note = "The release is upgraded.", see = CHARTS)
          @Nullable Object values,
      @Setting(
              doc = "Whether the CRDs in the chart's folders crds are left to others.",
              value = "false")
          @OnChange(value = DEPENDS, note = "The release is upgraded.", see = CHARTS)
          boolean skipCrds,
      @Setting(doc = "SHA-512 of the file, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the file, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download,
      @Setting(
              doc =
                  "StatefulSets of the file that may delete claims when they shrink, as NAMESPACE/NAME=REPLICAS. For a chart: the paths of values whose type may change.",
              value = "[]")
          List<String> accept,
      @Setting(doc = "Whether its workloads and Jobs are awaited.", value = "true") boolean wait_) {
    public boolean isChart() {
      return chart != null;
    }

    public String releaseNamespace() {
      return namespace == null ? "default" : namespace;
    }

    /** Returns the maps and the paths of {@code values}, of which later ones win. */
    public List<?> valueParts() {
      return (values instanceof List<?> list ? list.stream() : Stream.ofNullable(values))
          .filter(part -> !PlainScalar.EMPTY.equals(part))
          .toList();
    }

    /** Returns the file or the chart. */
    public SourceFile source() {
      return new SourceFile(requireNonNull(isChart() ? chart : file), sha512, sha256, download);
    }
  }

  /** Adds those of the bundle for a processor as uname names it, or for all if that is empty. */
  public List<SourceFile> images(Inventory inventory, String processor) {
    Path folder = inventory.bundle();
    List<SourceFile> all = new ArrayList<>(images);
    String prefix = "images/" + processor.replace("x86_64", "amd64").replace("aarch64", "arm64");
    for (var each : inventory.once(Bundle.ENTRIES).entrySet()) {
      if (folder != null && each.getKey().startsWith(prefix)) {
        String file = folder.resolve(each.getKey()).toString();
        all.add(new SourceFile(file, null, each.getValue().sha256(), DownloadPlace.HERE));
      }
    }
    return all;
  }

  /** Returns the charts of the pod network and of the manifests, by the names of their releases. */
  public Map<String, UserManifest> charts() {
    Map<String, UserManifest> charts = new LinkedHashMap<>(manifests);
    charts.values().removeIf(entry -> !entry.isChart());
    if (network != null && network.chart() != null) {
      charts.put(network.release(), network.entry());
    }
    return charts;
  }

  /** Checks whether the DNS domain differs from the one that kubeadm and charts assume. */
  public boolean hasOwnDomain() {
    return !dnsDomain.equals(DOMAIN);
  }

  /** Checks whether routes between the nodes connect the pods. */
  public boolean usesRoutes() {
    return network == null;
  }

  /** Returns the address that keepalived holds; empty without {@code virtual_address}. */
  public Optional<String> virtualIp() {
    return Optional.ofNullable(virtualAddress ? endpoint : null)
        .map(each -> each.replaceFirst(":\\d+$", ""));
  }
}
