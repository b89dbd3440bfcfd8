package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryFixture.load;
import static io.groundwork.inventory.read.InventoryFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.read.InventoryFixture.SampleKafka;
import io.groundwork.inventory.tree.InputLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that input above a limit gets one error, and that large input below them is read. */
class InputLimitsTest {

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(line)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String brokers(int count, int properties, String own) {
    return """
    cluster: c
    hosts:
      k[1-%d]: {address: "k[1-%d].lan", roles: [kafka], kafka: {%s}}
    components:
      jdk: {archive: /j}
      kafka:
        version: 3.9.1
        archive: /k
        properties:
    """
            .formatted(count, count, own)
        + lines(properties, i -> "      p" + i + ": v");
  }

  static List<Arguments> tooLarge() {
    String aliases =
        "x-0: &a0 [x]\n"
            + lines(12, i -> "x-%d: &a%d [%s]".formatted(i, i, ("*a" + (i - 1) + ", ").repeat(9)));
    String variables =
        "variables:\n  v0: text\n"
            + lines(30, i -> "  v%d: ${v%d}${v%d}".formatted(i, i - 1, i - 1));
    String nested = "x-0: &a0 x\n" + lines(50, i -> "x-%d: &a%d [*a%d]".formatted(i, i, i - 1));
    String hosts = "hosts: {'a[1-15000]': {}, 'b[1-15000]': {}}";
    return List.of(
        arguments(named("size", "#\n".repeat(3 << 20)), "4,194,304 bytes"),
        arguments(named("line", "a: " + "b".repeat(2 << 20)), "1,048,576 characters"),
        arguments(named("brackets", "[".repeat(100_000)), "40 levels"),
        arguments(named("nested aliases", nested), "40 levels"),
        arguments(named("aliases", aliases), "1,000,000 values"),
        arguments(named("variables", variables), "16,777,216 characters"),
        arguments(named("hosts", hosts), "20,000 hosts"),
        arguments(
            named("blocks", "hosts:\n" + lines(20_001, i -> "  k" + i + ": {}") + "not: [parsed"),
            "20002:3 there are more than 20,000 hosts"),
        arguments(named("values", "- a\n".repeat(1_000_001)), "1,000,000 values"),
        arguments(named("range", brokers(999_999_999, 1, "")), "20000 numbers"),
        arguments(named("settings", brokers(2000, 1000, "properties: {a: b}")), "1,500,000"));
  }

  @ParameterizedTest
  @MethodSource("tooLarge")
  void inputAboveALimitGetsOneError(String yaml, String limit) {
    assertThat(problems(load(yaml))).singleElement().asString().contains(limit, "the limit");
  }

  @Test
  void fiveThousandHostsShareTheirProperties() {
    Inventory inventory = load(brokers(5000, 100, "")).inventory();

    assertThat(inventory.with("kafka")).hasSize(5000);
    assertThat(inventory.hosts().get("k5000").settings("kafka", SampleKafka.class).properties())
        .hasSize(100)
        .isSameAs(inventory.hosts().get("k1").settings("kafka", SampleKafka.class).properties());
  }

  @ParameterizedTest
  @EnumSource(InputLimit.class)
  void theDocumentationStatesEachLimit(InputLimit limit) throws IOException {
    assertThat(Files.readString(Path.of("../docs/reference/inventory.md")))
        .contains("| " + String.format(Locale.ROOT, "%,d", limit.most()) + " ");
  }
}
