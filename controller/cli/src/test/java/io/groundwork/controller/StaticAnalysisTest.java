package io.groundwork.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StaticAnalysisTest {

  @Test
  void theAnalysisReadsTheSourcesOfEveryModule() throws IOException {
    List<String> sources =
        matches("../pom.xml", "<module>(.*)</module>")
            .flatMap(module -> Stream.of(module + "/src/main/java", module + "/src/test/java"))
            .filter(folder -> Files.isDirectory(Path.of("..", folder)))
            .toList();

    assertThat(matches("analysis/pom.xml", "<root>\\$\\{sources}/(.*)</root>"))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(sources);
  }

  private static Stream<String> matches(String file, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(Path.of(file)))
        .results()
        .map(each -> each.group(1));
  }
}
