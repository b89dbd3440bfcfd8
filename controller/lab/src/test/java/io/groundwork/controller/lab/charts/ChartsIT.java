package io.groundwork.controller.lab.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.agent.resource.system.Polling;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Runs Traefik and an admission webhook from charts, on three control planes. */
@Tag(Suite.CHARTS)
@OnLab(own = true)
class ChartsIT {
  private static final String KUBEADM = "/components/kubeadm";
  private static final String INGRESS = KUBEADM + "/cluster/manifests/ingress";
  private static final String GUARD = KUBEADM + "/cluster/manifests/guard";
  private static final Duration LIMIT = Duration.ofMinutes(8);
  private static final String SHOP =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            nodeName: node3
            containers:
              - name: shop
                image: "%s"
                env: [{name: ANSWER, value: "HTTP/1.0 200 OK\\n\\nfrom the shop"}]
                command: [socat, "TCP-LISTEN:8080,fork,reuseaddr", "SYSTEM:read request; printenv ANSWER"]
      ---
      {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}, ports: [{port: 8080}]}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        rules: [{http: {paths: [{path: /shop, pathType: Prefix, backend: {service: {name: shop, port: {number: 8080}}}}]}}]
      """;

  private final Lab lab;
  private final ChartFiles files = ChartFiles.create();
  @TempDir Path folder;
  private HostsYaml inventory;
  private String tools;

  ChartsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void anIngressAndAWebhookServeThroughEditsAKillAndARebuild() throws IOException {
    lab.up("3", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    writeInventory();
    inventory.set(INGRESS + "/values/tools", "absent:1");
    assertThat(run(3, "install").out()).contains("helm waits for a hook", "absent:1");
    inventory.set(INGRESS + "/values/tools", tools);
    run(0, "install");
    assertAll(
        () ->
            assertThat(kubectl("get jobs -n traefik -o name"))
                .contains("before", "installed")
                .doesNotContain("uninstall"),
        () -> serves("red", "blue"),
        this::valuesAndChartChange,
        this::aRunIsKilledWithItsHelm,
        this::theFirstControlPlaneIsRebuilt,
        this::aRemovedEntryStays);
  }

  private void writeInventory() throws IOException {
    inventory = lab.inventory();
    tools = "zookeeper:" + inventory.get("/components/kubernetes-zookeeper/version");
    Stream.of("storage", "zookeeper", "kafka")
        .forEach(name -> inventory.remove("/components/kubernetes-" + name));
    for (String node : Lab.NODES) {
      inventory.set("/hosts/" + node + "/roles", "[kubeadm]");
      inventory.set("/hosts/" + node + "/kubeadm", "{node: control-plane, workloads: true}");
    }
    String address = inventory.get("/hosts/node1/address").replaceFirst("\\d+$", "100");
    LoopDisks.here("cp -r %s/* $0".formatted(KubernetesPrograms.script("charts")), folder);
    Path shop = Files.writeString(folder.resolve("shop.yaml"), SHOP.formatted(tools));
    append(
        KUBEADM + "/archives",
        "{name: helm, archive: " + files.withDigest("helm-4.2.0.tar.gz") + "}");
    append(KUBEADM + "/cluster/images", "{file: " + files.withDigest("traefik.tar") + "}");
    inventory
        .set(KUBEADM + "/cluster/endpoint", address + ":6443")
        .set(KUBEADM + "/cluster/virtual_address", "true")
        .set(
            GUARD,
            "{chart: %s, namespace: guard, values: {tools: '%s', node: node2}}"
                .formatted(pack("guard", "1.0.0"), tools))
        .set(INGRESS, "{chart: %s, namespace: traefik}".formatted(pack("ingress", "1.0.0")))
        .set(KUBEADM + "/cluster/manifests/shop", "{file: " + shop + "}");
  }

  private void append(String list, String item) throws IOException {
    String items = new YAMLMapper().readTree(inventory.write().toFile()).at(list).toString();
    inventory.set(list, items.substring(0, items.length() - 1) + ", " + item + "]");
  }

  private Path pack(String chart, String version) {
    LoopDisks.here(
        "cd $0; %s package %s --version=%s".formatted(files.helm(4), chart, version), folder);
    return folder.resolve(chart + "-" + version + ".tgz");
  }

  private void valuesAndChartChange() throws IOException {
    LoopDisks.here(
        "cd $0/ingress; sed -i 's/text: {type: string}/&, size: {type: integer}/' crds/signs.yaml; echo 'size: 3' >>templates/sign.yaml",
        folder);
    inventory.set(INGRESS + "/chart", pack("ingress", "1.1.0").toString());
    inventory.set(INGRESS + "/values/ping", "true").set(GUARD + "/values/refused", "green");
    CommandOutput plan = Groundwork.run("plan", "-i", inventory.write().toString()).expectExit(2);
    System.out.println(plan.text());
    assertThat(plan.text())
        .contains("values that differ: ping (new)", "values that differ: refused (new)");
    run(0, "install");

    assertThat(kubectl("get sign welcome -n traefik -o jsonpath={.size}")).isEqualTo("3");
    answers("/ping", "OK");
    serves("green", "red");
  }

  private void aRunIsKilledWithItsHelm() throws IOException, InterruptedException {
    inventory.set(INGRESS + "/values/pause", "600");
    RunningCommand killed = start("install");
    killed.awaitOutput(RunningCommand.change("Helm release traefik/ingress"));
    killed.kill();
    killed.await(LIMIT);
    lab.asRoot("node1", "kill -KILL $(cat /run/groundwork-chart-ingress/pid)");
    assertThat(kubectl("get secrets -n traefik -l status=pending-upgrade -o name")).isNotEmpty();

    inventory.set(INGRESS + "/values/pause", "1");
    run(0, "install");
    serves("green", "red");
  }

  private void theFirstControlPlaneIsRebuilt() throws IOException {
    String revisions = "get secrets -A -l owner=helm -o name";
    String before = kubectl(revisions);
    lab.script("reimage", "node1").expectExit(0);
    run(0, "rebuild", "--host", "node1", "--host-key", lab.sshFingerprint("node1"));
    serves("green", "red");
    assertThat(run(0, "install").changedResources()).isEmpty();
    assertThat(kubectl(revisions)).isEqualTo(before);
  }

  /** Also shows that the rebuilt host can upgrade a release. */
  private void aRemovedEntryStays() throws IOException {
    inventory.remove(INGRESS).set(GUARD + "/values/refused", "blue");
    assertThat(run(0, "install").out()).contains("uninstall ingress --namespace=traefik");
    serves("blue", "green");
  }

  private void serves(String refused, String admitted) throws IOException {
    answers("/shop", "from the shop");
    eventually(() -> admission(refused), "denied the request: no " + refused);
    eventually(() -> admission(admitted), "created");
  }

  /** Asks Traefik on the first control plane from this machine. */
  private void answers(String path, String text) throws IOException {
    String url = "http://" + inventory.get("/hosts/node1/address") + ":30080" + path;
    List<String> curl = List.of("curl", "-sS", "--noproxy", "*", "--max-time", "3", url);
    eventually(() -> RunningCommand.start(Map.of(), curl).await(LIMIT).out(), text);
  }

  private String admission(String colour) {
    String object =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {colour: " + colour + "}}}";
    return kubectl("create --dry-run=server -f - <<<$'---\\n" + object + "' 2>&1 || true");
  }

  /** kube-proxy and Traefik learn of a ready pod a moment later. */
  private static void eventually(Supplier<String> output, String text) throws IOException {
    if (!Polling.until(Duration.ofSeconds(45), () -> output.get().contains(text))) {
      assertThat(output.get()).contains(text);
    }
  }

  private RunningCommand start(String... arguments) {
    return Groundwork.start(
        Stream.concat(
                Stream.of(arguments),
                Stream.of("-i", inventory.write().toString(), "--output", "json"))
            .toArray(String[]::new));
  }

  private CommandOutput run(int exit, String... arguments) {
    CommandOutput output = start(arguments).await(LIMIT).expectExit(exit);
    System.out.println(arguments[0] + " took " + output.millis() / 1000 + " s");
    return output;
  }

  private String kubectl(String arguments) {
    return lab.asRoot("node2", "kubectl --kubeconfig=/etc/kubernetes/admin.conf " + arguments);
  }
}
