package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaClientPropertiesTest {
  private static final String END = "-----END CERTIFICATE-----\n";

  @TempDir Path etc;

  @ParameterizedTest
  @CsvSource({
    "2998,   2999, broker",
    "2001,   2999, controller",
    "2001,   2002, broker",
    "edited, 2999, broker",
    "      , 2001, controller",
    "      ,     , broker"
  })
  void theFirstCertificateThatHasNotExpiredIsUsed(String broker, String controller, String used)
      throws IOException {
    List<String> both = List.of(directory("broker", broker), directory("controller", controller));

    assertThat(KafkaClientProperties.certificateDirectory(both)).endsWith(used);
  }

  @Test
  void aCertificateWhoseAuthorityHasExpiredIsPassedOver() throws IOException {
    List<String> both = List.of(directory("broker", "2999"), directory("controller", "2999"));
    Files.writeString(
        etc.resolve("broker/authority.pem"), "Valid until 2001-12-16T00:00:00Z\n" + END);

    assertThat(KafkaClientProperties.certificateDirectory(both)).endsWith("controller");
  }

  @ParameterizedTest
  @CsvSource({"host.pem", "authority.pem"})
  void aDirectoryWithACutOffOrMissingFileIsPassedOver(String name) throws IOException {
    List<String> both = List.of(directory("broker", "2999"), directory("controller", "2999"));
    Path file = etc.resolve("broker").resolve(name);

    Files.writeString(file, "Valid until 2999-12-16T00:00:00Z\n-----BEGIN");
    assertThat(KafkaClientProperties.certificateDirectory(both)).endsWith("controller");

    Files.delete(file);
    assertThat(KafkaClientProperties.certificateDirectory(both)).endsWith("controller");
  }

  private String directory(String name, String lastYear) throws IOException {
    Path directory = Files.createDirectory(etc.resolve(name));
    if (lastYear != null) {
      Files.writeString(
          directory.resolve("host.pem"),
          "Valid until " + lastYear + "-12-16T00:00:00Z\nkey\n" + END);
      Files.writeString(directory.resolve("authority.pem"), END);
    }
    return directory.toString();
  }
}
