package io.groundwork.controller.lab.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.BackedUpFolder;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.KubernetesTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores etcd in a running cluster, and then on its only control plane with a new system. */
@Tag(Suite.RECOVERY)
@OnLab(LabState.KUBERNETES)
class EtcdRestoreIT {
  private static final String PLANE = "node1";

  /** A pod that prints its Secret. */
  private static final String WITNESS =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: witness, namespace: default}
      spec:
        selector: {matchLabels: {app: witness}}
        template:
          metadata: {labels: {app: witness}}
          spec:
            nodeName: node2
            terminationGracePeriodSeconds: 1
            containers:
              - name: witness
                image: "zookeeper:@version@"
                command: [bash, -c, 'echo "$word"; exec sleep infinity']
                envFrom: [{secretRef: {name: witness}}]
      """;

  /**
   * A new service for the DNS pods, which works only if kube-proxy follows the restored cluster.
   */
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: @name@, namespace: kube-system}
      spec:
        selector: {k8s-app: kube-dns}
        ports: [{port: 5300, targetPort: 53}]
      """;

  private final Lab lab;
  @TempDir private Path directory;
  private KubernetesTools tools;

  EtcdRestoreIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aDeletedSecretComesBackAndPodsLogsAndServicesWork() throws IOException {
    BackedUpFolder operator = BackedUpFolder.create(directory, LabState.KUBERNETES.inventory(lab));
    Path config = directory.resolve("kubeconfig");
    operator.run("kubeconfig", "-o", config.toString()).expectExit(0);
    tools =
        new KubernetesTools(KubernetesPrograms.ofRelease().directory().resolve("kubectl"), config);
    tools.run("create", "secret", "generic", "witness", "--from-literal=word=sesame");
    apply(
        WITNESS.replace(
            "@version@", lab.inventory().get("/components/kubernetes-zookeeper/version")));
    assertThat(operator.backUp().expectExit(0).out()).contains("a snapshot of etcd");
    tools.run("delete", "secret", "witness");
    tools.run("create", "configmap", "later");

    assertThat(operator.restore("--etcd", "--yes").expectExit(0).out())
        .contains("access that was revoked", "the present state is saved. To go back");

    assertThat(tools.list("configmaps", "{.metadata.name}")).doesNotContain("later");
    assertWorks("first");
    assertThat(lab.asRoot(PLANE, "ls /var/lib/groundwork/etcd-snapshots"))
        .matches("before-restore-\\S+\\s*");

    moveTheDataOfEtcd();
    tools.run("delete", "secret", "witness");
    assertThat(operator.restore("--etcd", "--yes").expectExit(0).out())
        .contains("the present state is saved. To go back");
    assertWorks("moved");

    lab.script("reimage", PLANE).expectExit(0);
    operator
        .restore("--etcd", "--yes", "--host-key", PLANE + "=" + lab.sshFingerprint(PLANE))
        .expectExit(0);

    assertWorks("second");
    operator.run("install").expectExit(0);
    operator.run("plan").expectExit(0);
  }

  /** Gives the volume another path, as a restore by hand does, and awaits its new pod. */
  private void moveTheDataOfEtcd() {
    lab.asRoot(
        PLANE,
        """
        cd /etc/kubernetes
        mv manifests/etcd.yaml .
        timeout 120 bash -c 'while grep -qs "data-di[r]=/var/lib/etcd" /proc/[0-9]*/cmdline; do sleep 0.3; done'
        cp -a /var/lib/etcd /var/lib/etcd-moved
        sed -i 's| path: /var/lib/etcd$|&-moved|' etcd.yaml
        grep -q etcd-moved etcd.yaml
        mv etcd.yaml manifests/
        export KUBECONFIG=/etc/kubernetes/admin.conf
        timeout 180 bash -c 'until kubectl -n kube-system get pod etcd-node1 -o yaml | grep etcd-moved; do sleep 1; done'
        kubectl -n kube-system wait --for=condition=Ready --timeout=2m pod/etcd-node1
        """);
  }

  private void assertWorks(String service) throws IOException {
    assertThat(
            tools
                .run(
                    "get",
                    "secret",
                    "witness",
                    "--output=go-template={{.data.word | base64decode}}")
                .text())
        .isEqualTo("sesame");
    apply(SERVICE.replace("@name@", service));
    tools.run("rollout", "status", "deployment/witness", "--timeout=2m");
    String address =
        tools
            .run(
                "get",
                "service",
                service,
                "--namespace=kube-system",
                "--output=jsonpath={.spec.clusterIP}")
            .text();
    String connect =
        "until timeout 2 bash -c 'exec 3<>/dev/tcp/" + address + "/5300'; do sleep 0.2; done";
    tools.run("exec", "deployment/witness", "--", "timeout", "60", "bash", "-c", connect);
    assertThat(tools.run("logs", "deployment/witness").text()).isEqualTo("sesame");
  }

  private void apply(String manifest) throws IOException {
    tools.run(
        "apply", "--filename=" + Files.writeString(directory.resolve("manifest.yaml"), manifest));
  }
}
