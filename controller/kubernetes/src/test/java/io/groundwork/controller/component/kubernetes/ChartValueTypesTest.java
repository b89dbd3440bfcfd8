package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.HelmRelease;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the types of a chart's values. The lab's InlineValuesIT compares them with real helm's.
 */
class ChartValueTypesTest {
  private static final String LB = "/components/kubeadm/cluster/manifests/lb";

  @TempDir Path folder;
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3").set(LB, "{chart: /dist/lb.tgz, namespace: net}");

  private HelmChart release() {
    return cluster.resource(HelmChart.class, "kubeadm", "cp1");
  }

  @Test
  void helmGetsTheNumbersAndBooleansOfAnyKey() {
    cluster.setVerbatim(
        LB + "/values",
        "{tracing: {sampleRate: 1.0}, configData: {enabled: false, threshold: 5}, gone: }");
    assertThat(release().values().texts())
        .containsExactly(
            "tracing:\n  sampleRate: 1.0\nconfigData:\n  enabled: false\n  threshold: 5\ngone: null\n");
  }

  @Test
  void valuesThatKeepTheirTypesKeepTheDigestOfTheirRelease() throws IOException {
    cluster.setVerbatim(
        LB + "/values",
        "{a: [y, 0644, 0.00001, 12345678.5, 12345678901, 2020-01-01, '1.10', ~, {}]}");
    String digest = release().values().digest();
    String sentBefore =
        "a: [true, 420, 0.00001, 12345678.5, 12345678901, \"2020-01-01\", \"1.10\", null, {}]";
    cluster.set(LB + "/values", Files.writeString(folder.resolve("v.yaml"), sentBefore).toString());
    assertThat(release().values().digest()).isEqualTo(digest);
  }

  @ParameterizedTest
  @CsvSource({"0123456789, true", "12e45, true", "1.50, true", "3, false"})
  void aSecretWithoutQuotesLosesNoDigit(String secret, boolean isText) throws IOException {
    Path file = Files.writeString(folder.resolve("secret"), secret);
    cluster.setVerbatim(LB + "/values/key", "${file:" + file + "}");
    assertThat(release().values().texts())
        .containsExactly((isText ? "key: \"%s\"\n" : "key: %s\n").formatted(secret));
  }

  @Test
  void templatesInValuesCauseNoWarning() {
    Path file =
        HostsYaml.read(Path.of("../inventory/examples/pulsar.yaml"))
            .set(
                LB,
                "{chart: /dist/lb.tgz, values: {text: '{{ template \"default.message\" . }}', args: ['$(POD_NAME)']}}")
            .write();
    var schemas = Components.load().stream().map(Component::schema).toList();
    assertThat(InventoryLoader.load(file, schemas, SecretSource.ofThisMachine()).problems())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "1.10"  | 1.10  | is the text "1.10", and would become the number 1.1    | Write "1.10" for a text. For a number, write 1.1. | 1.1
          "1.9.1" | 1.10  | is the text "1.9.1", and would become the number 1.1   | Write "1.10" for a text.                          | "1.10"
          "1e3"   | 1e3   | is the text "1e3", and would become the number 1000    | For a number, write 1000.                         | 1000
          "false" | false | is the text "false", and would become the boolean false | add 'a.b' to the chart's accept                  | "false"
          true    | tRUE  | is the boolean true, and would become the text "tRUE"  | Write true for a boolean.                         | true
          5       |       | has no value, and would become null                    | or write null                                     | null
          """)
  void aChangedTypeIsRefusedWithBothSpellings(
      String installed, @Nullable String written, String seen, String advice, String corrected)
      throws IOException {
    String stored = "{\"a\": {\"b\": " + installed + "}}";
    cluster.setVerbatim(LB + "/values/a/b", Objects.toString(written, ""));
    assertThat(review(stored))
        .singleElement()
        .asString()
        .contains("value-type", "a.b of the Helm release net/lb " + seen, advice);
    cluster.set(LB + "/accept", "[a.b]");
    assertThat(review(stored)).isEmpty();
    cluster.remove(LB + "/accept").setVerbatim(LB + "/values/a/b", corrected);
    assertThat(review(stored)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"\"25%\" | 1", "1 | 25%", "1.1 | '1.10'", "1.1 | 1.10", "null | ``"})
  void otherEditsPass(String installed, String written) throws IOException {
    cluster.setVerbatim(LB + "/values/a", written);
    assertThat(review("{\"a\": " + installed + "}")).isEmpty();
  }

  @Test
  void aFileThatLosesItsQuotesIsRefusedButItsDatesAreNot() throws IOException {
    Path file =
        Files.writeString(folder.resolve("v.yaml"), "tag: 1.10\nday: 2020-01-01\ntime: 1:30\n");
    cluster.set(LB + "/values", file.toString());
    assertThat(review("{\"tag\": \"1.10\", \"day\": \"2020-01-01\", \"time\": \"1:30\"}"))
        .singleElement()
        .asString()
        .contains("tag of the", "\"1.10\"", "number 1.1");
  }

  @Test
  void theRefusalShowsNoSecret() throws IOException {
    cluster.setVerbatim(LB + "/values/password", "00112233");
    assertThat(review("{\"password\": \"00112233\"}"))
        .singleElement()
        .asString()
        .contains("is a text, and would become a number", "Put it in quotes")
        .doesNotContain("112233", "38043");
  }

  @Test
  void pulsarsPropertiesStayTextsButItsOtherValuesAreChecked() throws IOException {
    PlanContextBuilder pulsar =
        PlanContextBuilder.example("pulsar.yaml")
            .setVerbatim(
                "/components/pulsar/values",
                "{broker: {resources: {requests: {cpu: 0.50}}, configData: {share: 0.50}}}");
    HelmRelease release =
        pulsar.phases("pulsar").stream()
            .flatMap(phase -> phase.resourcesByHost().values().stream().flatMap(List::stream))
            .flatMap(each -> each instanceof HelmRelease found ? Stream.of(found) : Stream.empty())
            .findFirst()
            .orElseThrow();
    String stored =
        "{\"broker\": {\"resources\": {\"requests\": {\"cpu\": \"0.50\"}}, \"configData\": {\"share\": \"0.50\"}}}";
    assertThat(review(pulsar, "pulsar", release, "pulsar\tpulsar", stored))
        .singleElement()
        .asString()
        .contains("broker.resources.requests.cpu", "write 0.5.");
  }

  private List<Finding> review(String values) throws IOException {
    return review(cluster, "kubeadm", release(), "lb\tnet", values);
  }

  private static List<Finding> review(
      PlanContextBuilder hosts, String component, Resource release, String place, String values)
      throws IOException {
    String revisions = place + "\t2\tdeployed\t2027-01-01T00:00:00Z\t1.2.a.b";
    return UserChartTest.review(
            hosts, component, release, revisions, "{\"config\": " + values + "}")
        .all();
  }
}
