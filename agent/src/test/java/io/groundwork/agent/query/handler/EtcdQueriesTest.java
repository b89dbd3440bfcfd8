package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves etcd's data in a temporary folder. The programs for files are real, all others are not. */
class EtcdQueriesTest {
  private static final int MILLIS = 10_000;
  private static final String ASIDE = EtcdQuery.SNAPSHOTS + "/before";
  private static final String DATABASE = "/var/lib/etcd/member/snap/db";

  private final List<String> commands = new ArrayList<>();
  private Predicate<List<String>> fails = argv -> false;
  @TempDir private Path root;

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(at(path).getParent());
    Files.writeString(at(path), text);
  }

  private Answer answer(EtcdQuery<?> query) {
    return new EtcdQueries(root, this::run).answer(query);
  }

  private CommandResult run(Duration limit, List<String> argv) throws IOException {
    commands.add(String.join(" ", argv));
    if (fails.test(argv)) {
      return new CommandResult(1, "it has failed");
    } else if (argv.get(0).matches("mv|rm")) {
      return new SystemCommands().run(limit, argv);
    } else if (argv.contains("restore")) {
      write(EtcdSnapshots.PREPARED + "/snap/db", "restored");
    } else if (argv.contains("-TERM")) {
      write("/proc/" + argv.get(argv.size() - 1) + "/cmdline", "");
    }
    return new CommandResult(0, "");
  }

  @BeforeEach
  void createControlPlane() throws IOException {
    write("/proc/1/cmdline", "/sbin/init");
    write(DATABASE, "present");
    for (String path :
        List.of(
            KubernetesMember.ETCD,
            "/etc/kubernetes/kubelet.conf",
            "/etc/kubernetes/tmp/etcd/db",
            "/var/lib/kubelet/config.yaml",
            "/var/lib/kubelet/pods/a/token.yaml",
            "/var/lib/kubelet/pki/1.pem")) {
      write(path, "first");
    }
    Files.createSymbolicLink(at("/var/lib/kubelet/pki/current.pem"), Path.of("1.pem"));
  }

  private Answer prepare(String sha256) {
    answer(new EtcdQuery.WriteSnapshot(3, 0, new byte[] {'a', 'b'}, MILLIS));
    answer(new EtcdQuery.WriteSnapshot(3, 2, new byte[] {'c'}, MILLIS));
    return answer(
        new EtcdQuery.PrepareData(sha256, "etcd:3", false, "", List.of("--name=cp1"), MILLIS));
  }

  private Answer prepare() {
    return prepare("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  }

  private List<EtcdAnswer.NodeFile> files() {
    return ((EtcdAnswer.NodeFiles) answer(new EtcdQuery.ReadFiles(MILLIS))).files();
  }

  @Test
  void theKeysAreReadButNoVolumeAndNoCopyOfTheData() {
    assertThat(files())
        .map(EtcdAnswer.NodeFile::path)
        .containsExactly(
            "/etc/kubernetes/kubelet.conf",
            KubernetesMember.ETCD,
            "/var/lib/kubelet/config.yaml",
            "/var/lib/kubelet/pki/1.pem",
            "/var/lib/kubelet/pki/current.pem");
  }

  @Test
  void keysBehindLinksAreSavedThemselves() throws IOException {
    write("/vault/pki/ca.key", "authority");
    write("/vault/admin.conf", "administrator");
    Files.createSymbolicLink(at("/etc/kubernetes/pki"), at("/vault/pki"));
    Files.createSymbolicLink(at("/etc/kubernetes/admin.conf"), at("/vault/admin.conf"));

    EtcdAnswer.NodeFiles saved = new EtcdAnswer.NodeFiles(files());

    assertThat(saved.text("/etc/kubernetes/pki/ca.key")).isEqualTo("authority");
    assertThat(saved.text("/etc/kubernetes/admin.conf")).isEqualTo("administrator");
    assertThat(saved.files()).map(EtcdAnswer.NodeFile::link).containsOnly("", "1.pem");
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcdutl", "etcdctl"})
  void aMissingImageIsPulledAndItsOwnToolRuns(String tool) {
    fails = argv -> argv.contains("etcdutl") && tool.equals("etcdctl");

    assertThat(prepare()).isInstanceOf(Answer.Text.class);

    assertThat(commands)
        .anyMatch(each -> each.startsWith("kubeadm config images pull"))
        .last()
        .asString()
        .contains(tool + " snapshot restore")
        .endsWith("--name=cp1");
    assertThat(at(DATABASE)).hasContent("present");
  }

  @Test
  void aDamagedSnapshotIsRefused() {
    assertThat(prepare("00")).asString().contains("arrived damaged");
  }

  @Test
  void onlyTheServersInPodsAreStopped() throws IOException {
    for (String pid : List.of("20", "30")) {
      write("/proc/" + pid + "/cmdline", "etcd\0--cert-file=/etc/kubernetes/pki/etcd/server.crt\0");
      write(
          "/proc/" + pid + "/cgroup",
          pid.equals("20") ? "0::/kubepods.slice/a" : "0::/system.slice/a");
    }
    write("/proc/40/cmdline", "etcd\0--data-dir=/an/application\0");
    write("/proc/40/cgroup", "0::/kubepods.slice/b");
    prepare();
    assertThat(answer(new EtcdQuery.ReplaceData("before", List.of(), MILLIS)))
        .asString()
        .contains("started again");
    commands.clear();

    assertThat(answer(new EtcdQuery.StopServers(MILLIS))).isInstanceOf(Answer.Text.class);

    assertThat(commands)
        .hasSize(2)
        .startsWith("systemctl stop -- kubelet.service")
        .last()
        .asString()
        .endsWith("-TERM 20");
  }

  @Test
  void thePresentDataAndFilesAreSetAside() throws IOException {
    List<EtcdAnswer.NodeFile> saved = files();
    write("/var/lib/kubelet/pki/1.pem", "second");
    prepare();

    assertThat(answer(new EtcdQuery.ReplaceData("before", saved, MILLIS)))
        .isInstanceOf(Answer.Text.class);

    assertThat(files()).isEqualTo(saved);
    assertThat(at(DATABASE)).hasContent("restored");
    assertThat(at(ASIDE + "/member/snap/db")).hasContent("present");
    assertThat(at(ASIDE + "/var/lib/kubelet/pki/1.pem")).hasContent("second");
    assertThat(at(EtcdSnapshots.WORK)).doesNotExist();
  }

  @Test
  void anInterruptedReplacementLeavesNoManifestThatCouldStartAnEmptyEtcdAndCanBeRepeated() {
    List<EtcdAnswer.NodeFile> before = files();
    prepare();
    fails = argv -> argv.contains(at(EtcdSnapshots.PREPARED).toString());
    assertThat(answer(new EtcdQuery.ReplaceData("before", List.of(), MILLIS)))
        .isInstanceOf(Answer.Failure.class);
    assertThat(at(KubernetesMember.ETCD)).doesNotExist();
    assertThat(files()).isEqualTo(before);

    fails = argv -> false;
    prepare();
    answer(new EtcdQuery.ReplaceData("again", List.of(), MILLIS));

    assertThat(at(KubernetesMember.ETCD)).exists();
    assertThat(at(DATABASE)).hasContent("restored");
    assertThat(at(ASIDE + "/member/snap/db")).hasContent("present");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theDataGoWhereTheManifestThatWillRunHasThem(boolean fromBackup) throws IOException {
    write(KubernetesMember.ETCD, "    - --data-dir=/srv/etcd\n");
    write("/srv/etcd/member/snap/db", "moved");
    List<EtcdAnswer.NodeFile> saved = fromBackup ? files() : List.of();
    if (fromBackup) {
      Files.delete(at(KubernetesMember.ETCD));
    }
    prepare();

    answer(new EtcdQuery.ReplaceData("before", saved, MILLIS));

    assertThat(at("/srv/etcd/member/snap/db")).hasContent("restored");
    assertThat(at(ASIDE + "/member/snap/db")).hasContent("moved");
    assertThat(at(DATABASE)).hasContent("present");
  }

  @Test
  void noFileOutsideOfKubernetesIsWritten() {
    prepare();
    var file = new EtcdAnswer.NodeFile("/etc/kubernetes/../motd", 0644, "", "");

    assertThat(answer(new EtcdQuery.ReplaceData("before", List.of(file), MILLIS)))
        .asString()
        .contains("is no file of Kubernetes");
    assertThat(at("/etc/motd")).doesNotExist();
    assertThat(at(DATABASE)).hasContent("present");
  }

  @Test
  void aMemberWithoutItsQuorumSavesNoSnapshot() throws IOException {
    write(KubernetesMember.ETCD, "    - --data-dir=/var/lib/etcd\n");
    fails = argv -> argv.contains("get");

    assertThat(answer(new EtcdQuery.SaveSnapshot("cp1", "1", MILLIS)))
        .asString()
        .contains("it has failed");
    assertThat(commands).noneMatch(each -> each.contains("snapshot save"));
  }

  @Test
  void settingsInConfigMapsAreDueAfterARestore() throws IOException {
    ProgramSettings wanted = new ProgramSettings(Map.of("--v", "2"), Map.of(), "", "");
    String path = ProgramSettings.recordPath("kube-scheduler");
    write(path, ProgramSettings.recordText(wanted.values()));
    prepare();

    answer(new EtcdQuery.ReplaceData("before", List.of(), MILLIS));

    Map<String, String> record = ProgramSettings.parseRecord(Files.readString(at(path)));
    assertThat(wanted.drift(record, "", file -> "").has("ConfigMap")).isTrue();
    assertThat(at(ProgramSettings.recordPath("kube-apiserver"))).doesNotExist();
  }
}
