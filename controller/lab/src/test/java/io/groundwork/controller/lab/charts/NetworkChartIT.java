package io.groundwork.controller.lab.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Creates a cluster with a DNS domain of its own, whose pod network is a chart. */
@Tag(Suite.CHARTS)
@OnLab(own = true)
class NetworkChartIT {
  private static final String CLUSTER = "/components/kubeadm/cluster";
  private static final String EXTRA = CLUSTER + "/network/values/extra";
  private static final String TAINT =
      "node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule";

  private final Lab lab;
  private final ChartFiles files = ChartFiles.create();
  @TempDir Path folder;
  private HostsYaml inventory;

  NetworkChartIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aChartConnectsThePodsAndItsValuesKeepTheirTypes() throws IOException {
    lab.up("2", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    String chart = writeInventory();
    Path first =
        Files.writeString(
            folder.resolve("first.yaml"),
            "apiVersion: v1\nkind: Namespace\nmetadata: {name: net}\n");
    inventory
        .set(CLUSTER + "/network", "{file: " + first + "}")
        .set(CLUSTER + "/manifests/cni", chart);
    endsEarly(
        "no node has a pod network; manifests (cni) are applied only after the nodes are ready");

    inventory.remove(CLUSTER + "/manifests/cni").set(CLUSTER + "/network", chart);
    inventory.setVerbatim(EXTRA, "{tag: '1.10', rate: 0.50, configData: {enabled: false}}");
    assertThat(run(0, "install", "-v")).contains("pods reach each other and DNS");
    assertAll(
        () ->
            assertThat(values())
                .contains("{\"configData\":{\"enabled\":false},\"rate\":0.5,\"tag\":\"1.10\"}"),
        () -> assertThat(run(0, "install")).contains("Nothing to do"),
        () -> assertThat(run(0, "status")).contains("Healthy"),
        this::theDomainIsInForceAndStays,
        this::aChangedTypeStops,
        () -> aMissingCloudControllerIsNamed(first),
        () -> run(0, "reset", "--yes", "--delete-data", inventory.get("/cluster")));
  }

  /** Returns the entry of the chart. */
  private String writeInventory() throws IOException {
    inventory = lab.inventory();
    String tools = "zookeeper:" + inventory.get("/components/kubernetes-zookeeper/version");
    Stream.of("storage", "zookeeper", "kafka")
        .forEach(name -> inventory.remove("/components/kubernetes-" + name));
    inventory.hosts().forEach(host -> inventory.set("/hosts/" + host + "/roles", "[kubeadm]"));
    String archives =
        new YAMLMapper()
            .readTree(inventory.write().toFile())
            .at("/components/kubeadm/archives")
            .toString();
    String helm = ", {name: helm, archive: " + files.withDigest("helm-4.2.0.tar.gz") + "}]";
    inventory.set(
        "/components/kubeadm/archives", archives.substring(0, archives.length() - 1) + helm);
    inventory.set(CLUSTER + "/dns_domain", "k8s.example");
    LoopDisks.here(
        "cd $0; %s package %s".formatted(files.helm(4), KubernetesPrograms.script("charts/routes")),
        folder);
    return "{chart: %s, namespace: kube-system, values: {tools: '%s', nodes: {node1: {address: %s, pods: 10.244.1.0/24}, node2: {address: %s, pods: 10.244.2.0/24}}}}"
        .formatted(
            folder.resolve("routes-1.0.0.tgz"),
            tools,
            inventory.get("/hosts/node1/address"),
            inventory.get("/hosts/node2/address"));
  }

  private void theDomainIsInForceAndStays() {
    assertThat(lab.asRoot("node2", "cat /var/lib/kubelet/config.yaml"))
        .contains("clusterDomain: k8s.example");
    assertThat(kubectl("get configmap coredns -o yaml"))
        .contains("k8s.example")
        .doesNotContain("cluster.local");
    inventory.remove(CLUSTER + "/dns_domain");
    try {
      assertThat(run(3, "install")).contains("Set kubeadm.cluster.dns_domain: k8s.example.");
    } finally {
      inventory.set(CLUSTER + "/dns_domain", "k8s.example");
    }
  }

  private void aChangedTypeStops() {
    inventory.setVerbatim(EXTRA, "{tag: 1.10, gone: }");
    assertThat(run(3, "install"))
        .contains(
            "is the text \"1.10\", and would become the number 1.1", "extra.gone", "write null");
    assertThat(values()).contains("\"tag\":\"1.10\"");

    inventory.setVerbatim(EXTRA, "{tag: 1.1, gone: null}");
    run(0, "install");
    assertThat(values()).contains("\"tag\":1.1");

    inventory.setVerbatim(EXTRA, "{tag: 1.20, gone: }");
    run(0, "install");
  }

  /** The taint is the one with which a kubelet registers if a cloud controller is expected. */
  private void aMissingCloudControllerIsNamed(Path manifest) {
    inventory.set(CLUSTER + "/manifests/cloud", "{file: " + manifest + "}");
    kubectl("taint nodes --all " + TAINT);
    endsEarly("no cloud controller has removed the taint");

    kubectl("taint nodes --all " + TAINT + "-");
    run(0, "install");
  }

  private void endsEarly(String cause) {
    Instant limitOfGate = Instant.now().plus(Duration.ofMinutes(5));
    assertThat(run(3, "install")).contains(cause, "move it into kubeadm.cluster.network");
    assertThat(Instant.now()).isBefore(limitOfGate);
  }

  /** Returns the output as one line. */
  private String run(int exit, String... arguments) {
    String[] all =
        Stream.concat(Stream.of(arguments), Stream.of("-i", inventory.write().toString()))
            .toArray(String[]::new);
    CommandOutput output = Groundwork.start(all).await(Duration.ofMinutes(8)).expectExit(exit);
    System.out.println(
        arguments[0]
            + " took "
            + output.millis() / 1000
            + " s"
            + (exit == 0 ? "" : "\n" + output.text()));
    return output.text().replaceAll("\\s+", " ");
  }

  private String values() {
    return kubectl("get pool default -o jsonpath={.values}");
  }

  private String kubectl(String arguments) {
    return lab.asRoot(
        "node1", "kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system " + arguments);
  }
}
