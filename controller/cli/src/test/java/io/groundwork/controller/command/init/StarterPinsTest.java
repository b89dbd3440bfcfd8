package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.component.kubeadm.machine.ContainerdRelease;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.preflight.VulnerabilityCheck;
import io.groundwork.controller.report.Event.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares what init writes with its publishers' values, and with the known vulnerabilities. */
class StarterPinsTest {
  private static final List<Component> COMPONENTS =
      ServiceLoader.load(Component.class).stream().map(ServiceLoader.Provider::get).toList();

  @TempDir private Path folder;

  private String text(String roles) throws IOException {
    return StarterInventory.text(
        COMPONENTS.stream().map(Component::schema).toList(),
        List.of("10.77.0.11-13"),
        List.of(roles.split(" ", -1)),
        folder,
        new StarterLogin(folder, false));
  }

  @ParameterizedTest
  @CsvSource({
    "kafka kafka-controller, '', temurin25",
    "kafka kafka-controller, kafka_2.13-4.2.0.tgz, temurin25",
    "kafka kafka-controller, kafka_2.13-4.1.2.tgz, temurin17",
    "kafka kafka-controller, kafka_2.13-4.0.0.tgz jdk-25.tar.gz, temurin17",
    "kafka kafka-controller, kafka_2.13-4.1.2.tgz jdk-17.tar.gz jdk-21.tar.gz, /jdk-17",
    "kafka kafka-controller, jdk-17.tar.gz jdk-25.tar.gz jdk-26.tar.gz, /jdk-25",
    "kafka kafka-controller, jdk-17.tar.gz, /jdk-17",
    "kafka zookeeper, '', temurin17",
    "kafka zookeeper, jdk-25.tar.gz, temurin17",
    "kafka zookeeper, jdk-17.tar.gz jdk-25.tar.gz, /jdk-17",
    "zookeeper, '', temurin17"
  })
  void java25IsChosenFromKafka42On(String roles, String files, String jdk) throws IOException {
    for (String file : files.isEmpty() ? new String[0] : files.split(" ", -1)) {
      Files.createFile(folder.resolve(file));
    }

    assertThat(text(roles)).containsPattern("  jdk:\n    archive: .*" + jdk);
  }

  /** The values are those of the Dockerfiles in adoptium/containers. */
  @ParameterizedTest
  @CsvSource({
    "X64, temurin25-binaries/releases/download/jdk-25.0.5.1%2B2/OpenJDK25U-jdk_x64_linux_hotspot_25.0.5.1_2, 760f91b22c3efc9bd1b64ff950598231be82928cc807e30691a0e7a2995a62c0",
    "AARCH64, temurin25-binaries/releases/download/jdk-25.0.5.1%2B2/OpenJDK25U-jdk_aarch64_linux_hotspot_25.0.5.1_2, c37879e0d08eeb1baa69fcbb7758cd455b7b1c0ceab1e2a136ccb1713c530984",
    "X64_17, temurin17-binaries/releases/download/jdk-17.0.21.1%2B2/OpenJDK17U-jdk_x64_linux_hotspot_17.0.21.1_2, 0b0ac5eab6db6abaec68c9913bcddb31321e5da411c45073d520d9c125e6f7b4",
    "AARCH64_17, temurin17-binaries/releases/download/jdk-17.0.21.1%2B2/OpenJDK17U-jdk_aarch64_linux_hotspot_17.0.21.1_2, 1d808f4b558e9de63d8ba3ead21ffc8b9de204894eff3c19d52c1480aa17cc58"
  })
  void temurinHasItsPublishedAddressAndDigest(Temurin build, String path, String sha256) {
    assertThat(build.url()).isEqualTo("https://github.com/adoptium/" + path + ".tar.gz");
    assertThat(build.sha256()).isEqualTo(sha256);
  }

  /** The values are those of kubespray's checksums.yml. */
  @ParameterizedTest
  @CsvSource({
    "x86_64, v2.3.9/containerd-static-2.3.9-linux-amd64.tar.gz, f4bf30757586f83e8b8e5adb2cf1a2d4b0056108b3fa88308a324a52da1469b6",
    "aarch64, v2.3.9/containerd-static-2.3.9-linux-arm64.tar.gz, 57181c08cd11a694560635e597b112fdaa655af58c1238d9f47b9487a84269fb",
    "x86_64, v1.5.4/runc.amd64, cb3340bc6f990d86cb1bd0167f2e74fdf0c035238adac367960f623838f95a1c",
    "aarch64, v1.5.4/runc.arm64, bfe0d025eef4c1da81e025e8cca5cc542063ae166d0c870fa63ebee640ca8124",
    "x86_64, helm-v4.3.3-linux-amd64.tar.gz, 6cdf79e68da335e67f615c89c9ff090ff4733dbfef5ee8fd5f93ffbdd7460656",
    "aarch64, helm-v4.3.3-linux-arm64.tar.gz, 4df87b2eb63600185b960efb3eb16524e4cc50a0165555943639fae4ca462637"
  })
  void theProgramsOfKubernetesHaveTheirPublishedDigests(String arch, String file, String sha256)
      throws IOException {
    String helm = String.join(", ", new StarterArchives(folder).helm(arch));

    assertThat(Stream.concat(ContainerdRelease.archives(arch).stream(), Stream.of(helm)))
        .anyMatch(entry -> entry.contains("/" + file + "\", sha256: " + sha256));
  }

  /** No Kafka 3 is without one, so a cluster with ZooKeeper is left out. */
  @ParameterizedTest
  @CsvSource({"kafka kafka-controller", "zookeeper", "pulsar"})
  void noVersionHasAKnownVulnerability(String roles) throws IOException {
    assertThat(vulnerabilities(PlanContextBuilder.of(text(roles)))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void noTemurinHasAKnownVulnerability(Temurin build) {
    String version = build.url().replaceFirst(".*hotspot_([0-9.]+)_.*", "$1");

    assertThat(vulnerabilities(PlanContextBuilder.kafka4().jdk(version, "x86_64"))).isEmpty();
  }

  @Test
  void aNewConsoleGetsTheReleaseWithTheSecurityFixes() throws IOException {
    assertThat(text("kubernetes-kafka kafka-console"))
        .contains("  kafka-console:\n    image: ghcr.io/kafbat/kafka-ui:v1.5.1\n");
  }

  private static List<Finding> vulnerabilities(PlanContextBuilder cluster) {
    return VulnerabilityCheck.check(cluster.planContext(), COMPONENTS);
  }
}
