package io.groundwork.controller.component.kafka.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the configuration of clients that are built on librdkafka. */
class LibrdkafkaConfigTest {
  @TempDir private Path folder;

  private List<String> lines(String user) {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster.set("/components/security", "{encryption: required, authority: " + folder + "}");
    cluster.set("/components/security/users/app", user);
    var _ = cluster.preflight("security");
    Map<String, String> files = ClientFiles.of(cluster.inventory(), "app", Path.of("/srv/app"));
    return files.getOrDefault(LibrdkafkaConfig.FILE, "").lines().toList();
  }

  @Test
  void aPasswordIsWrittenAsItIsWithTheVersionThatItNeeds() {
    assertThat(lines("{password: 'a\"b\\c #=é'}"))
        .contains(
            "bootstrap.servers=10.77.0.11:9094,10.77.0.12:9094,10.77.0.13:9094",
            "ssl.ca.location=/srv/app/authority.pem",
            "security.protocol=SASL_SSL",
            "sasl.mechanisms=SCRAM-SHA-512",
            "sasl.username=app",
            "sasl.password=a\"b\\c #=é")
        .anyMatch(line -> line.contains("librdkafka 2.6.1"))
        .noneMatch(line -> line.contains("cannot read"));
  }

  @Test
  void aPasswordThatKcatWouldChangeIsPointedOut() {
    assertThat(lines("{password: 'secret '}")).anyMatch(line -> line.contains("kcat cannot read"));
  }

  @Test
  void aUserWithACertificateGetsItsPort() {
    assertThat(lines("{login: certificate}"))
        .contains(
            "bootstrap.servers=10.77.0.11:9095,10.77.0.12:9095,10.77.0.13:9095",
            "security.protocol=SSL",
            "ssl.certificate.location=/srv/app/client.pem",
            "ssl.key.location=/srv/app/client.pem")
        .noneMatch(line -> line.startsWith("sasl."));
  }

  @Test
  void theAddressesOfALargeClusterAreCutToWhatKcatReads() {
    List<String> servers =
        IntStream.range(0, 100).mapToObj(i -> "broker" + i + ".example.com:9095").toList();
    assertThat(new LibrdkafkaConfig(servers, "/a.pem").text().lines())
        .filteredOn(line -> line.startsWith("bootstrap.servers=broker0"))
        .singleElement()
        .matches(line -> line.length() < 511 && line.endsWith(":9095"));
  }
}
