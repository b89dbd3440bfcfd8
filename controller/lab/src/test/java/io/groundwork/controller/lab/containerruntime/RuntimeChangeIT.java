package io.groundwork.controller.lab.containerruntime;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabRegistry;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Turns Debian's containerd 1 into containerd 2, below a Deployment that answers requests and pulls
 * from a registry with a login.
 */
@Tag(Suite.CONTAINER_RUNTIME)
@OnLab(own = true)
@UnderLoad
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RuntimeChangeIT {
  private static final String FROM = "1.33.4";
  private static final String TO = "1.34.3";
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final String CONFIG = "/etc/containerd/config.toml";

  /** The health page of CoreDNS is the server. It goes on for some seconds when its pod ends. */
  private static final String SHOP =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: shop}
      data: {Corefile: ".:5353 {\\n health :8080 {\\n lameduck 5s\\n }\\n}"}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        replicas: 2
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            terminationGracePeriodSeconds: 6
            volumes: [{name: settings, configMap: {name: shop}}]
            containers:
              - {name: private, image: "%s", imagePullPolicy: Always}
              - name: server
                image: "%s"
                args: [-conf, /settings/Corefile]
                volumeMounts: [{name: settings, mountPath: /settings}]
                readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {type: NodePort, selector: {app: shop}, ports: [{port: 8080, nodePort: 30080}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: shop}
      spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}
      """;

  private final Lab lab;
  private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger answers = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private LabRegistry registry;
  private Path files;
  private String version;

  RuntimeChangeIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void createCluster() throws Exception {
    files = Path.of(script("runtime-files"));
    version = Files.readString(files.resolve("version")).strip();
    lab.up("3", "--kubernetes", "--repository", "--kubernetes-version", FROM);
    registry = LabRegistry.start(lab, LabRegistry.Access.PASSWORD);
    // As an operator would, who has made a file of all defaults and changed one of them.
    lab.asRoot(
        "node2",
        "containerd config default | sed 's/\\(max_concurrent_downloads =\\) 3/\\1 7/' >" + CONFIG);
    String dropIns = "/etc/systemd/system/containerd.service.d";
    String start = "[Service]\\nExecStart=\\nExecStart=/usr/bin/env containerd --log-level info\\n";
    lab.asRoot("node2", "mkdir -p %s; printf '%s' >%1$s/own.conf".formatted(dropIns, start));
    run("install", inventory()).expectExit(0);
    String dns = kubectl("-n kube-system get deployment coredns -o jsonpath={..image}");
    kubectl("apply -f - <<'END'\n" + SHOP.formatted(registry.image(), dns) + "END");
    kubectl("rollout status deployment shop --timeout=2m");
    lab.awaitPort(inventory().get("/hosts/node1/address") + ":30080");
    URL shop = new URL("http://" + inventory().get("/hosts/node1/address") + ":30080/health");
    var _ = client.scheduleWithFixedDelay(() -> request(shop), 0, 200, TimeUnit.MILLISECONDS);
  }

  private void request(URL shop) {
    try {
      HttpURLConnection connection = (HttpURLConnection) shop.openConnection(Proxy.NO_PROXY);
      connection.setRequestProperty("Connection", "close");
      connection.setConnectTimeout(10_000);
      connection.setReadTimeout(10_000);
      connection.getInputStream().close();
      answers.incrementAndGet();
    } catch (IOException e) {
      failures.add(Instant.now() + " " + e);
    }
  }

  @AfterAll
  void stop() {
    client.shutdownNow();
    registry.close();
  }

  private static String script(String name, String... arguments) {
    List<String> command = new ArrayList<>(List.of(KubernetesPrograms.script(name)));
    command.addAll(List.of(arguments));
    return RunningCommand.start(Map.of(), command).await(TIMEOUT).expectExit(0).text();
  }

  private HostsYaml inventory() {
    HostsYaml inventory = lab.kafka4Inventory();
    inventory.hosts().forEach(host -> inventory.set("/hosts/" + host + "/roles", "[kubeadm]"));
    registry.addTo(inventory);
    return inventory
        .remove("/components/kubernetes-storage")
        .remove("/components/kubernetes-kafka");
  }

  private String archives(String kubernetes, String containerd) throws Exception {
    List<String> all = new ArrayList<>();
    for (String name : List.of("kubeadm", "kubelet", "kubectl")) {
      all.add(KubernetesPrograms.of(kubernetes).archive(name));
    }
    KubernetesPrograms runtime = new KubernetesPrograms(files);
    all.add(runtime.archive("runc"));
    all.add(runtime.archive("cni-plugins.tar.gz").replaceFirst("\\.tar\\.gz", ""));
    all.add(
        runtime.archive(containerd).replaceFirst(containerd, "containerd, version: " + version));
    return all.toString();
  }

  private static RunningCommand start(String command, HostsYaml inventory) {
    return Groundwork.start(command, "-i", inventory.write().toString(), "--output", "json");
  }

  private static CommandOutput run(String command, HostsYaml inventory) {
    CommandOutput output = start(command, inventory).await(TIMEOUT);
    assertThat(output.out() + output.err()).doesNotContain(LabRegistry.PASSWORD);
    return output;
  }

  private String kubectl(String arguments) {
    return lab.asRoot(
        "node1", "/usr/local/bin/kubectl --kubeconfig=/etc/kubernetes/admin.conf " + arguments);
  }

  /** Returns a node's runtime, its kubelet, and 'true' if it is cordoned. */
  private String node(String name) {
    String info = "{.status.nodeInfo.containerRuntimeVersion} {.status.nodeInfo.kubeletVersion}";
    return kubectl("get node " + name + " -o 'jsonpath=" + info + " {.spec.unschedulable}'");
  }

  @Test
  @Order(1)
  void aSettingThatTheNewProgramWouldIgnoreStopsTheRunBeforeAnyDrain() throws Exception {
    HostsYaml edited =
        inventory().set("/components/kubeadm/archives", archives(FROM, "containerd.tar.gz"));
    String edit = "sed -i 's/disable_cgroup = .*/disable_cgroup = %s/' " + CONFIG;
    lab.asRoot("node2", edit.formatted(true));

    CommandOutput refused = run("install", edited);
    lab.asRoot("node2", edit.formatted(false));

    assertThat(refused.expectExit(3).out())
        .contains("would ignore these settings in /etc/containerd: disable_cgroup;")
        .doesNotContain("node1 drained");
  }

  @Test
  @Order(2)
  void aRuntimeThatRunsNoPodIsTakenBack() throws Exception {
    HostsYaml broken =
        inventory()
            .set("/hosts/node2/kubeadm", "{archives: " + archives(FROM, "broken.tar.gz") + "}");
    String links = "ls -l /usr/local/bin /opt/cni/bin /etc/systemd/system/containerd* | cut -c43-";
    String before = lab.asRoot("node2", links);

    assertThat(run("install", broken).expectExit(3).out())
        .contains(
            "no pod starts: failed to start sandbox",
            "the node has its former runtime back. It stays",
            "\"component\":\"kubeadm\",\"from\":\"\",\"to\":\"\"");

    assertThat(lab.asRoot("node2", links)).isEqualTo(before);
    run("install", inventory()).expectExit(0);
    assertThat(node("node2")).matches("containerd://1\\S+ v" + FROM);
  }

  @Test
  @Order(3)
  void aBrokenPackageIsTakenBackAndTheNextOneIsHeld() {
    lab.asRoot("node3", "mkdir /srv/newer");
    for (String name : List.of("containerd.deb", "broken.deb")) {
      lab.copy(files.resolve(name), "node3", "/srv/newer/" + name);
    }
    lab.asRoot(
        "node3",
        """
        cd /srv/newer
        for each in *.deb; do
          dpkg-deb --field $each
          printf 'Filename: ./%s\\nSize: %s\\nSHA256: %.64s\\n\\n' $each $(stat -c %s $each) $(sha256sum <$each | cut -c-64)
        done >Packages
        chmod -R a+rX .
        echo 'deb [trusted=yes] file:/srv/newer ./' >/etc/apt/sources.list.d/newer.list
        """);
    String setting = "/hosts/node3/kubeadm";
    HostsYaml broken = inventory().set(setting, "{runtime_packages: {containerd: 2.99.0}}");

    assertThat(run("install", broken).expectExit(3).out()).contains("its former runtime back");
    assertThat(lab.asRoot("node3", "dpkg-query -W containerd")).contains("\t1.");

    HostsYaml good = inventory().set(setting, "{runtime_packages: {containerd: " + version + "}}");
    assertThat(run("install", good).expectExit(0).out()).contains("ran a pod, and pulled");
    assertThat(node("node3")).matches("containerd://" + version + "\\S* v" + FROM);
    assertThat(lab.asRoot("node3", "apt-mark showhold")).isEqualTo("containerd");
    assertThat(
            run("plan", inventory().set(setting, "{runtime_packages: {containerd: 1.6.20}}"))
                .expectExit(3)
                .out())
        .contains("runtime-downgrade");
  }

  private HostsYaml upgraded() throws Exception {
    String images = script("control-plane-images", TO);
    String digest = Files.readString(Path.of(images + ".sha256")).strip();
    return inventory()
        .set("/components/kubeadm/version", TO)
        .set("/components/kubeadm/archives", archives(TO, "containerd.tar.gz"))
        .set(
            "/components/kubeadm/cluster/images",
            "[{file: " + images + ", sha256: " + digest + "}]");
  }

  @Test
  @Order(4)
  void oneEditChangesTheRuntimeAndThenKubernetesThroughAKill() throws Exception {
    HostsYaml edited = upgraded();
    String config = lab.asRoot("node2", "cat " + CONFIG);

    RunningCommand first = start("install", edited);
    first.awaitOutput(Pattern.compile("\"gate\":\"node2 drained\",\"verdict\":\"pass\""));
    lab.asRoot("node2", FaultScenario.waitUntil("test -L /usr/local/bin/containerd"));
    first.kill();
    lab.asRoot(
        "node2",
        "pkill -KILL -f "
            + FaultScenario.AGENT
            + "; pkill -KILL -f '^[^ ]*sh /var/.*runtime-change.sh' || true");
    first.await(TIMEOUT);
    assertThat(node("node1")).matches("containerd://1\\S+ v" + FROM);
    assertThat(node("node2")).endsWith(FROM + " true");

    assertThat(run("install", edited).expectExit(0).out())
        .contains("ran a pod, and pulled " + registry.name() + "/lab/sleeper");

    assertThat(failures).isEmpty();
    assertThat(answers).hasValueGreaterThan(100);
    for (String name : Lab.NODES) {
      assertThat(node(name)).matches("containerd://" + version + "\\S* v" + TO);
      assertThat(
              lab.asRoot(name, "ls /var/lib/groundwork /opt/containerd /etc/kubernetes/manifests"))
          .doesNotContain("runtime-change", "runtime-scratch", "groundwork-runtime", version + "-");
      assertThat(lab.asRoot(name, "pgrep -a containerd-shim")).doesNotContain("/usr/bin/");
    }
    assertThat(lab.asRoot("node2", "cat " + CONFIG)).isEqualTo(config).contains("downloads = 7");
    assertThat(run("install", edited).expectExit(0).changedResources()).isEmpty();
  }

  @Test
  @Order(5)
  void aNewNodeBeginsWithContainerd2AndAChangedOneCanLeave() throws Exception {
    lab.addHosts("4");
    lab.asRoot("node4", "rm " + CONFIG);
    String image = "/components/kubeadm/registries/" + registry.name() + "/test_image";
    HostsYaml grown = upgraded().set(image, LabRegistry.IMAGE);

    assertThat(run("install", grown).expectExit(0).out()).contains("4 of 4 pulls");
    assertThat(node("node4")).startsWith("containerd://" + version);
    assertThat(lab.asRoot("node4", "cat " + CONFIG)).contains("version = 3");

    Groundwork.start("remove", "--host", "node2", "--yes", "-i", grown.write().toString())
        .await(TIMEOUT)
        .expectExit(0);
    assertThat(
            lab.asRoot(
                "node2",
                "find /opt /usr/local/bin /etc/systemd/system /etc/containerd /var/lib/groundwork"))
        .doesNotContain(version, "bin/containerd", "system/containerd.service\n", "runtime-");
  }
}
