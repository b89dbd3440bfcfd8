package io.groundwork.controller.command.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.archive.LoopbackMirror;
import io.groundwork.controller.archive.SampleTarball;
import io.groundwork.controller.command.Main;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.fixture.HostsYaml;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Groundwork in a process of its own, with scripts for kubeadm, helm and skopeo. */
class BundleCommandTest {
  private static final byte[] JDK = SampleTarball.jdk().bytes();
  private static final String MANIFESTS = "/components/kubeadm/cluster/manifests";
  private static final Map<String, String> PROGRAMS =
      Map.of(
          "kubeadm",
          "[ $1 = version ] && echo v1.34.3 || echo registry.k8s.io/etcd:3.6.5-0",
          "helm",
          """
          for each; do case $each in --values=*) values=${each#*=} ;; esac; done
          if grep -q broken $values; then cat $values >&2; exit 1; fi
          echo "{kind: Pod, spec: {initContainers: [{$(grep image $values)}]}}"
          """,
          "skopeo",
          """
          for last; do :; done
          case "$*" in
            *absent*) echo 'time="now" level=fatal msg="manifest unknown"' >&2; exit 1 ;;
            *--help*) echo 'Flags: --no-tags' ;;
            *inspect*) echo sha256:1234 amd64 ;;
            *) file=${last#*:}; echo "$last" >"${file%%:*}" ;;
          esac
          """);

  @TempDir Path folder;
  private final LoopbackMirror mirror = new LoopbackMirror();
  private HostsYaml inventory;

  @BeforeEach
  void describeCluster() throws IOException {
    for (var each : PROGRAMS.entrySet()) {
      String log = "#!/bin/sh\necho \"${0##*/} $*\" >>" + folder.resolve("calls") + "\n";
      assertThat(write("bin/" + each.getKey(), log + each.getValue()).toFile().setExecutable(true))
          .isTrue();
    }
    write("home/groundwork", "launcher");
    write("home/lib/groundwork.jar", "program");
    write("home/id_ed25519", "the operator's key");
    Files.write(folder.resolve("shop.tgz"), JDK);
    mirror.files.put("/jdk.tar.gz", JDK);
    mirror.login = "ci:hunter2";
    inventory =
        HostsYaml.of(
            """
            cluster: lab
            secrets: {shop: [echo, from-the-vault]}
            components:
              jdk: {archive: "%s?token=sesame", sha512: %s, download: hosts}
              kubeadm:
                version: 1.34.3
                registries: {harbor.example.com: {user: robot, password: pull-secret}}
                cluster:
                  manifests:
                    shop: {chart: %s/shop.tgz, values: {image: "harbor.example.com/shop:1", url: "${secret:shop}"}}
            hosts:
              node1: {address: 127.0.0.1, roles: [jdk, kubeadm], kubeadm: {node: control-plane, workloads: true}}
            """
                .formatted(
                    mirror.url("/jdk.tar.gz").replace("//", "//ci:hunter2@"),
                    SampleTarball.sha512(JDK),
                    folder));
    // No test gets as far as connecting; one that did would reach only this server.
    inventory.set("/hosts/node1/ssh/port", mirror.url("").replaceFirst(".*:", ""));
  }

  @AfterEach
  void stopMirror() {
    mirror.close();
  }

  @Test
  void aSecondCommandWaitsForItsTurnInAFolder() throws Exception {
    Path lock = Files.createDirectory(folder.resolve("offline")).resolve(".lock");
    try (FileChannel first =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      assertThat(first.tryLock()).isNotNull();
      assertThat(run(5, "bundle -o offline")).contains("another 'groundwork bundle' is writing");
    }
    run(0, "bundle -o offline");
  }

  @Test
  void aFolderStaysUsableIfItsFirstIndexCannotBeWritten() throws Exception {
    Path obstacle = Files.createDirectories(folder.resolve("offline/.index"));
    run(5, "bundle -o offline");

    Files.delete(obstacle);
    run(0, "bundle -o offline");
  }

