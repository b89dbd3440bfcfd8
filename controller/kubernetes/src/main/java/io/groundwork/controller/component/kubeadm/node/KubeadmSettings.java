package io.groundwork.controller.component.kubeadm.node;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.POD_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Cidr;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The settings of a machine that will be a Kubernetes node. */
public record KubeadmSettings(
    @Setting(
            doc = "Kubernetes version with patch version, for example 1.29.6; 1.21 or later.",
            required = true)
        @OnChange(
            value = DEPENDS,
            note =
                "With cluster: an upgrade. A lower version, or a skipped minor version: refused. Without cluster, nodes that have joined one do not change.",
            see = "docs/guides/kubernetes-upgrades.md")
        Version version,
    @Setting(
            doc = "Container runtime: containerd, or docker (20.10) for Kubernetes below 1.24.",
            value = "containerd")
        @OnChange(
            value = DEPENDS,
            note = "Applied to machines that have not joined a cluster.",
            see = "docs/guides/kubernetes.md")
        Runtime runtime,
    @Setting(
            doc = "Programs as files instead of packages, for machines without internet access.",
            value = "[]")
        @OnChange(
            value = DEPENDS,
            note =
                "Applied to machines that have not joined a cluster. Members get helm and crictl at once, containerd, runc and cni-plugins with a drain, and kubeadm, kubelet and kubectl with their next upgrade.",
            see = "docs/guides/kubernetes.md#install-without-internet-access")
        List<ProgramArchive> archives,
    @Setting(
            doc =
                "Versions of the packages of containerd, runc and cni-plugins, which are then held. Default: any version.",
            value = "{}")
        @OnChange(
            value = DEPENDS,
            note =
                "Members of the cluster are drained and changed. A removed entry changes nothing.",
            see = "docs/guides/kubernetes-runtime.md")
        Map<String, String> runtimePackages,
    @Setting(doc = "Source of the Kubernetes packages. Default: the node's own repositories.")
        @OnChange(
            value = DEPENDS,
            note =
                "Applied to machines that have not joined a cluster. Members get it with their next upgrade.",
            see = "docs/guides/kubernetes.md#package-sources")
        @Nullable PackageSource repository,
    @Setting(
            doc =
                "Docker's repository, which has containerd for dnf and yum. Not used with apt, or with an archive of containerd.")
        @OnChange(
            value = DEPENDS,
            note =
                "Applied to machines that have not joined a cluster. Members get it with their next upgrade.",
            see = "docs/guides/kubernetes.md#package-sources")
        @Nullable PackageSource dockerRepository,
    @Setting(doc = "Sandbox (pause) image. Default: the image of this Kubernetes version.")
        @OnChange(
            value = DEPENDS,
            note = "Applied to machines that have not joined a cluster.",
            see = "docs/guides/kubernetes.md")
        @Nullable String sandboxImage,
    @Setting(doc = "Mirrors, CAs and logins, by the registry's HOST[:PORT].", value = "{}")
        @OnChange(
            value = DEPENDS,
            note = "containerd restarts for a login; pods go on.",
            see = "docs/guides/registries.md")
        Map<String, RegistrySettings> registries,
    @Setting(doc = "The cluster to create. Default: the machines are only prepared for kubeadm.")
        @OnChange(
            value = DEPENDS,
            note = "Added: the cluster is created.",
            see = "docs/guides/kubernetes.md")
        @Nullable KubernetesClusterSettings cluster,
    @Setting(doc = "Workers that are drained together: a number, or a share as 20%.", value = "1")
        @OnChange(value = NO_RESTART, see = "docs/guides/kubernetes-rounds.md")
        String atOnce,
    @Setting(doc = "Role of the node: control-plane or worker.", value = "worker", hostOnly = true)
        @OnChange(REFUSED)
        Node node,
    @Setting(doc = "Whether a control plane takes ordinary pods.", value = "false")
        @OnChange(
            value = NO_RESTART,
            note = "The control plane's taint is removed, or put back. Running pods stay.",
            see = "docs/guides/kubernetes-control-planes.md#ordinary-pods")
        boolean workloads,
    @Setting(doc = "Labels of the node in the cluster.", value = "{}")
        @OnChange(value = NO_RESTART, note = "Added and removed.")
        Map<String, String> labels,
    @Setting(
            doc = "Taints of the node, as KEY=VALUE:EFFECT, which keep other pods away.",
            value = "[]")
        @OnChange(
            value = POD_RESTART,
            note = "This concerns only the pods of the host's roles, which tolerate its taints.")
        List<String> taints,
    @Setting(doc = "Fields of the KubeletConfiguration, such as maxPods.", value = "{}")
        @OnChange(
            value = DEPENDS,
            note = "The kubelet restarts, one node at a time.",
            see = KubernetesClusterSettings.GUIDE)
        Map<String, Object> kubelet,
    @Setting(doc = "Flags of the kubelet, without the leading dashes.", value = "{}")
        @OnChange(value = DEPENDS, note = "As for kubelet.", see = KubernetesClusterSettings.GUIDE)
        Map<String, String> kubeletArguments,
    @Setting(
            doc = "Network of the pods on this node. Only without a manifest for the pod network.",
            hostOnly = true)
        @OnChange(REFUSED)
        @Nullable Cidr pods) {

  /** The container runtime. */
  @SuppressWarnings("JavaLangClash") // Named like its setting.
  public enum Runtime {
    CONTAINERD,
    DOCKER
  }

  /** The role of a node. */
  public enum Node {
    CONTROL_PLANE,
    WORKER
  }

  /** Returns the archive configured for a program, if any. */
  public Optional<ProgramArchive> archive(ProgramArchive.Name name) {
    return archives.stream().filter(a -> a.name() == name).findFirst();
  }

  /** Checks whether Kubernetes comes from archives. Other programs may accompany packages, too. */
  public boolean fromArchives() {
    return archives.stream().anyMatch(a -> a.name().ofKubernetes());
  }

  /** Returns the archives to install on this node. Only control planes run helm. */
  public List<ProgramArchive> archivesOfNode() {
    return archives.stream()
        .filter(a -> controlPlane() || a.name() != ProgramArchive.Name.HELM)
        .toList();
  }

  public boolean takesOrdinaryPods() {
    return !controlPlane() || workloads;
  }

  public boolean controlPlane() {
    return node == Node.CONTROL_PLANE;
  }

  /** A repository of Kubernetes or Docker, or a mirror of it. */
  public record PackageSource(
      @Setting(
              doc =
                  "http:, https: or file: URL of the repository, as seen from the nodes. {minor} stands for 1.34, for"
                      + " example, {format} for deb or rpm, and {el} for centos on EL7 and rhel later.",
              required = true)
          String url,
      @Setting(
              doc =
                  "Public signing keys: their https: or file: URL, or their text, \"${file:PATH}\"."
                      + " Without a key, packages are not verified.")
          @Nullable String key,
      @Setting(doc = "For apt: the suites; / for a flat repository.", value = "[/]")
          List<String> suites,
      @Setting(doc = "For apt: the components; none for a flat repository.", value = "[]")
          List<String> components) {

    /** The repository's name on the nodes, and in {@code accept}. */
    public static final String NAME = "kubernetes";

    /** The same for Docker's repository. */
    public static final String DOCKER = "kubernetes-runtime";
  }

  /** A file in the inventory that contains one or more programs. */
  public record ProgramArchive(
      @Setting(
              doc =
                  "Program: kubeadm, kubelet, kubectl, cni-plugins, containerd, runc, crictl or helm.",
              required = true)
          Name name,
      @Setting(
              doc = "The program, or a tarball with it: a path, or a file: or https: URL.",
              required = true)
          String archive,
      @Setting(doc = "SHA-512 of the file, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the file, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download,
      @Setting(doc = "Version of the program, if the file name does not contain it.")
          @Nullable String version) {

    private static final Pattern VERSION =
        Pattern.compile("(?<![0-9.])v?([0-9]+\\.[0-9]+\\.[0-9]+)");

    /** The programs that can come from a file. */
    public enum Name {
      KUBEADM,
      KUBELET,
      KUBECTL,
      CNI_PLUGINS,
      CONTAINERD,
      RUNC,
      CRICTL,
      HELM;

      /** Returns the name in the inventory, and of the directory below /opt. */
      public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
      }

      /** Checks whether the program is released with Kubernetes, and has its version. */
      public boolean ofKubernetes() {
        return this == KUBEADM || this == KUBELET || this == KUBECTL;
      }

      public boolean ofRuntime() {
        return this == CONTAINERD || this == RUNC || this == CNI_PLUGINS;
      }

      /** Returns the link that shows which version a node has. */
      public String mainProgram() {
        return directory() + "/" + (this == CNI_PLUGINS ? "bridge" : text());
      }

      /** Returns the programs to link; an empty list means all in the tarball. */
      public List<String> programs() {
        return this == CNI_PLUGINS || this == CONTAINERD ? List.of() : List.of(text());
      }

      /** Returns the directory for the links, where the programs are expected. */
      public String directory() {
        return this == CNI_PLUGINS ? "/opt/cni/bin" : "/usr/local/bin";
      }
    }

    /** Returns the version, also if only a folder has it, as in the URL of runc. */
    public Optional<Version> release() {
      String inFolder = archive.replaceFirst(".*/v([0-9.]+)/[^/]*$|.*", "$1");
      return Optional.ofNullable(
          Version.tryParse(effectiveVersion().isEmpty() ? inFolder : effectiveVersion()));
    }

    /** Returns the version from the inventory or the file's name; empty if neither has one. */
    public String effectiveVersion() {
      if (version != null) {
        return version;
      }
      Matcher found = VERSION.matcher(archive.substring(archive.lastIndexOf('/') + 1));
      return found.find() ? found.group(1) : "";
    }
  }
}
