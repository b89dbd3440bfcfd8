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
        .isEqualTo("3cd92d1e9dd034d3a14f44cc92bcdbd90c0e64418fb6633775deb44c64975002");
  }
}
