package io.groundwork.controller.component.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the manifests of the example inventories with the files in
 * src/test/resources/golden/manifests. With -Dgolden.write=true it rewrites the files.
 */
class WorkloadManifestsTest {

  /** Returns the manifests of all components, sorted by their component's name. */
  static List<ManifestFile> manifests(PlanContextBuilder cluster) {
    return ServiceLoader.load(Component.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(KubernetesWorkload.class::isInstance)
        .sorted(Comparator.comparing(component -> component.schema().name()))
        .flatMap(
            component -> ((KubernetesWorkload) component).manifests(cluster.inventory()).stream())
        .toList();
  }

  static List<JsonNode> objects(String manifest) throws IOException {
    return JsonMapper.shared().valueToTree(new Yaml().loadAll(manifest)).valueStream().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka-on-kubernetes", "kafka-on-kubernetes-nfs", "pulsar"})
  void theManifestsOfAnExampleAreAsReviewed(String example) throws IOException {
    Path directory = Path.of("src/test/resources/golden/manifests", example);
    List<String> names = new ArrayList<>();
    for (ManifestFile manifest : manifests(PlanContextBuilder.example(example + ".yaml"))) {
      Path file = directory.resolve(manifest.name());
      if (Boolean.getBoolean("golden.write")) {
        Files.createDirectories(directory);
        Files.writeString(file, manifest.text(), UTF_8);
      }
      assertThat(manifest.text()).isEqualTo(Files.readString(file, UTF_8));
      names.add(manifest.name());
    }
    try (var files = Files.list(directory)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(names);
    }
  }

  /** Checks what the API server demands, for the oldest and the newest version. */
  @ParameterizedTest
  @CsvSource({
    "1.21.14, kafka-on-kubernetes, policy/v1",
    "1.34.1, kafka-on-kubernetes, policy/v1",
    "1.21.14, kafka-on-kubernetes-nfs, policy/v1",
    "1.34.1, kafka-on-kubernetes-nfs, policy/v1",
    "1.20.2, kafka-on-kubernetes-nfs, policy/v1beta1",
  })
  void everyObjectIsComplete(String version, String example, String policy) throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.example(example + ".yaml");
    cluster.set("/components/kubeadm/version", version);
    List<String> names = new ArrayList<>();
    for (ManifestFile manifest : manifests(cluster)) {
      for (JsonNode object : objects(manifest.text())) {
        String kind = object.path("kind").asString("");
        JsonNode metadata = object.path("metadata");
        assertThat(metadata.path("name").asString(""))
            .matches("[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?");
        if (!kind.equals("Namespace")) {
          names.add(kind + " " + metadata.path("namespace") + " " + metadata.path("name"));
        }
        if (kind.equals("PodDisruptionBudget")) {
          assertThat(object.path("apiVersion").asString("")).isEqualTo(policy);
        }
        if (kind.equals("Service")) {
          // Server-side apply needs the protocol: it is part of the port's identity.
          assertThat(object.at("/spec/ports"))
              .isNotEmpty()
              .allMatch(port -> port.path("protocol").asString("").equals("TCP"));
        }
        if (kind.equals("StatefulSet")) {
          assertThat(object.path("spec").has("minReadySeconds")).isEqualTo(isAtLeast123(version));
        }
      }
    }
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
  }

  private static boolean isAtLeast123(String version) {
    return Integer.parseInt(version.split("\\.", -1)[1]) >= 23;
  }
}
