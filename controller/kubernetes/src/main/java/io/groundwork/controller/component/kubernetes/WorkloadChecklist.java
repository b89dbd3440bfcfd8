package io.groundwork.controller.component.kubernetes;

import com.google.auto.service.AutoService;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;

/** The checks of manifests, charts, pods and their volumes. */
@AutoService(Checklist.class)
public final class WorkloadChecklist implements Checklist {
  public static final Check CHART_NAMESPACE =
      Check.of(
          "chart-namespace",
          "the [release of a chart](docs/guides/kubernetes-charts.md#remove-rename-or-move-a-release) is in another namespace than its entry says");
  public static final Check VALUE_TYPE =
      Check.of(
          "value-type",
          "a value of an installed release [would change its type](docs/reference/kubernetes.md#types-of-a-charts-values)");
  public static final Check CONSOLE_LOCKED_OUT =
      Check.of(
              "console-locked-out",
              "`kafka-console` [has no TLS](docs/reference/kubernetes.md#encryption-beside-pods), which its brokers require")
          .reportedBy("`check`, `plan`, `install`, `verify`");
  public static final Check CONTROLLED_FIELD =
      Check.of(
          "controlled-field",
          "warning: [a field keeps another value](docs/reference/kubernetes.md#who-owns-a-field-of-a-manifest) than the manifest's");
  public static final Check DELETED_CLAIMS =
      Check.of(
          "deleted-claims",
          "a StatefulSet of a manifest would [delete claims](docs/guides/kubernetes-manifests.md#deletions) when it shrinks");
  public static final Check HELM_AVAILABLE =
      Check.of(
          "helm-available",
          "the first control plane has no helm: an error with charts, a warning with Pulsar");
  public static final Check KEPT_FIELDS =
      Check.of(
          "kept-fields",
          "warning: [a field stays](docs/reference/kubernetes.md#who-owns-a-field-of-a-manifest) although the manifest lacks it");
  public static final Check NODE_PORT =
      Check.of(
              "node-port",
              "Kafka's pods or its console have [a node port](docs/reference/kubernetes.md#node-ports) that the inventory does not state")
          .reportedBy("`check`, `plan`, `install`, `verify`");
  public static final Check PORT_CHANGE =
      Check.of(
              "port-change",
              "the inventory has other ports than the pods of `kubernetes-zookeeper`")
          .reportedBy("`plan`, `install`, `verify`");
  public static final Check REJECTED_OBJECT =
      Check.of(
          "rejected-object",
          "warning: the API server [rejects an object](docs/guides/kubernetes-manifests.md#review-an-edit) of a manifest");
  public static final Check REMOVED_MANIFEST =
      Check.of(
          "removed-manifest",
          "warning: the inventory no longer has [a manifest](docs/guides/kubernetes-manifests.md) or a chart; its objects stay");
  public static final Check REMOVED_OBJECT =
      Check.of(
          "removed-object",
          "warning: an object [has left its manifest](docs/guides/kubernetes-manifests.md#deletions), and stays");
  public static final Check SKIPPED_HOOK =
      Check.of(
          "skipped-hook",
          "warning: a manifest has a chart's hook for a deletion, a rollback or a test, which is not applied");
  public static final Check UNENCRYPTED =
      Check.of(
              "unencrypted/…",
              "`security.encryption` asks for TLS, which [the pods of this role lack](docs/reference/kubernetes.md#encryption-beside-pods)")
          .reportedBy("`validate`")
          .acceptableWith("kubeadm");
  public static final Check VOLUME_IN_USE =
      Check.of(
              "volume-in-use",
              "a pod that stays would lose [its export](docs/guides/nfs.md#storage-lost-with-a-host) or [its volume on a node](docs/guides/kubernetes.md#volumes-on-a-node); warning: a claim without a pod would, or the node is rebuilt")
          .reportedBy("`reset`, `remove`, `rebuild`, `reinstall`");
  public static final Check VOLUME_OWNER =
      Check.of(
          "volume-owner",
          "the directory of a local volume has data of another user than the pods' (uid 1000)");

  @Override
  public String title() {
    return "Kubernetes' workloads";
  }
}
