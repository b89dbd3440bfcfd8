package io.groundwork.inventory.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class YamlTextTest {

  private static void assertReadBack(String text) {
    String yaml =
        "a: %s\nb: [%<s, %s]".formatted(YamlText.quotedIfNeeded(text), YamlText.quoted(text));
    assertThat(new Yaml().<Object>load(yaml))
        .isEqualTo(Map.of("a", text, "b", List.of(text, text)));
  }

  @Property(tries = 300, seed = "5")
  void anyTextIsReadBack(@ForAll String text) {
    assertReadBack(text);
  }

  @Property(tries = 500, seed = "5")
  void textsThatResembleNumbersAreReadBack(
      @ForAll @StringLength(max = 5) @Chars({'0', '1', '.', '_', ':', '-', '+', 'e', 'x', 'b'})
          String text) {
    assertReadBack(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"null", "no", "Y", "1.10", "007", "1e3", "0o17", "0x1F", "2026-01-01", ""})
  void whatADialectReadsAsAnotherTypeIsQuoted(String text) {
    assertThat(YamlText.quotedIfNeeded(text)).isEqualTo('"' + text + '"');
  }

  /** Otherwise the files of existing clusters would change. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "prod",
        "1st-node",
        "1.2.3",
        "10.244.0.0/16",
        "fd00::/48",
        "registry.lan:5000/k8s"
      })
  void otherNamesStayWithoutQuotes(String text) {
    assertThat(YamlText.quotedIfNeeded(text)).isEqualTo(text);
  }
}