  @Test
  void aBundleHasAllDownloadsAndNoSecret() throws Exception {
    run(0, "bundle -o offline --image busybox:1.36");

    assertThat(sources())
        .containsExactlyInAnyOrder(
            mirror.url("/jdk.tar.gz"),
            "the images of Kubernetes 1.34.3",
            "the images of the chart shop",
            "registry.k8s.io/etcd:3.6.5-0 for amd64",
            "registry.k8s.io/pause:3.10.1 for amd64",
            "harbor.example.com/shop:1 for amd64",
            "docker.io/library/busybox:1.36 for amd64",
            "the list of packages",
            "groundwork/groundwork",
            "groundwork/lib/groundwork.jar");
    assertThat(folder.resolve("offline/packages.txt"))
        .content()
        .contains("apt containerd\n", "dnf containerd.io\n", "apt kubelet\n");
    assertThat(calls())
        .contains("--no-tags", "--src-authfile=", "docker://harbor.example.com/shop@sha256:1234");
    try (Stream<Path> files = Files.walk(folder.resolve("offline"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(file + new String(Files.readAllBytes(file), UTF_8) + calls())
            .doesNotContain("hunter2", "sesame", "pull-secret", "from-the-vault");
      }
    }
  }

  @Test
  void validateNeedsNoServerProgramOrSecretAndNamesWhatIsMissingOrDamaged() throws Exception {
    run(0, "bundle -o offline");
    mirror.close();
    Files.delete(folder.resolve("calls"));
    run(0, "validate --bundle offline");

    write("offline/images/amd64/registry.k8s.io+pause=3.10.1.tar", "half of it");
    Files.delete(folder.resolve("offline/groundwork/lib/groundwork.jar"));
    inventory.set(MANIFESTS + "/shop/values/image", "shop:2");
    assertThat(run(5, "validate --bundle offline"))
        .contains(
            "pause=3.10.1.tar is damaged",
            "groundwork.jar · the bundle lacks it",
            "the chart shop · the bundle lacks it");
    for (String command : List.of("check", "plan", "install")) {
      assertThat(run(5, command + " --bundle offline"))
          .contains("the chart shop · the bundle lacks it");
    }
    assertThat(folder.resolve("calls")).doesNotExist();
  }

  /** Ubuntu 22.04 has skopeo 1.4.1. */
  @Test
  void aSkopeoWithoutTheOptionNoTagsServes() throws Exception {
    String refusal =
        "case \"$*\" in *--no-tags*) echo 'unknown flag: --no-tags' >&2; exit 1 ;; esac\n";
    write(
        "bin/skopeo",
        "#!/bin/sh\n" + refusal + PROGRAMS.get("skopeo").replace("--no-tags", "--raw"));
    run(0, "bundle -o offline");
    assertThat(sources()).contains("harbor.example.com/shop:1 for amd64");
  }

  @Test
  void theChartOfThePodNetworkBringsItsImages() throws Exception {
    inventory.set(
        "/components/kubeadm/cluster/network",
        "{chart: %s/shop.tgz, values: {image: 'cni:1'}}".formatted(folder));
    run(0, "bundle -o offline");
    assertThat(sources())
        .contains("the images of the chart network", "docker.io/library/cni:1 for amd64");
  }

  @Test
  void theRootOfANewDiskCountsAsEmpty() throws Exception {
    Files.createDirectories(folder.resolve("offline/lost+found"));

    run(0, "bundle -o offline");

    assertThat(sources()).contains(mirror.url("/jdk.tar.gz"));
  }

  @Test
  void aRepetitionFetchesWhatIsNewOrDamagedAndDeletesTheRest() throws Exception {
    run(0, "bundle -o offline");
    write("offline/images/amd64/registry.k8s.io+pause=3.10.1.tar", "half of it");
    inventory.set(MANIFESTS + "/shop/values/image", "shop:2");

    assertThat(run(0, "bundle -o offline").lines().filter(line -> line.contains("fetching")))
        .hasSize(2)
        .allMatch(line -> line.contains("shop:2") || line.contains("pause"));
    assertThat(folder.resolve("offline/images/amd64").toFile().list()).hasSize(3);
    run(0, "validate --bundle offline");
  }

  @Test
  void imagesThatCannotServeWithoutInternetAreNamedAndCanBeSkipped() throws Exception {
    byte[] pods =
        """
        {kind: Pod, spec: {containers: [{image: "a.example.com/web"}, {image: "a.example.com/db:1", imagePullPolicy: Always}]}}
        ---
        {kind: Pod, spec: {containers: [{image: "a.example.com/absent:1"}, {image: fine, imagePullPolicy: IfNotPresent}]}}
        """
            .getBytes(UTF_8);
    mirror.files.put("/pods.yaml", pods);
    String url = mirror.url("/pods.yaml").replace("//", "//ci:hunter2@");
    inventory.set(
        MANIFESTS + "/pods", "{file: '%s', sha256: %s}".formatted(url, HexDigest.sha256(pods)));

    assertThat(run(5, "bundle -o offline"))
        .contains(
            "web:latest · its pod always asks",
            "db:1 · its pod always asks",
            "absent:1 · \"manifest unknown\"",
            "is incomplete");
    run(0, "bundle -o offline --skip a.example.com/");
    assertThat(sources()).contains("docker.io/library/fine:latest for amd64");
    run(0, "validate --bundle offline");
  }

  @Test
  void aChartThatNeedsAClusterCanBeSkippedAndItsErrorHasNoSecret() throws Exception {
    inventory.set(MANIFESTS + "/shop/values", "{broken: true, password: in-the-values}");
    assertThat(run(5, "bundle -o offline"))
        .contains("broken", "--skip shop")
        .doesNotContain("in-the-values");
    run(0, "bundle -o offline --skip shop --image shop:1");
  }

  @Test
  void anotherKubeadmOrProcessorIsRefused() throws Exception {
    inventory.set("/components/kubeadm/version", "1.34.2");
    assertThat(run(5, "bundle -o offline --arch arm64"))
        .contains("the kubeadm on the PATH is not v1.34.2", "has it for amd64, but not for arm64");
  }

  @Test
  void aFolderWithOtherFilesOrAForeignIndexIsRefused() throws Exception {
    assertThat(run(5, "bundle -o home")).contains("no bundle in home", "an empty folder");
    write("later/bundle.json", "{\"format\": 2}");
    assertThat(run(5, "validate --bundle later")).contains("it has format 2");
    String index = Files.readString(Path.of("src/test/resources/bundle-1/offline/bundle.json"));
    write("wrong/bundle.json", index.replace("packages.txt", "../shop.tgz"));
    assertThat(run(5, "bundle -o wrong")).contains("outside its folder");
  }

  @Test
  void aCutIndexAndAFileInsteadOfAFolderAreNamed() throws Exception {
    for (String rest : List.of("", "{\"format\": 1, \"sele")) {
      write("cut/bundle.json", rest);
      assertThat(run(5, "validate --bundle cut"))
          .contains("cut/bundle.json is damaged", "Copy the folder again");
    }
    assertThat(run(5, "bundle -o shop.tgz")).contains("an empty folder").doesNotContain("fetching");
  }

  @Test
  void aBundleOfFormat1IsStillComplete() throws Exception {
    Path sample = Path.of("src/test/resources/bundle-1").toAbsolutePath();
    inventory = HostsYaml.read(sample.resolve("hosts.yaml"));
    assertThat(run(0, "validate --bundle " + sample + "/offline"))
        .contains("has all but the packages");
  }

  private List<String> sources() {
    return Bundle.read(folder.resolve("offline")).entries().values().stream()
        .map(Bundle.Entry::source)
        .toList();
  }

  private String calls() throws IOException {
    return Files.readString(folder.resolve("calls"));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private String run(int exit, String arguments) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(
            List.of(
                java, "-XX:TieredStopAtLevel=1", "-Dgroundwork.home=" + folder.resolve("home")));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of((arguments + " -i " + inventory.write()).split(" ")));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", folder + "/bin:/usr/bin:/bin");
    builder.environment().put("XDG_CACHE_HOME", folder + "/cache");
    builder.environment().put("XDG_STATE_HOME", folder + "/state");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exit);
    return output;
  }
}
