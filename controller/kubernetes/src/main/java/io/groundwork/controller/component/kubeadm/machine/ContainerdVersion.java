package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive.Name;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Compares a node's container runtime with its Kubernetes, and with the runtime that it has. */
public record ContainerdVersion(NodeRuntime runtime, NodeQueries nodeQueries, Findings findings) {

  /** The oldest for each minor version of Kubernetes, from containerd's RELEASES.md. */
  private static final NavigableMap<Integer, String> OLDEST =
      new TreeMap<>(
          Map.of(
              26, "1.6.15", 30, "1.6.28", 31, "1.6.34", 32, "1.6.36", 34, "1.6.39", 35, "1.7.28",
              36, "2.2.0"));

  private static final Pattern NUMBER = Pattern.compile("\\d+\\.\\d+\\.\\d+");
  private static final int VERSION_MILLIS = 30_000;

  /**
   * @param packages the versions of those that the node would get
   */
  void check(Map<String, String> packages) {
    KubeNode node = runtime.node();
    List<RuntimeEntry> coming =
        node.isMember() ? runtime.due() : RuntimeEntry.of(runtime.planContext(), node);
    if (node.isMember() && !runtime.isUnfinished()) {
      coming.forEach(this::refuseDowngrade);
    }
    if (node.usesDocker()) {
      return;
    }
    var entry = coming.stream().filter(each -> each.name() == Name.CONTAINERD).findFirst();
    String offered =
        packages.getOrDefault(
            "containerd", packages.getOrDefault(PackagePlan.DOCKERS_CONTAINERD, ""));
    Optional<Version> version =
        entry.isPresent()
            ? number(entry.get().version())
            : node.hasProgram("containerd") ? present(Name.CONTAINERD) : number(offered);
    boolean isUpgraded = isManagedMember() && new NodeVersion(node).needsUpgrade();
    version.ifPresent(each -> compare(each, !node.isMember() || entry.isPresent() || isUpgraded));
  }

  private boolean isManagedMember() {
    return runtime.node().isMember() && runtime.node().settings().cluster() != null;
  }

  private void refuseDowngrade(RuntimeEntry entry) {
    Version wanted = number(entry.version()).orElse(null);
    Version present = present(entry.name()).orElse(null);
    if (wanted != null && present != null && wanted.compareTo(present) < 0) {
      AcceptedLimitations.reportLimitation(
          findings,
          runtime.node().host(),
          KubeadmChecklist.RUNTIME_DOWNGRADE,
          "the node has %s %s, the inventory has %s"
              .formatted(entry.name().text(), present, wanted),
          "an older version may not read what the newer one has stored",
          "Name version " + present + " or later.");
    }
  }

  /**
   * The kubelet knows version 1 of the CRI from 1.23 on, and no other from 1.26 on. containerd
   * knows it from 1.6 on, and no other from 2.0 on.
   *
   * @param isNew whether the run would bring this pair about
   */
  private void compare(Version version, boolean isNew) {
    KubeNode node = runtime.node();
    HostCheck check = new HostCheck(findings, node.name(), KubeadmChecklist.CONTAINERD_VERSION);
    int minor = node.minorVersion().minor();
    // The runtime changes before Kubernetes does.
    Optional<Version> before =
        isManagedMember() ? new NodeVersion(node).oldest() : Optional.empty();
    Map.Entry<Integer, String> oldest = OLDEST.floorEntry(minor);
    String pair = "Kubernetes 1." + minor + " would run with containerd " + version;
    if (isNew && version.atLeast("2.0") && before.map(v -> v.number(1)).orElse(minor) < 23) {
      check.error(
          "containerd " + version + " would run below a Kubernetes older than 1.23",
          "they have no version of the CRI in common",
          "Name a containerd 1.7 in kubeadm.archives or kubeadm.runtime_packages, until the node has 1.23.");
    } else if (isNew && minor >= 26 && !version.atLeast("1.6")) {
      check.error(pair, "they have no version of the CRI in common", advice());
    } else if (isNew && minor >= 39 && !version.atLeast("2.0")) {
      String why = "its kubelet is announced not to start with containerd 1";
      AcceptedLimitations.reportLimitation(
          findings, node.host(), KubeadmChecklist.CONTAINERD_VERSION, pair, why, advice());
    } else if (oldest != null && !version.atLeast(oldest.getValue())) {
      check.warning(
          "containerd " + version + " is older than " + oldest.getValue(),
          "its makers test no older one with Kubernetes 1." + minor,
          node.isMember() && !isManagedMember()
              ? "Upgrade containerd on the host; drain a running node first."
              : "Name a newer one in kubeadm.archives or kubeadm.runtime_packages: docs/guides/kubernetes-runtime.md.");
    }
  }

  private String advice() {
    return "Name a newer package in kubeadm.runtime_packages, or put these entries into kubeadm.archives: "
        + String.join(", ", ContainerdRelease.archives(runtime.node().facts().arch()))
        + ".";
  }

  /** An archive's program takes the place of a package's, which stays installed. */
  private Optional<Version> present(Name name) {
    KubeNode node = runtime.node();
    String program = node.has(name.mainProgram()) ? name.mainProgram() : name.text();
    var query = new NodeQuery.Output(List.of(program, "--version"), VERSION_MILLIS);
    return number(nodeQueries.ask(node.name(), query).mapOrElse(Answer.Text::text, ""));
  }

  /** Later lines have the versions of other things. */
  private static Optional<Version> number(String text) {
    return text.lines()
        .limit(1)
        .flatMap(line -> NUMBER.matcher(line).results())
        .map(found -> Version.parse(found.group()))
        .findFirst();
  }
}
