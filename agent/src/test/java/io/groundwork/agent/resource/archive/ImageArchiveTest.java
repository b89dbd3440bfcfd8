package io.groundwork.agent.resource.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the names of the images in the files of an inventory. */
class ImageArchiveTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNamesAreThoseOfTheRuntime(boolean isCompressed) throws IOException {
    String tags = "[{\"RepoTags\":[\"zookeeper:3.9\",\"localhost:5000/own\"]}]";
    byte[] index = tags.getBytes(StandardCharsets.UTF_8);
    Path file = folder.resolve("images");
    try (OutputStream out = Files.newOutputStream(file);
        var tar = new TarArchiveOutputStream(isCompressed ? new GZIPOutputStream(out) : out)) {
      TarArchiveEntry entry = new TarArchiveEntry("./manifest.json");
      entry.setSize(index.length);
      tar.putArchiveEntry(entry);
      tar.write(index);
      tar.closeArchiveEntry();
    }
    assertThat(ArchiveInfo.ofOtherFile(file).release())
        .isEqualTo(Map.of("images", "docker.io/library/zookeeper:3.9 localhost:5000/own:latest"));
  }

  @Test
  void aManifestHasNone() throws IOException {
    Path file = Files.writeString(folder.resolve("calico.yaml"), "kind: DaemonSet\n".repeat(100));
    assertThat(ArchiveInfo.ofOtherFile(file).release()).isEmpty();
  }
}
