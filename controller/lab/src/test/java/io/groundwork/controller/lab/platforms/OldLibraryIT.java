package io.groundwork.controller.lab.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TemurinTarball;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Brings programs and text to a host with the C library of CentOS 7. The lab's JDK 17, Debian 12's,
 * does not run there. Needs micromamba and Eclipse Temurin.
 */
@Tag(Suite.PLATFORMS)
@OnLab(own = true)
class OldLibraryIT {
  @TempDir private static Path directory;
  private static String temurin;
  private final Lab lab;

  OldLibraryIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  static void packTemurin() {
    Path tarball = TemurinTarball.in(directory);
    String digest = TemurinTarball.run("sha256sum", tarball.toString()).text().substring(0, 64);
    temurin = "{archive: " + tarball + ", sha256: " + digest + "}";
  }

  @Test
  void aJdkThatCannotRunIsRefusedForTheServices() {
    HostsYaml inventory =
        lab.onJava17(host()).set("/components/agent", "{runtime_jdk: " + temurin + "}");

    assertThat(Groundwork.install(inventory).expectExit(3).out())
        .contains("programs-fit", "needs glibc 2.34");
    assertThat(lab.asRoot("node1", "ls /opt")).isEmpty();
  }

  @Test
  void textArrivesUnchangedOrIsRefused() throws IOException {
    HostsYaml inventory = host().set("/components/jdk", temurin);
    Path playbook = directory.resolve("text.yaml");
    inventory.set("/components/playbook", "{files: [" + playbook + "]}");
    Files.writeString(
        playbook,
        """
        plays:
          - play: Text
            resources:
              - command: {run: [sh, -c, "echo Größe > /srv/argument"], creates: /srv/argument}
              - file: {path: /srv/größe, content: "name\\n"}
        """);

    Groundwork.install(inventory).expectExit(0);
    assertThat(lab.asRoot("node1", "cat /srv/argument /srv/gr*e; ls /srv/gr*e"))
        .isEqualTo("Größe\nname\n/srv/größe");

    lab.asRoot("node1", "rm -r /usr/lib/locale/* /srv/argument");
    assertThat(Groundwork.install(inventory).expectExit(3).out()).contains("no UTF-8 locale");
    assertThat(lab.asRoot("node1", "ls /srv")).doesNotContain("argument");
  }

  /** Starts a new host, and returns an inventory that gives it only the lab's JDK. */
  private HostsYaml host() {
    return lab.up("1", "--family", "glibc-2.17")
        .kafka4Inventory()
        .set("/hosts/node1/roles", "[jdk]")
        .remove("/hosts/node1/kafka")
        .remove("/hosts/node1/kafka-controller")
        .remove("/components/kafka")
        .remove("/components/kafka-controller");
  }
}
