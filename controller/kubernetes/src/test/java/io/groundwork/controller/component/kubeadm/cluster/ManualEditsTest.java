package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.UpgradeRecord.Milestone;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the real script for cp1 before an upgrade. Its files are kept as kubectl prints them for the
 * script, so shell functions can stand in for kubectl and kubeadm.
 */
class ManualEditsTest {
  private static final String PROGRAMS =
      """
      kubectl() {
        shift 5
        case $1 in
          get) cat "ROOT/stored/$3" ;;
          *) cat "$5" ;;
        esac
      }
      kubeadm() { if [ "$1" = version ]; then cat ROOT/stored/version; else cp ROOT/stored/*.yaml .; fi; }
      """;
  private static final String KUBELET =
      """
      authentication:
        anonymous:
          enabled: false
        webhook:
          cacheTTL: 0s
          enabled: true
      cgroupDriver: systemd
      containerRuntimeEndpoint: ""
      logging:
        flushFrequency: 0
      """;
  private static final Map<String, String> SERVERS =
      Map.of(
          "etcd",
          """
          volume:etcd-data=/var/lib/etcd
          image=registry.k8s.io/etcd:3.5.21-0
          --initial-cluster=cp1=https://10.77.0.11:2380
          --listen-metrics-urls=http://127.0.0.1:2381
          """,
          "kube-apiserver",
          "resources=map[requests:map[cpu:250m]]\n--secure-port=6443\n",
          "kube-controller-manager",
          "--leader-elect=true\n",
          "kube-scheduler",
          "--bind-address=127.0.0.1\n--leader-elect=true\n");
  private static final String PREFIX = " cp1 manual-edits: the upgrade would drop edits of ";

  private final PlanContextBuilder cluster = KubernetesMembers.of("1.33.4", "1.34.3");
  @TempDir Path root;

  @BeforeEach
  void createNode() throws IOException {
    for (String folder : List.of("stored", "manifests", "groundwork-settings")) {
      Files.createDirectory(root.resolve(folder));
    }
    for (var server : SERVERS.entrySet()) {
      Files.writeString(root.resolve("stored/" + server.getKey() + ".yaml"), server.getValue());
      Files.writeString(root.resolve("manifests/" + server.getKey() + ".yaml"), server.getValue());
    }
    Files.writeString(root.resolve("config.yaml"), KUBELET);
    Files.writeString(root.resolve("stored/kubelet-config"), KUBELET);
    Files.writeString(
        root.resolve("stored/kubeadm-config"), "apiVersion: kubeadm.k8s.io/v1beta4\n");
    Files.writeString(root.resolve("stored/version"), "v1.33.4\n");
  }

  private void edit(String file, String from, String to) throws IOException {
    Path path =
        root.resolve(file.equals("kubelet") ? "config.yaml" : "manifests/" + file + ".yaml");
    String text = Files.readString(path);
    String edited = from.isEmpty() ? text + to + "\n" : text.replace(from, to);
    assertThat(edited).isNotEqualTo(text);
    Files.writeString(path, edited);
  }

