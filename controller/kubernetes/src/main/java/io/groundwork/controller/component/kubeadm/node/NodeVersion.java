package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.ProgramVersion;
import io.groundwork.agent.resource.UpgradeRecord;
import io.groundwork.agent.resource.UpgradeRecord.Milestone;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The versions of Kubernetes that a member has, and how far its upgrade has come. They are read
 * from its files and programs, so that they are known while the API server restarts.
 */
public record NodeVersion(KubeNode node) {
  public static final ProgramVersion PACKAGED_KUBELET = new ProgramVersion("/usr/bin/kubelet");
  public static final ProgramVersion LINKED_KUBELET = new ProgramVersion("/usr/local/bin/kubelet");

  static final List<FileLines> IMAGES =
      Stream.of("apiserver", "controller-manager", "scheduler")
          .map(server ->
              new FileLines("/etc/kubernetes/manifests/kube-" + server + ".yaml", "    image: "))
          .toList();

  private static final Pattern VERSION =
      Pattern.compile("(?::|Kubernetes )v([0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4})");

  public static List<FactRequest<?>> requests() {
    List<FactRequest<?>> requests = new ArrayList<>(IMAGES);
    requests.addAll(List.of(PACKAGED_KUBELET, LINKED_KUBELET, EtcdUpgradeCheck.IMAGE));
    return requests;
  }

  public Version wanted() {
    return node.settings().version();
  }

  /** Returns the version of the installed kubelet, preferably that from the inventory's source. */
  public Optional<Version> kubelet() {
    return node.fromArchives()
        ? version(LINKED_KUBELET).or(() -> version(PACKAGED_KUBELET))
        : version(PACKAGED_KUBELET).or(() -> version(LINKED_KUBELET));
  }

  /** Returns the versions in the manifests of the control plane; none for a worker. */
  List<Version> servers() {
    return IMAGES.stream().flatMap(image -> version(image).stream()).toList();
  }

  /** Returns the record of an unfinished upgrade. The preflight refuses one that is unreadable. */
  public Optional<UpgradeRecord> record() {
    try {
      return node.installed().kubernetesUpgrade();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the version from which an upgrade starts, or has started; empty if it is unknown. */
  public Optional<Version> oldest() {
    return record()
        .map(record -> Version.parse(record.from()))
        .or(() -> installed().min(Comparator.naturalOrder()));
  }

  /** Returns the highest version that a part of the node may have; empty if it is unknown. */
  public Optional<Version> newest() {
    return Stream.concat(installed(), record().map(record -> Version.parse(record.to())).stream())
        .max(Comparator.naturalOrder());
  }

  private Stream<Version> installed() {
    return Stream.concat(kubelet().stream(), servers().stream());
  }

  /** Checks whether anything of an upgrade is left to do on this node. */
  public boolean needsUpgrade() {
    return node.isMember()
        && (record().isPresent() || installed().anyMatch(this::isOlderThanWanted));
  }

  /**
   * Checks whether kubeadm has yet to upgrade the servers of a control plane, or to finish that.
   */
  public boolean needsServerUpgrade() {
    return node.isMember()
        && node.settings().controlPlane()
        && record()
            .map(record -> !record.hasReached(wanted().text(), Milestone.CONFIGURED))
            .orElseGet(() -> servers().stream().anyMatch(this::isOlderThanWanted));
  }

  private boolean isOlderThanWanted(Version version) {
    return version.compareTo(wanted()) < 0;
  }

  private Optional<Version> version(FactRequest.OfText request) {
    return content(request)
        .map(VERSION::matcher)
        .filter(Matcher::find)
        .map(found -> Version.parse(found.group(1)));
  }

  public Optional<String> content(FactRequest.OfText request) {
    return node.facts().text(request);
  }
}
