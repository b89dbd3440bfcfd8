package io.groundwork.controller.lab.stock;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Rebuilds;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Kafka on Debian's package of Java, and on one with Red Hat's directories. */
@UnderLoad
@Tag(Suite.STOCK)
@OnLab(own = true)
class JavaPackageIT {
  private static final String DEBIAN = "openjdk-17-jre-headless";
  private static final String APT =
      "DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends ";

  private final Lab lab;
  @TempDir Path packages;

  JavaPackageIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aClusterMovesToPackagesAndFollowsTheirUpdatesUnderLoad() throws Exception {
    lab.up("3", "--family", "debian,debian,rpm");
    HostsYaml inventory =
        lab.onJava17(lab.kafka4Inventory())
            .set("/components/kafka/properties/site.label", "'${host:name}'");
    String tarball = inventory.get("/components/jdk/archive");
    makePackages(tarball);
    Lab.NODES.forEach(this::offerPackages);
    // The image lacks this directory. On node2, Groundwork must create it.
    lab.asRoot("node1", "mkdir -p /usr/share/man/man1; " + APT + "install " + DEBIAN);
    Groundwork.install(inventory).expectExit(0);
    Rebuilds commands = new Rebuilds(lab, inventory);

    try (var softly = new AutoCloseableSoftAssertions()) {
      softly
          .assertThat(lab.asRoot("node2", "grep site.label /etc/kafka/server.properties"))
          .isEqualTo("site.label=node2");
      inventory.set("/components/jdk", "{package: " + DEBIAN + "}");
      softly
          .assertThat(Groundwork.install(inventory).expectExit(3).text())
          .contains("packages-available");
      softly.assertThat(lab.asRoot("node1", "ls /opt/jdk")).doesNotContain(DEBIAN);

      try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("java"))) {
        inventory.set("/hosts/node3/jdk", "{package: java-17-openjdk-headless}");
        Groundwork.install(inventory).expectExit(0);
        softly.assertThat(restartsDue(commands)).isEmpty();

        lab.asRoot("node1", APT + "install --reinstall /srv/jdk/update/openjdk*.deb");
        lab.asRoot("node3", "rpm -U /srv/jdk/update/*.rpm");
        softly.assertThat(restartsDue(commands)).containsExactly("node1", "node3");

        lab.script("reimage", "node2").expectExit(0);
        offerPackages("node2");
        commands.rebuildWithNewKey("node2").expectExit(0);
        String file = inventory.write().toString();
        Groundwork.run("restart", "-i", file, "--limit", "node1", "--only", "kafka").expectExit(0);

        inventory.set("/hosts/node2/jdk", "{package: null, archive: " + tarball + "}");
        Groundwork.install(inventory).expectExit(0);
        softly.assertThat(restartsDue(commands)).isEmpty();
        softly.assertThat(program("node1")).matches("/usr/lib/jvm/java-17-openjdk-\\w+/bin/java");
        softly.assertThat(program("node2")).startsWith("/opt/jdk/17");
        softly.assertThat(program("node3")).matches("/usr/lib/jvm/java-17-openjdk-17.0.2-.*/java");
        lab.end(load, "packages of Java");
      }
      commands.run("plan").expectExit(0);

      Groundwork.run("reset", "-i", inventory.write().toString(), "--yes").expectExit(0);
      String left = "ls -d /usr/lib/jvm/*/bin/java /opt/jdk/package-* 2>/dev/null || true";
      softly.assertThat(lab.asRoot("node1", left)).contains("bin/java").doesNotContain("/opt");
      softly.assertThat(lab.asRoot("node2", left)).isEmpty();
      softly.assertThat(lab.asRoot("node3", left)).isEmpty();
    }
  }

  private static List<String> restartsDue(Rebuilds commands) {
    return commands.run("status").events().stream()
        .flatMap(event -> event.findParents("host").stream())
        .filter(line -> line.toString().contains("Java's package was updated"))
        .map(line -> line.path("host").asString(""))
        .distinct()
        .sorted()
        .toList();
  }

  private String program(String node) {
    return lab.asRoot(node, "readlink /proc/$(systemctl show -p MainPID --value kafka)/exe");
  }

  private void makePackages(String tarball) throws Exception {
    Path installed =
        Files.writeString(
            packages.resolve("status"), lab.asRoot("node1", "cat /var/lib/dpkg/status") + "\n");
    String script = Lab.sources().resolve("vagrant/packages/java/make").toString();
    RunningCommand.start(
            Map.of(), List.of(script, packages.toString(), installed.toString(), tarball))
        .await(Duration.ofMinutes(5))
        .expectExit(0);
  }

  /** Gives a host the repository that its distribution would have. */
  private void offerPackages(String node) {
    boolean isRpm = node.equals("node3");
    lab.copy(packages.resolve(isRpm ? "rpm.tar" : "debian.tar"), node, "/srv/jdk.tar");
    lab.asRoot(
        node,
        "PATH=$PATH:/usr/lib/debian; mkdir /srv/jdk; tar -C /srv/jdk -xf /srv/jdk.tar; rm /srv/jdk.tar");
    lab.asRoot(
        node,
        isRpm
            ? """
            /usr/lib/debian/createrepo_c -q /srv/jdk/first
            printf '%s\\n' [jdk] name=jdk baseurl=file:///srv/jdk/first gpgcheck=0 >/etc/yum.repos.d/jdk.repo
            """
            : """
            echo 'deb [trusted=yes] file:/srv/jdk/first ./' >/etc/apt/sources.list.d/jdk.list
            apt-get -q update
            """);
  }
}
