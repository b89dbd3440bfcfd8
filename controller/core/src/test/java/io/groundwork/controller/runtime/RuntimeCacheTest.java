package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds from a JDK that cannot run on this machine, which takes no time. */
class RuntimeCacheTest {
  @TempDir private Path jdk;
  @TempDir private Path directory;
  private final List<String> notices = new CopyOnWriteArrayList<>();
  private RuntimeCache cache;

  @BeforeEach
  void foreignJdk() throws IOException {
    for (String name :
        List.of("bin/java", "bin/jlink", "conf/net.properties", "lib/modules", "lib/src.zip")) {
      Path file = jdk.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, "#!/bin/false\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Files.writeString(jdk.resolve("release"), "IMPLEMENTOR=\"Vendor\"\nJAVA_VERSION=\"21\"\n");
    Files.createFile(directory.resolve("groundwork-agent.jar"));
    Files.createFile(directory.resolve("groundwork-probe.jar"));
    cache = new RuntimeCache(directory.resolve("cache"), directory, notices::add);
  }

  @Test
  void suchAJdkIsCopiedAndGetsNoClassDataArchive() throws IOException {
    Path files = unpack(cache.of(jdk).agent());

    assertThat(files.resolve("bin/java")).exists();
    assertThat(files.resolve("lib/modules")).exists();
    assertThat(files.resolve("lib/src.zip")).doesNotExist();
    assertThat(files.resolve("agent.args"))
        .content()
        .contains("io.groundwork.agent.Agent")
        .doesNotContain("SharedArchiveFile", "AOTCache");
  }

  @Test
  void theProbeIsBuiltOnlyWhenItIsNeededAlsoByALaterRun() throws IOException {
    assertThat(cache.find(jdk)).isNull();
    String announced = cache.of(jdk).probeDigest();
    assertThat(notices).singleElement().asString().contains("agent's Java runtime from Vendor 21");

    Bundle probe = cache.find(jdk).probe().get();

    assertThat(probe.digest()).isEqualTo(announced);
    assertThat(unpack(probe).resolve("groundwork-probe.jar")).exists();
    assertThat(notices).hasSize(2);
  }

  @Test
  void hostsThatAskAtOnceShareOneBuild() {
    List<Bundle> probes =
        IntStream.range(0, 8).parallel().mapToObj(host -> cache.of(jdk).probe().get()).toList();

    assertThat(probes).containsOnly(probes.get(0));
    assertThat(notices).hasSize(2);
  }

  private Path unpack(Bundle bundle) throws IOException {
    Path tree = Files.createDirectory(directory.resolve("tree"));
    String script = BundlePacker.UNPACK + "gzip -dc < $0 | unpack $1";
    RuntimeImage.JdkTools.run(
        directory, List.of("sh", "-c", script, bundle.file().toString(), tree.toString()));
    return tree;
  }
}
