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
  void noEditRestartsBrokersUnnoticed() throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).sorted().toList()) {
        digest.update(Files.readAllBytes(file));
      }
    }
    assertThat(HexFormat.of().formatHex(digest.digest()))
        .as(
            "Even a rename restarts brokers with company logins. Undo it, or say so in CHANGELOG.md")
        .isEqualTo("ebcae3416000d1871b5ea7c898a9976f7851a0bf922b88a6294c6120b39ee768");
  }

  @Test
  void theJarKeepsTheDateOfItsEntries() throws Exception {
    assertThat(Files.readString(Path.of("pom.xml")))
        .as("Another date restarts brokers with company logins. Undo it")
        .contains("<project.build.outputTimestamp>2026-01-01T00:00:00Z<");
  }
}
