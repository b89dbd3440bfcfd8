package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.MirrorAdminJar;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorAdminTest {
  @ParameterizedTest
  @CsvSource({"1000, 5000", "9000, 9000"})
  void aNewCopyGetsTheMinimumsAndKeepsItsOtherSettings(String ofSource, String ofCopy)
      throws IOException {
    NewTopic copy =
        new NewTopic("orders", 1, (short) 1)
            .configs(Map.of("max.message.bytes", ofSource, "cleanup.policy", "compact"));
    NewTopic bare = new NewTopic("views", 1, (short) 1);
    try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Admin admin =
          new MirrorAdmin(
              Map.of(
                  "bootstrap.servers",
                  "127.0.0.1:" + broker.getLocalPort(),
                  "enable.metrics.push",
                  "false",
                  MirrorAdminJar.MINIMUM + "max.message.bytes",
                  "5000"));
      assertThat(admin.createTopics(List.of(copy, bare)).values())
          .containsOnlyKeys("orders", "views");
      admin.close(Duration.ZERO);
    }

    assertThat(copy.configs())
        .isEqualTo(Map.of("max.message.bytes", ofCopy, "cleanup.policy", "compact"));
    assertThat(bare.configs()).isEqualTo(Map.of("max.message.bytes", "5000"));
  }

  @Test
  void theJarHasOneClassInTheFormatOfJava8() throws IOException {
    byte[] bytes = Base64.getDecoder().decode(MirrorAdminPacker.pack().text());
    try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      assertThat(jar.getNextEntry().getName())
          .isEqualTo(MirrorAdminJar.CLASS.replace('.', '/') + ".class");
      byte[] code = jar.readAllBytes();

      assertThat(code).startsWith(0xca, 0xfe, 0xba, 0xbe, 0, 0, 0, 52);
      assertThat(new String(code, StandardCharsets.ISO_8859_1))
          .doesNotContain("BootstrapMethods", "NestMembers");
      assertThat(jar.getNextEntry()).isNull();
    }
  }
}
