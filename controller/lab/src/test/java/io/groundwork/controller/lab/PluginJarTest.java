package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.health.HangingReporter;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginJarTest {
  @ParameterizedTest
  @ValueSource(classes = {MarkingReporter.class, HangingReporter.class})
  void brokersOnJava17CanLoadThePlugin(Class<?> plugin, @TempDir Path directory)
      throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(PluginJar.pack(directory, plugin))) {
      byte[] bytes = Files.readAllBytes(jar.getPath(plugin.getName().replace('.', '/') + ".class"));

      assertThat(ClassFile.of().parse(bytes).majorVersion()).isEqualTo(ClassFile.JAVA_17_VERSION);
    }
  }
}
