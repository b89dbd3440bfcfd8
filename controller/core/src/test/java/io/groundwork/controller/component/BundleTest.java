package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleTest {
  private static final String INDEX =
      """
      {"format": 1, "selection": {"architectures": [], "images": [], "skipped": []}, "entries": {}}
      """;
  @TempDir private Path folder;

  @Test
  void aFolderWithoutAnIndexIsNoBundle() {
    assertThatThrownBy(() -> Bundle.read(folder)).hasMessageContaining("no bundle in");
  }

  @Test
  void anIndexWithAnUnknownFieldIsDamaged() throws IOException {
    Files.writeString(folder.resolve(Bundle.INDEX), INDEX);
    assertThat(Bundle.read(folder).entries()).isEmpty();
    Files.writeString(folder.resolve(Bundle.INDEX), INDEX.replace("{}", "{}, \"other\": 1"));
    assertThatThrownBy(() -> Bundle.read(folder)).hasMessageContaining("is damaged");
  }
}
