package io.groundwork.agent.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.archive.ArchiveInfo;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PluginContentsTest {
  @TempDir Path folder;

  @Test
  void aJarIsRecognizedWithoutItsNameAndSaysWhichJavaItNeeds() throws IOException {
    assertThat(read(connector(21)).release())
        .isEqualTo(Map.of(ArchiveInfo.SINGLE_JAR, "true", ArchiveInfo.NEEDED_JAVA, "21"));
  }

  @Test
  void onlyTheDeclaredClassesCountForJava() throws IOException {
    Map<String, byte[]> files =
        Map.of(
            "shop/lib/shop.jar", connector(11),
            "shop/lib/optional.jar", Zips.of(Map.of("x/New.class", classFor(25))),
            "__MACOSX/shop/lib/._shop.jar", new byte[10]);

    assertThat(read(Zips.of(files)).release()).containsEntry(ArchiveInfo.NEEDED_JAVA, "11");
    assertThat(read(tarGz(files)).release()).containsEntry(ArchiveInfo.NEEDED_JAVA, "11");
  }

  @ParameterizedTest
  @EnumSource(names = {"PLUGIN", "OTHER_FILE", "JAVA_AGENT"})
  void whatAnOlderJavaNeverReadsDoesNotCount(ArchiveInfo.Content content) throws IOException {
    byte[] jar =
        Zips.of(
            Map.of(
                "META-INF/MANIFEST.MF",
                "Multi-Release: true\nPremain-Class: com.example.Shop\n".getBytes(UTF_8),
                "META-INF/versions/25/com/example/Shop.class",
                classFor(25),
                "META-INF/versions/9/com/example/Shop.class",
                classFor(9),
                "module-info.class",
                classFor(9),
                "com/example/Shop.class",
                classFor(11),
                "com/example/Short.class",
                new byte[3]));

    assertThat(ArchiveInfo.of(Files.write(folder.resolve("a.jar"), jar), content).release())
        .containsEntry(ArchiveInfo.NEEDED_JAVA, "11")
        .doesNotContainValue("25");
  }

  @Test
  void aJarWithItsLibrariesNeedsItsOldestJavaAndNamesItsNewerPackages() throws IOException {
    byte[] jar =
        Zips.of(
            Map.of(
                "module-info.class", classFor(25),
                "com/example/Reporter.class", classFor(21),
                "org/library/Old.class", classFor(8)));
    Path file = Files.write(folder.resolve("a.jar"), jar);

    assertThat(ArchiveInfo.of(file, ArchiveInfo.Content.OTHER_FILE).release())
        .isEqualTo(
            Map.of(ArchiveInfo.NEEDED_JAVA, "8", ArchiveInfo.neededJavaOf("com.example"), "21"));
  }

  @Test
  void anAgentNeedsTheJavaOfItsPremainClass() throws IOException {
    byte[] jar =
        Zips.of(
            Map.of(
                "META-INF/MANIFEST.MF", "Premain-Class: a.Agent\n".getBytes(UTF_8),
                "a/Agent.class", classFor(21),
                "org/library/Old.class", classFor(8)));
    Path file = Files.write(folder.resolve("a.jar"), jar);

    assertThat(ArchiveInfo.of(file, ArchiveInfo.Content.JAVA_AGENT).release())
        .isEqualTo(Map.of(ArchiveInfo.NEEDED_JAVA, "21"));
  }

  @Test
  void aFileThatIsNoWholeJarNeedsNoJava() throws IOException {
    for (byte[] bytes : List.of(new byte[0], "kind: Pod".getBytes(UTF_8), cut(connector(25)))) {
      Path file = Files.write(folder.resolve("other"), bytes);

      assertThat(ArchiveInfo.of(file, ArchiveInfo.Content.OTHER_FILE).release()).isEmpty();
    }
  }

  @Test
  void aFileThatLacksItsEndIsRefusedInEachFormat() throws IOException {
    Map<String, byte[]> files = Map.of("shop/shop.jar", connector(17));
    for (byte[] whole : List.of(connector(17), Zips.of(files), tarGz(files))) {
      assertThatThrownBy(() -> read(cut(whole))).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aDamagedJarInASoundArchiveIsNamed() throws IOException {
    Map<String, byte[]> files =
        Map.of("shop/driver.jar", cut(connector(17)), "shop/shop.jar", connector(17));

    assertThatThrownBy(() -> read(tarGz(files)))
        .hasMessageStartingWith("shop/driver.jar in it is damaged");
  }

  @Test
  void sourcesAndWebPagesAreNoPlugins() {
    assertThatThrownBy(() -> read(Zips.of(Map.of("src/Shop.java", new byte[1]))))
        .hasMessage("it has no jar with classes");
    assertThatThrownBy(() -> read("<html>Sign in</html>".getBytes(UTF_8)))
        .isInstanceOf(IOException.class);
  }

  private ArchiveInfo read(byte[] bytes) throws IOException {
    return ArchiveInfo.of(
        Files.write(folder.resolve("download"), bytes), ArchiveInfo.Content.PLUGIN);
  }

  private static byte[] cut(byte[] whole) {
    return Arrays.copyOf(whole, whole.length - 6);
  }

  private static byte[] connector(int java) throws IOException {
    return Zips.of(
        Map.of(
            "META-INF/services/org.apache.kafka.connect.source.SourceConnector",
            "# A comment\ncom.example.Shop\n".getBytes(UTF_8),
            "com/example/Shop.class",
            classFor(java)));
  }

  private static byte[] classFor(int java) {
    return ByteBuffer.allocate(8).putInt(0xCAFEBABE).putInt(java + 44).array();
  }

  private static byte[] tarGz(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
        entry.setSize(file.getValue().length);
        tar.putArchiveEntry(entry);
        tar.write(file.getValue());
        tar.closeArchiveEntry();
      }
    }
    return Tarball.gzip(bytes.toByteArray());
  }
}
