package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.ImageNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerImagesTest {
  private static final byte[] ARCHIVE = Tarball.images();
  private final ContainerImages images =
      new ContainerImages("images.tar", "sha512", Tarball.sha512(ARCHIVE), ARCHIVE.length);

  @TempDir Path root;
  private TempMachine machine;

  @BeforeEach
  void setUp() throws IOException {
    machine = new TempMachine(root);
    machine.tarballs.put(Tarball.sha512(ARCHIVE), ARCHIVE);
  }

  private void apply() throws IOException {
    images.apply(machine.node(), images.observe(machine.view()));
  }

  @Test
  void anImageThatTheNodeHasDeletedIsImportedAgain() throws IOException {
    apply();
    assertThat(images.observe(machine.view())).isEqualTo(Drift.NONE);
    machine.kubernetes.images.clear();
    assertThat(images.observe(machine.view()))
        .isEqualTo(Drift.of("missing", "docker.io/lab/zookeeper:3.9", ""));
    apply();
    assertThat(images.observe(machine.view())).isEqualTo(Drift.NONE);
    assertThat(machine.state().keySet()).noneMatch(path -> path.contains("import-"));
  }

  @Test
  void aFileWithoutNamedImagesIsRefusedAndDeleted() throws IOException {
    byte[] unnamed = new Tarball().file("manifest.json", 0644, "[{\"RepoTags\":null}]").gzipped();
    for (byte[] bytes : List.of(new byte[] {1, 2, 3, 4}, unnamed)) {
      machine.tarballs.put(Tarball.sha512(bytes), bytes);
      var other = new ContainerImages("other", "sha512", Tarball.sha512(bytes), bytes.length);
      assertThatThrownBy(() -> other.apply(machine.node(), other.observe(machine.view())))
          .hasMessageContaining("not an archive of named images");
    }
    assertThat(machine.state().keySet()).noneMatch(path -> path.contains("import-"));
    assertThat(machine.kubernetes.images).isEmpty();
  }

  @Test
  void shortNamesMeanDockerHub() {
    assertThat(
            ImageNames.inIndex(
                "[{\"RepoTags\":[\"zookeeper:3.9\",\"apache/kafka:4.4.0\"],\"Layers\":[\"a/b\"]},"
                    + "{\"RepoTags\" : [ \"registry.k8s.io/pause:3.9\" ]},"
                    + "{\"RepoTags\":[\"localhost:5000/x:1\"]}]"))
        .containsExactly(
            "docker.io/apache/kafka:4.4.0",
            "docker.io/library/zookeeper:3.9",
            "localhost:5000/x:1",
            "registry.k8s.io/pause:3.9");
  }
}
