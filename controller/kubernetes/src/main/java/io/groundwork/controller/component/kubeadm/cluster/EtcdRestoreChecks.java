package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.EtcdAnswer.NodeFiles;
import io.groundwork.agent.resource.kubernetes.EncryptionConfiguration;
import io.groundwork.agent.resource.kubernetes.EncryptionKeys;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Optional;

/**
 * Compares a backup of etcd with the machines: their cluster, their addresses and their version.
 */
record EtcdRestoreChecks(EtcdRestore restore) {
  private static final String UNKNOWN = "an unknown version";

  /**
   * A lone control plane may have another CA, because an install creates a new cluster on a new
   * system.
   */
  Optional<Issue> refusal(String cluster) {
    PlanContext hosts = restore.hosts();
    List<String> foreign =
        KubeNode.all(hosts).stream().filter(restore::isForeign).map(KubeNode::name).toList();
    boolean isAlone = hosts.inventory().with(KubeNode.NAME).size() == 1;
    if ((!foreign.isEmpty() && !isAlone)
        || (!restore.rebuilt().isEmpty() && !cluster.equals(hosts.inventory().cluster()))) {
      return refuse(
          "the backup is of another cluster: "
              + (foreign.isEmpty()
                  ? cluster
                  : "its CA is not that of " + Format.shortList(foreign)),
          "Use the inventory and a backup of the same cluster. To give up the present cluster, run 'groundwork reset --delete-data "
              + hosts.inventory().cluster()
              + "' first.");
    }
    for (KubeNode node : restore.rebuilt()) {
      NodeFiles own = restore.saved().get(node.name());
      if (own == null) {
        return refuse(
            "the backup lacks the files of " + node.name() + ", which has none of its own",
            "Leave it out of the inventory, and switch it off. Run the command again with --gone "
                + node.name()
                + ", then put it back and run install.");
      }
      if (node.facts().addresses().stream()
          .noneMatch(address ->
              EtcdRestore.peerUrl(own).contains("//" + IpAddresses.endpoint(address, 2380)))) {
        return refuse(
            "the certificates of "
                + node.name()
                + " are for "
                + EtcdRestore.peerUrl(own)
                + ", an address that it does not have",
            "Give the machine its former address, then run the command again.");
      }
    }
    return otherVersion();
  }

  /**
   * The snapshot has the versions of kube-proxy and CoreDNS, and objects in the forms of its
   * release.
   */
  private Optional<Issue> otherVersion() {
    List<String> versions = savedVersions();
    for (KubeNode node : restore.controlPlanes()) {
      boolean isRebuilt = restore.rebuilt().contains(node);
      String version =
          isRebuilt ? node.settings().version().text() : version(restore.present(node));
      if (!versions.contains(version) && !(restore.rebuilt().isEmpty() && canRead(version))) {
        return refuse(
            "the backup is of Kubernetes "
                + String.join(" and ", versions)
                + ", but "
                + node.name()
                + (isRebuilt ? " would get " : " has ")
                + version,
            isRebuilt
                ? "Set components.kubeadm.version to "
                    + versions.get(0)
                    + ", restore, and upgrade afterwards."
                : canRead(version)
                    ? "Leave the new systems out of the inventory, and switch them off. Run the command again with their names in --gone, then put them back and run install."
                    : "Use a backup of this minor version or of the one before. Or give all nodes a new system, and restore with the inventory from the backup.");
      }
    }
    return Optional.empty();
  }

  private List<String> savedVersions() {
    return restore.saved().values().stream().map(EtcdRestoreChecks::version).distinct().toList();
  }

  /** An API server reads the objects of the minor version before its own, as in every upgrade. */
  private boolean canRead(String installed) {
    return !installed.equals(UNKNOWN)
        && savedVersions().stream()
            .allMatch(saved ->
                !saved.equals(UNKNOWN)
                    && List.of(0, 1)
                        .contains(
                            Version.parse(installed).number(1) - Version.parse(saved).number(1)));
  }

  /** Warns of a backup that passes these checks with another version than the installed one. */
  Optional<Finding> versionWarning() {
    KubeNode first = restore.controlPlanes().get(0);
    String installed = version(restore.present(first));
    return !restore.rebuilt().isEmpty() || savedVersions().contains(installed)
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                first.name(),
                KubeadmChecklist.RESTORE_ETCD,
                "the backup is of Kubernetes "
                    + String.join(" and ", savedVersions())
                    + ", and the nodes keep "
                    + installed,
                "kube-proxy, CoreDNS and kubeadm's configuration go back to the backup's version, whose images the nodes need",
                "Afterwards, run install if the inventory sets arguments. Then run as root on "
                    + first.name()
                    + ": kubeadm upgrade apply v"
                    + installed));
  }

  /** Warns of keys that were withdrawn since the backup. */
  Optional<Finding> keyWarning() {
    List<String> lost =
        restore.controlPlanes().stream()
            .map(node -> keys(restore.files(node)))
            .flatMap(own -> restore.saved().values().stream().map(old -> keys(old).missingIn(own)))
            .flatMap(List::stream)
            .distinct()
            .toList();
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                null,
                KubeadmChecklist.RESTORE_ETCD,
                "encryption-provider-config lacks the backup's " + String.join(", ", lost),
                "Secrets that were written with it cannot be read",
                "First add it after the present keys, and run install. If the API is down, add it to that file on each control plane, too."));
  }

  private static EncryptionConfiguration keys(NodeFiles files) {
    String path = EncryptionKeys.file(files.manifest(ProgramSettings.API_SERVER).text());
    return new EncryptionConfiguration(files.text(path));
  }

  static Optional<Issue> refuse(String why, String next) {
    return Optional.of(new Issue(EtcdRestore.REFUSED, why, "Nothing was changed. " + next));
  }

  private static String version(NodeFiles files) {
    return EtcdRestore.tag(files.manifest("kube-apiserver")).orElse(UNKNOWN);
  }
}
