package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassSearchTest {
  @TempDir Path libs;

  private Answer search(String classPath) {
    return ClassSearch.answer(
        new NodeQuery.Classes(List.of(classPath), List.of("a.B", "a.Missing"), 1000));
  }

  @Test
  void theJarOfAClassIsNamed() throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(libs.resolve("a.jar")))) {
      jar.putNextEntry(new ZipEntry("a/B.class"));
    }
    Files.writeString(libs.resolve("broken.jar"), "<html>");

    assertThat(search(libs + "/*"))
        .isEqualTo(new HostAnswer.Classes(Map.of("a.B", List.of(libs + "/a.jar")), null));
  }

  @Test
  void nothingIsMissingFromAClassPathThatIsNotInstalled() {
    assertThat(search(libs + "/later/*"))
        .isInstanceOfSatisfying(
            HostAnswer.Classes.class,
            found -> assertThat(found.unchecked()).endsWith("later is not installed"));
  }
}
