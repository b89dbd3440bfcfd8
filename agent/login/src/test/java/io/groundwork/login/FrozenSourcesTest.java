package io.groundwork.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FrozenSourcesTest {
  @Test
  void noEditIsLeftOutOfRunningBrokers() throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).sorted().toList()) {
        digest.update(Files.readAllBytes(file));
      }
    }
    assertThat(HexFormat.of().formatHex(digest.digest()))
        .as(
            "Members load an edit only under a new name of its jar, in LoginJar or KeyRefusal. Name that restart in CHANGELOG.md")
        .isEqualTo("599abfca4825c89002cf4635a35c2f93f5c8a1d5bbc055ce296c2d6a738578b5");
  }
}
