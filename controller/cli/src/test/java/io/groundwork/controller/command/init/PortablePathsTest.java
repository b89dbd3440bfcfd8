package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortablePathsTest {
  @TempDir private Path root;

  private String rewrite(String folder, String workingDirectory, String text) {
    return new PortablePaths(
            root.resolve(folder), root.resolve(workingDirectory), root.resolve("home"))
        .rewrite(text.replace("ROOT", root.toString()))
        .replace(root.toString(), "ROOT");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          home/git/prod | home  | known_hosts: ROOT/home/git/prod/known | known_hosts: "known"
          home/git/prod | home  | archive: "ROOT/home/git/a b/{version}" | archive: "../a b/{version}"
          home/git/prod | home  | ssh: {key: ROOT/home/.ssh/id, port: 2} | ssh: {key: "~/.ssh/id", port: 2}
          home/git/prod | home  | archive: "ROOT/srv/jdk.tgz"            | archive: "ROOT/srv/jdk.tgz"
          home/git/prod | home  | vagrant: ROOT/home/git                 | vagrant: ".."
          home          | home  | key: ROOT/home/.ssh/id                 | key: "~/.ssh/id"
          work/prod     | work  | key: ROOT/work/./keys/id               | key: "../keys/id"
          work          | other | key: "ROOT/work/~$${a}\\"b"           | key: "./~$${a}\\"b"
          work          | work  | log_dirs: [ROOT/work/data]             | log_dirs: [ROOT/work/data]
          """)
  void aPathIsRelativeInTheProjectAndBeginsWithATildeAtHome(
      String folder, String workingDirectory, String written, String expected) throws IOException {
    Files.createDirectories(root.resolve("home/git/.git"));
    assertThat(rewrite(folder, workingDirectory, written)).isEqualTo(expected);
  }

  @Test
  void noRelativePathLeadsOutOfALinkedFolder() throws IOException {
    Files.createDirectories(root.resolve("work/.git"));
    Files.createSymbolicLink(root.resolve("work/prod"), Files.createDirectory(root.resolve("far")));
    assertThat(rewrite("work/prod", "work", "key: ROOT/work/id")).isEqualTo("key: ROOT/work/id");
  }
}
