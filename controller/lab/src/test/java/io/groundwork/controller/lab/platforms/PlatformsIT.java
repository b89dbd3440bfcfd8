package io.groundwork.controller.lab.platforms;

import static io.groundwork.controller.lab.TemurinTarball.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClusterTools;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.PackedRelease;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TemurinTarball;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does the main job on hosts with the C libraries of CentOS 7 (node1), EL8 and Debian 13, as a new
 * user would. Needs micromamba, rpmbuild and Eclipse Temurin.
 */
@Tag(Suite.PLATFORMS)
@OnLab(own = true)
class PlatformsIT {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  @TempDir private static Path archives;
  @TempDir private Path home;
  private final Lab lab;

  PlatformsIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  static void collectArchives() throws IOException {
    TemurinTarball.in(archives);
    Path kafka = ClusterTools.tarball("kafka_2.13-4");
    Files.copy(kafka, archives.resolve(kafka.getFileName()));
  }

  @BeforeEach
  void startHosts() throws IOException {
    lab.up("--family", "glibc-2.17,glibc-2.28,debian-13");
    Path ssh = Files.createDirectory(home.resolve(".ssh"));
    Files.copy(lab.directory().resolve("id_ed25519"), ssh.resolve("id_ed25519"));
  }

  @Test
  void aCheckoutInstallsWithoutAnEdit() {
    Map<String, String> user =
        Map.of(
            "HOME",
            home.toString(),
            "JAVA_TOOL_OPTIONS",
            "-Duser.home=" + home,
            "XDG_CACHE_HOME",
            home.resolve("cache").toString());

    CommandOutput first =
        mainJob(
            arguments -> Groundwork.start(user, arguments.toArray(String[]::new)).await(LIMIT),
            home.resolve("hosts.yaml"),
            archives);

    assertThat(first.err()).containsSubsequence("building the agent's Java", "building the probe");
  }

  @Test
  void theReleaseInstallsFromAHostWithTheLibraryOfCentOs7() throws IOException {
    Path release = PackedRelease.in(home);
    assertThat(run("rpm", "-qp", "--requires", file(release, ".rpm")).out())
        .containsPattern("glibc >= 2\\.1[0-7]\n")
        .doesNotContain("libstdc++");
    assertThat(run("dpkg-deb", "-f", file(release, ".deb"), "Depends").out())
        .containsPattern("libc6 \\(>= 2\\.1[0-7]\\)");
    Path root = lab.directory().resolve("nodes/node1/root/root");
    run("tar", "-xf", file(release, ".tar.gz"), "-C", root.toString(), "--strip-components=1");
    run("cp", "-r", home + "/.ssh", root.toString());
    run("cp", "-r", archives.toString(), root + "/archives");

    CommandOutput first =
        mainJob(this::onNode1, Path.of("/root/hosts.yaml"), Path.of("/root/archives"));

    assertThat(first.err()).isEmpty();
  }

  private static String file(Path folder, String ending) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(Path::toString).filter(f -> f.endsWith(ending)).findAny().orElseThrow();
    }
  }

  /** Runs the release with nothing but a home in its environment, as cron would. */
  private CommandOutput onNode1(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("enter", "node1", "env", "-i", "HOME=/root"));
    command.add("/root/groundwork");
    command.addAll(arguments);
    return lab.script(command.toArray(String[]::new));
  }

  /** Runs init, and install twice. Returns the output of the first install. */
  private CommandOutput mainJob(
      Function<List<String>, CommandOutput> groundwork, Path inventory, Path folder) {
    HostsYaml hosts = lab.kafka4Inventory();
    List<String> init =
        new ArrayList<>(List.of("init", "-i", inventory.toString(), "--archives=" + folder));
    Lab.NODES.forEach(node -> init.add("vagrant@" + hosts.get("/hosts/" + node + "/address")));
    groundwork.apply(init).expectExit(0);
    List<String> install = List.of("install", "-i", inventory.toString(), "--output", "json");

    CommandOutput first = groundwork.apply(install).expectExit(0);

    assertThat(first.hosts("whole")).hasSize(3);
    assertThat(first.events("gate"))
        .isNotEmpty()
        .allMatch(gate -> gate.path("verdict").asString("").equals("pass"));
    String mapped = "cat /proc/$(systemctl show -p MainPID --value kafka)/maps";
    assertThat(lab.asRoot("node1", mapped)).contains("/libc-2.17.so");
    assertThat(lab.asRoot("node2", mapped)).contains("/libc-2.28.so");
    assertThat(groundwork.apply(install).expectExit(0).count("changed")).isZero();
    return first;
  }
}
