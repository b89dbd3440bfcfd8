package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;

/** Where Kubernetes and Docker publish their packages, as values of the settings. */
public final class OfficialRepositories {
  public static final String KUBERNETES_URL =
      "https://pkgs.k8s.io/core:/stable:/v{minor}/{format}/";

  /**
   * The same key signs all versions and both formats. The copies in the directories of old versions
   * are not renewed when they expire.
   */
  public static final String KUBERNETES_KEY =
      "https://pkgs.k8s.io/core:/stable:/v" + KubernetesMinorVersion.NEWEST + "/deb/Release.key";

  /** Docker no longer builds for centos/8, and has rhel/7 only for s390x. */
  public static final String DOCKER_URL =
      "https://download.docker.com/linux/{el}/$releasever/$basearch/stable";

  public static final String DOCKER_KEY = "https://download.docker.com/linux/{el}/gpg";

  private OfficialRepositories() {}
}
