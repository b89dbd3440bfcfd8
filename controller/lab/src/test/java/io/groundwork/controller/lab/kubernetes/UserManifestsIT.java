package io.groundwork.controller.lab.kubernetes;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies, edits and removes manifests of the user on a cluster of one machine. */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
class UserManifestsIT {
  private static final String SETTING = "/components/kubeadm/cluster/manifests";
  private static final String TYPES =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: carts.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {plural: carts, kind: Cart}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      ---
      {apiVersion: example.com/v1, kind: Cart, metadata: {name: first}}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: key, namespace: shop}, stringData: {key: hunter2}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: files, namespace: shop}
      spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: once, namespace: shop}
      spec:
        ttlSecondsAfterFinished: 0
        template:
          spec:
            restartPolicy: Never
            tolerations: [{operator: Exists}]
            volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
            containers:
              - {name: once, image: "IMAGE", command: [sh, -c, "echo job >>/files/log"], volumeMounts: [{name: files, mountPath: /files}]}
      """;
  private static final String SHOP =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: shop}
      spec:
        replicas: 2
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            terminationGracePeriodSeconds: 1
            tolerations: [{operator: Exists}]
            volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
            containers:
              - name: shop
                image: "IMAGE"
                imagePullPolicy: Never
                command: [sh, -c, "echo pod >>/files/log; sleep infinity"]
                volumeMounts: [{name: files, mountPath: /files}]
      """;

  private final Lab lab;

  UserManifestsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void manifestsAreAppliedInOrderAwaitedAndNeverDeleted(@TempDir Path folder) throws IOException {
    lab.up("1", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    String image = "zookeeper:" + lab.inventory().get("/components/kubernetes-zookeeper/version");
    Path types = Files.writeString(folder.resolve("types.yaml"), TYPES.replace("IMAGE", image));
    Path shop = Files.writeString(folder.resolve("shop.yaml"), SHOP.replace("IMAGE", "absent:1"));
    HostsYaml inventory =
        inventory().set(SETTING, "{types: {file: %s}, shop: {file: %s}}".formatted(types, shop));
    assertThat(run(inventory, "install").expectExit(3).text())
        .contains("Deployment shop/shop: 0 of 2 pods ready", "absent:1");

    Files.writeString(shop, SHOP.replace("IMAGE", image));
    Groundwork.install(inventory).expectExit(0);
    assertAll(
        () -> assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty(),
        () ->
            assertThat(run(inventory, "status").expectExit(0).text())
                .contains("manifest shop ready"),
        () ->
            assertThat(lab.asRoot("node1", "cat /srv/nfs/share/one/log").lines())
                .containsExactly("job", "pod", "pod"),
        () -> aFolderTakesOverObjectsOfKubectl(inventory, folder),
        () -> {
          kubectl("patch secret key -p '{\"stringData\": {\"key\": \"hunter3\"}}'");
          assertThat(diff(inventory))
              .contains("Secret shop/key")
              .doesNotContain("hunter", "aHVudGVy");
        },
        () -> {
          assertThat(run(inventory.remove(SETTING + "/types"), "install").expectExit(0).text())
              .contains("no longer has the manifest types");
          assertThat(kubectl("get carts,secrets")).contains("first", "key");
          lab.asRoot("node1", "rm -r /etc/kubernetes/groundwork/manifest-types");
          assertThat(run(inventory, "plan").expectExit(0).text()).doesNotContain("no longer has");
        });
  }

  private void aFolderTakesOverObjectsOfKubectl(HostsYaml inventory, Path parent)
      throws IOException {
    kubectl("create configmap mine --from-literal=a=one --from-literal=b=two --from-literal=c=old");
    Path folder = Files.createDirectory(parent.resolve("mine"));
    String map =
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: shop}\ndata: {%s}\n";
    Files.writeString(folder.resolve("a.yaml"), map.formatted("mine", "a: one, b: two"));
    Path leaving = Files.writeString(folder.resolve("b.yaml"), map.formatted("leaving", ""));
    inventory.set(SETTING + "/mine", "{file: " + folder + "}");
    assertThat(run(inventory, "install").expectExit(0).text()).contains("lacks: .data.c");

    Files.writeString(folder.resolve("a.yaml"), map.formatted("mine", "a: one, token-ttl: long"));
    Files.delete(leaving);
    assertThat(diff(inventory))
        .containsPattern("- +b: two")
        .containsPattern("[+] +token-ttl: long")
        .contains("delete configmap leaving");
    Groundwork.install(inventory).expectExit(0);
    assertThat(kubectl("get configmap mine -o yaml")).contains("c: old").doesNotContain("b: two");
    kubectl("delete configmap leaving");
  }

  private static String diff(HostsYaml inventory) {
    return Groundwork.run("plan", "--diff", "-i", inventory.write().toString()).expectExit(2).out();
  }

  private HostsYaml inventory() {
    // The lab's stand-in for NFS mounts directories below /srv/nfs.
    lab.asRoot("node1", "mkdir /share /srv/nfs/share; mount --bind /srv/nfs/share /share");
    String address = lab.inventory().get("/hosts/node1/address");
    return lab.inventory()
        .remove("/components/kubernetes-zookeeper")
        .remove("/components/kubernetes-kafka")
        .set("/hosts/node1/roles", "[nfs, kubeadm, kubernetes-storage]")
        .set("/hosts/node1/accept", "[nfs-mount, nfs-server]")
        .set(
            "/components/nfs/exports",
            "[{path: /share/one, owner: '1000', clients: {"
                + address
                + ": [rw, sync, no_subtree_check]}}]")
        .set(
            "/components/kubernetes-storage",
            "{default_class: nfs, nfs: [{storage_class: nfs, size: 10Gi, shared: true}]}");
  }

  private String kubectl(String arguments) {
    return lab.asRoot(
        "node1", "kubectl --kubeconfig=/etc/kubernetes/admin.conf -n shop " + arguments);
  }
}