  private Answer run(NodeQuery.Output query) {
    List<String> command = new ArrayList<>(query.command());
    String script =
        command.get(2).replaceAll("/etc/kubernetes/|/var/lib/kubelet/|/run/(?=ground)", "ROOT/");
    command.set(2, (PROGRAMS + script).replace("ROOT", root.toString()));
    try {
      CommandResult result = new SystemCommands().run(Duration.ofMinutes(1), command);
      String output = result.output().replace(root + "/", "");
      return result.ok() ? new Answer.Text(output) : new Answer.Failure(output, true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> problems() {
    PlanContext hosts = cluster.planContext();
    KubeNode node = KubeNode.of(hosts, cluster.host("cp1"));
    Findings findings = new Findings();
    new NodeSettings(hosts.inventory(), KubernetesCluster.of(hosts).orElseThrow(), node)
        .checkEdits((host, query) -> run((NodeQuery.Output) query), findings);
    return FindingText.problems(findings.all());
  }

  @Test
  void whatKubeadmAndGroundworkHaveWrittenIsNoEdit() throws IOException {
    edit("etcd", "2380", "2380,cp2=https://10.77.0.22:2380\n--initial-cluster-state=existing");
    edit("etcd", "3.5.21-0", "3.5.26-0\n--experimental-initial-corrupt-check=true");
    edit("kube-apiserver", "", "revision=1.5\ngroundwork-certificates=today");
    edit("kubelet", "\"\"", "unix:///run/containerd/containerd.sock\nmemorySwap: {}");
    edit("kubelet", "", "resolvConf: /run/systemd/resolve/resolv.conf\nmaxPods: 50");
    Files.writeString(root.resolve("groundwork-settings/kubelet.record"), "format=1\nmaxPods=50\n");

    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kube-controller-manager | '' | --terminated-pod-gc-threshold=100 | --terminated-pod-gc-threshold | cluster/controller_manager | {arguments: {terminated-pod-gc-threshold: 100}}
          etcd | :2381 | :2381,http://10.77.0.11:2381 | --listen-metrics-urls | cluster/etcd | {arguments: {listen-metrics-urls: 'http://0.0.0.0:2381'}}
          kubelet | '' | maxPods: 50 | maxPods | kubelet | {maxPods: 50}
          kubelet | 'enabled: false' | 'enabled: true' | authentication | kubelet | {authentication: {anonymous: {enabled: true}}}
          """)
  void anEditIsRefusedUntilTheInventoryHasIt(
      String file, String from, String to, String name, String setting, String value)
      throws IOException {
    edit(file, from, to);
    assertThat(problems())
        .singleElement()
        .asString()
        .startsWith("E" + PREFIX)
        .endsWith(": " + name);

    cluster.set("/components/kubeadm/" + setting, value);
    assertThat(problems()).isEmpty();
  }

  @Test
  void acceptGivesUpAnEditButNeitherTheKeysNorTheDataOfEtcd() throws IOException {
    cluster.set("/hosts/cp1/accept", "[manual-edits]");
    edit("kube-apiserver", "", "--v=4\n--encryption-provider-config=/etc/keys.yaml");
    edit("etcd", "/var/lib/etcd", "/var/lib/restored");

    assertThat(problems())
        .containsExactly(
            "E" + PREFIX + "manifests/etcd.yaml: volume:etcd-data",
            "E" + PREFIX + "manifests/kube-apiserver.yaml: --encryption-provider-config",
            "W" + PREFIX + "manifests/kube-apiserver.yaml: --v");
  }

  @Test
  void whatTheInventoryCannotSayOnlyWarns() throws IOException {
    edit("kube-apiserver", "250m", "1");
    edit("kube-scheduler", "--bind-address=127.0.0.1\n", "");

    assertThat(problems())
        .containsExactly(
            "W" + PREFIX + "manifests/kube-apiserver.yaml: resources",
            "W" + PREFIX + "manifests/kube-scheduler.yaml: --bind-address");
  }

  @Test
  void theNextKubeadmOfAnInterruptedUpgradeRefusesNoFormerDefault() throws IOException {
    Files.writeString(root.resolve("stored/version"), "v1.34.3\n");
    KubernetesMembers.interrupt(cluster, "cp1", Milestone.STARTED);
    edit("kube-apiserver", "", "livenessProbe=map[httpGet:map[port:6443]]");
    edit("kube-scheduler", "", "--port=0");
    assertThat(problems()).containsExactly("W" + PREFIX + "manifests/kube-scheduler.yaml: --port");

    KubernetesMembers.interrupt(cluster, "cp1", Milestone.CONFIGURED);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aComparisonThatFailsWarns() throws IOException {
    Files.delete(root.resolve("stored/kubeadm-config"));

    assertThat(problems())
        .singleElement()
        .asString()
        .startsWith("W cp1 manual-edits: edits by hand cannot be found");
  }
}
