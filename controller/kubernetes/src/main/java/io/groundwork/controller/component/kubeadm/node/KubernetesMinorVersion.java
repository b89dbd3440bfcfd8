package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.inventory.value.Version;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A minor version of Kubernetes, and what depends on it.
 *
 * <p>Sources. Last patches: the release pages (kubernetes.io/releases/patch-releases) of versions
 * that have reached their end of life. Sandbox images: PauseVersion in cmd/kubeadm/app/constants of
 * each version. Kernels: the validators of kubeadm's system verification
 * (k8s.io/system-validators).
 *
 * @param minor 21 for 1.21
 * @param lastPatch of a version that has reached its end of life; -1 if more may follow
 * @param pause the tag of the sandbox image
 */
public record KubernetesMinorVersion(int minor, int lastPatch, String pause) {
  private static final List<KubernetesMinorVersion> KNOWN =
      List.of(
          new KubernetesMinorVersion(21, 14, "3.4.1"),
          new KubernetesMinorVersion(22, 17, "3.5"),
          new KubernetesMinorVersion(23, 17, "3.6"),
          new KubernetesMinorVersion(24, 17, "3.7"),
          new KubernetesMinorVersion(25, 16, "3.8"),
          new KubernetesMinorVersion(26, 15, "3.9"),
          new KubernetesMinorVersion(27, 16, "3.9"),
          new KubernetesMinorVersion(28, 15, "3.9"),
          new KubernetesMinorVersion(29, -1, "3.9"),
          new KubernetesMinorVersion(30, -1, "3.9"),
          new KubernetesMinorVersion(31, -1, "3.10"),
          new KubernetesMinorVersion(32, -1, "3.10"),
          new KubernetesMinorVersion(33, -1, "3.10"),
          new KubernetesMinorVersion(34, -1, "3.10.1"),
          new KubernetesMinorVersion(35, -1, "3.10.1"),
          new KubernetesMinorVersion(36, -1, "3.10.2"),
          new KubernetesMinorVersion(37, -1, "3.10.2"),
          new KubernetesMinorVersion(38, -1, "3.10.2"));

  private static final KubernetesMinorVersion LAST = KNOWN.get(KNOWN.size() - 1);

  /** Accepted with a warning. */
  private static final KubernetesMinorVersion OBSOLETE = new KubernetesMinorVersion(20, 15, "3.2");

  /** The release for new clusters with control groups of version 1, as on a stock EL8. */
  public static final String SUGGESTED_FOR_CGROUP_1 = "1.34.13";

  /** The newest series that has run on nodes; docs/limits.md says how far. */
  public static final String TESTED = "1.37";

  public static final String OLDEST_KERNEL = "3.10";
  public static final String OLDEST = "1." + KNOWN.get(0).minor();
  public static final String NEWEST = "1." + LAST.minor();

  /**
   * Returns the entry for a version; empty if it is not supported. A later one is treated like the
   * newest.
   */
  public static Optional<KubernetesMinorVersion> of(Version version) {
    if (version.number(0) != 1) {
      return Optional.empty();
    }
    if (version.number(1) > LAST.minor()) {
      return Optional.of(new KubernetesMinorVersion(version.number(1), -1, LAST.pause()));
    }
    return version.number(1) == OBSOLETE.minor()
        ? Optional.of(OBSOLETE)
        : KNOWN.stream().filter(l -> l.minor() == version.number(1)).findFirst();
  }

  /**
   * Returns the release for new clusters: the newest tested series while it gets fixes, and then
   * the oldest with four months of fixes left. By Kubernetes' schedule, it has had its fourth
   * patch.
   */
  public static String suggested(YearMonth now) {
    KubernetesMinorVersion tested = known(Version.parse(TESTED));
    long monthsOver = tested.endOfLife().until(now, ChronoUnit.MONTHS);
    long later = monthsOver <= 0 ? 0 : Math.ceilDiv(monthsOver + 4, 4);
    return "1." + (tested.minor() + later) + ".4";
  }

  public static String suggested() {
    return suggested(YearMonth.now(ZoneOffset.UTC));
  }

  /** Returns the entry for a version that has been validated. */
  static KubernetesMinorVersion known(Version version) {
    return of(version)
        .orElseThrow(
            () -> new IllegalArgumentException("Kubernetes " + version + " is not supported"));
  }

  /** Checks whether the version is only for tests, because it has not been maintained for long. */
  public boolean isObsolete() {
    return equals(OBSOLETE);
  }

  public boolean isNewerThanKnown() {
    return minor > LAST.minor();
  }

  /**
   * Returns the month in which the fixes are scheduled to end. Since 1.20, a series has ended every
   * four months, give or take a last patch, so later ones need no entry.
   */
  public YearMonth endOfLife() {
    return YearMonth.of(2022, 2).plusMonths(4L * (minor - 20));
  }

  /** Checks whether the kubelet refuses control groups of version 1. */
  public boolean needsCgroup2() {
    return minor >= 35;
  }

  /** Checks whether the kubelet is known to run on version 1 with {@code failCgroupV1: false}. */
  public boolean hasCgroup1Override() {
    return minor <= 37;
  }

  /** Returns the oldest kernel that this version's system verification accepts. */
  public String oldestKernel() {
    return minor >= 34 ? OLDEST_KERNEL : supportedKernel();
  }

  /** Returns the oldest kernel of which it does not warn. */
  public String supportedKernel() {
    return minor >= 32 ? "4.19" : OLDEST_KERNEL;
  }

  /** Checks whether Docker is supported; dockershim was removed in 1.24. */
  public boolean supportsDocker() {
    return minor < 24;
  }

  boolean swapIsError() {
    return minor <= 27;
  }

  /**
   * Checks whether kubeadm requires bridge netfilter; from 1.30 on it requires only IPv4
   * forwarding.
   */
  boolean asksForBridgeNetfilter() {
    return minor <= 29;
  }

  boolean asksForConntrack() {
    return minor < 32;
  }

  /** Checks whether a missing crictl is an error; from 1.32 on kubeadm does not need it. */
  boolean crictlIsError() {
    return minor <= 30;
  }

  public boolean asksForCrictl() {
    return minor <= 31;
  }

  /**
   * Returns the newest version of kubeadm's configuration format that all releases of this minor
   * version read.
   */
  public String configVersion() {
    String version = minor <= 21 ? "v1beta2" : minor <= 30 ? "v1beta3" : "v1beta4";
    return "kubeadm.k8s.io/" + version;
  }
}
