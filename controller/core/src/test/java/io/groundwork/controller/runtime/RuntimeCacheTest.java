package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.archive.TarEntries;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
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
    Map<String, String> files = files(cache.of(jdk).agent());

    assertThat(files).containsKeys("bin/java", "lib/modules").doesNotContainKey("lib/src.zip");
    assertThat(files.get("agent.args"))
        .contains("io.groundwork.agent.Agent")
        .doesNotContain("SharedArchiveFile");
  }

  @Test
  void theProbeIsBuiltOnlyWhenItIsNeededAlsoByALaterRun() throws IOException {
    assertThat(cache.find(jdk)).isNull();
    String announced = cache.of(jdk).probeDigest();
    assertThat(notices).singleElement().asString().contains("agent's Java runtime from Vendor 21");

    Bundle probe = cache.find(jdk).probe().get();

    assertThat(probe.digest()).isEqualTo(announced);
    assertThat(files(probe)).containsKey("groundwork-probe.jar");
    assertThat(notices).hasSize(2);
  }

  @Test
  void hostsThatAskAtOnceShareOneBuild() {
    List<Bundle> probes =
        IntStream.range(0, 8).parallel().mapToObj(host -> cache.of(jdk).probe().get()).toList();

    assertThat(probes).containsOnly(probes.get(0));
    assertThat(notices).hasSize(2);
  }

  private static Map<String, String> files(Bundle bundle) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(bundle.tarball()))) {
      TarEntries tar = new TarEntries(in);
      for (var entry = tar.next(); entry != null; entry = tar.next()) {
        files.put(
            entry.getName(), new String(tar.content().readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return files;
  }
}
