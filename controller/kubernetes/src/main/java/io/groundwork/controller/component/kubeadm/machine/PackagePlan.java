package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Repository;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.PackageSource;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive.Name;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the packages to install: missing tools and kernel modules, a container runtime if
 * there is none, and the Kubernetes programs, held at exactly the configured version, unless they
 * come from archives.
 */
public record PackagePlan(KubeNode kubeNode) {
  /** Only Docker's repository has containerd for dnf and yum. */
  static final String DOCKERS_CONTAINERD = "containerd.io";

  private static final List<Name> KUBERNETES = List.of(Name.KUBELET, Name.KUBEADM, Name.KUBECTL);

  /** The standard kernel of EL10 and later, with the version of its packages as the group. */
  private static final Pattern EL10_KERNEL =
      Pattern.compile(
          "(.+\\.el[1-9]\\d(?:_\\d+)?(?:\\.\\d+)*)\\.(?:x86_64|x86_64_v2|aarch64|ppc64le|s390x)");

  /**
   * @param isReverted whether they are taken back. A node may have Docker's repository from the
   *     time before its containerd came from an archive
   */
  public List<Resource> all(boolean isReverted) {
    List<Resource> work = new ArrayList<>(repositories(isReverted || needsDockers()));
    // Also if nothing is missing, because the resource tracks packages of earlier runs by this
    // name.
    work.add(new Packages(KubeNode.NAME, wanted()));
    return work;
  }

  public List<Repository> repositories() {
    return repositories(needsDockers());
  }

  private boolean needsDockers() {
    return kubeNode.usesDocker() || kubeNode.settings().archive(Name.CONTAINERD).isEmpty();
  }

  private List<Repository> repositories(boolean withDockers) {
    List<Repository> all = new ArrayList<>();
    PackageSource kubernetes = kubeNode.settings().repository();
    if (kubernetes != null) {
      all.add(repository(PackageSource.NAME, kubernetes));
    }
    PackageSource docker = kubeNode.settings().dockerRepository();
    if (docker != null && withDockers && !usesApt()) {
      all.add(repository(PackageSource.DOCKER, docker));
    }
    return all;
  }

  private Repository repository(String name, PackageSource source) {
    String key = source.key() == null ? "" : filledIn(source.key());
    return new Repository(name, filledIn(source.url()), key, source.suites(), source.components());
  }

  private String filledIn(String url) {
    boolean isEl7 = kubeNode.facts().os().getOrDefault("VERSION_ID", "").matches("7(\\..*)?");
    return url.replace("{el}", isEl7 ? "centos" : "rhel")
        .replace("{minor}", "1." + kubeNode.minorVersion().minor())
        .replace("{format}", usesApt() ? "deb" : "rpm");
  }

  List<Wanted> wanted() {
    List<Wanted> wanted = new ArrayList<>();
    RequiredTools.missing(kubeNode).forEach(name -> wanted.add(Wanted.any(name)));
    kernelModules().ifPresent(wanted::add);
    runtime().ifPresent(name -> wanted.add(Wanted.any(name)));
    RuntimeEntry.packages(kubeNode).forEach(each -> wanted.add(each.wanted()));
    if (!kubeNode.fromArchives()) {
      // An operator needs crictl while the API is down, but a mirror may lack it from 1.32 on.
      boolean isOffered = repositories().stream().anyMatch(r -> r.url().contains("//pkgs.k8s.io/"));
      if ((kubeNode.minorVersion().asksForCrictl() || isOffered) && !kubeNode.usesDocker()) {
        wanted.add(Wanted.any("cri-tools"));
      }
      wanted.addAll(kubernetes());
    }
    return wanted;
  }

  List<Wanted> kubernetes() {
    String version = kubeNode.settings().version().text();
    return KUBERNETES.stream().map(name -> new Wanted(name.text(), version, true)).toList();
  }

  /**
   * Returns the package with the modules for packet filters, which images of EL10 lack. Without the
   * version, dnf would install it for the newest kernel instead of the running one.
   */
  Optional<Wanted> kernelModules() {
    Matcher kernel = EL10_KERNEL.matcher(kubeNode.facts().kernel());
    return kernel.matches()
            && !kubeNode.isContainer()
            && !kubeNode.hasModule("br_netfilter")
            && !kubeNode.accepts(KubeadmChecklist.MODULE.about("br_netfilter"))
        ? Optional.of(new Wanted("kernel-modules-extra", kernel.group(1), false))
        : Optional.empty();
  }

  /** Returns the runtime's package; empty if a runtime is installed or the inventory names one. */
  private Optional<String> runtime() {
    if (kubeNode.usesDocker()) {
      return kubeNode.hasProgram("dockerd")
          ? Optional.empty()
          : Optional.of(usesApt() ? "docker.io" : "docker-ce");
    }
    return kubeNode.settings().archive(Name.CONTAINERD).isPresent()
            || kubeNode.settings().runtimePackages().containsKey("containerd")
            || kubeNode.hasProgram("containerd")
        ? Optional.empty()
        : Optional.of(usesApt() ? "containerd" : DOCKERS_CONTAINERD);
  }

  boolean usesApt() {
    return kubeNode.facts().traits().packageManager().equals("apt");
  }
}
