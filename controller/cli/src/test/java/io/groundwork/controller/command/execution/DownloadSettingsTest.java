package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadSettingsTest {
  private static final String URL = "https://mirror.invalid/jdk.tar.gz";

  @TempDir Path directory;
  private InventoryLoader.LoadResult result;

  /** Returns the line and the message of each problem. */
  private List<String> problems(String archive, String download, String proxy) throws IOException {
    String yaml =
        """
        cluster: lab
        components:
          jdk:
            archive: "%s"
            download: %s
          baseline: {proxy: "%s"}
        hosts:
          node1: {address: 10.0.0.1, roles: [jdk]}
        """;
    Path file =
        Files.writeString(
            directory.resolve("hosts.yaml"), yaml.formatted(archive, download, proxy));
    ComponentRegistry registry = new ComponentRegistry();
    result = InventoryLoader.load(file, registry.schemas(), SecretSource.ofThisMachine());
    registry.components().values().forEach(each -> each.validate(result.draft(), result.checks()));
    if (!result.hasErrors()) {
      DownloadSettings.validate(result.draft(), registry.components().values(), result.checks());
    }
    return result.problems().stream().map(DownloadSettingsTest::line).toList();
  }

  private static String line(Problem problem) {
    return problem.line() + " " + problem.message();
  }

  @Test
  void hostsNeedAUrl() throws IOException {
    assertThat(problems(URL, "hosts", "http://p:3128")).isEmpty();
    assertThat(problems("/srv/jdk.tar.gz", "hosts", "http://p:3128"))
        .containsExactly(
            "5 download: hosts needs an http: or https: URL, but the file is /srv/jdk.tar.gz");
    assertThat(problems("https:///jdk.tar.gz", "hosts", "http://p:3128"))
        .singleElement()
        .asString()
        .startsWith("4 not a valid URL: it names no server");
    assertThat(problems("https://ci:hun@te/r2@m/jdk.tar.gz", "hosts", "http://p:3128"))
        .contains("4 not a valid URL: it has several @, and any of them could end the password");
  }

  @Test
  void aProxyMustBeUsableAndUsed() throws IOException {
    assertThat(problems(URL, "hosts", "http://p:99999"))
        .containsExactly("6 proxy is not http://[USER:PASSWORD@]HOST:PORT");
    assertThat(problems(URL, "here", "http://p:3128"))
        .containsExactly("6 proxy has no effect, because no archive has download: hosts");
    assertThat(result.hasErrors()).isFalse();
  }

  @Test
  void passwordsInUrlsAreSecrets() throws IOException {
    assertThat(problems(URL.replace("//", "//ci:hunter2@"), "hosts", "ops:12/ab@p:3128"))
        .containsExactly(
            "4 the password in archive is in plain text in this file",
            "6 the password in proxy is in plain text in this file");
    assertThat(InventorySecrets.mask(result.inventory()).apply("hunter2 and 12/ab"))
        .isEqualTo("******** and ********");
  }
}
