package io.groundwork.controller.component.kubeadm.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class YamlValuesTest {
  @Test
  void valuesAreReadAndWrittenAsYaml11() {
    String values = "{a: [yes, 0644, 1_000, 1.5, ~, {}], 'on': 'no', '1x': [], b/c: {d: \"é\\n\"}}";
    assertThat(YamlValues.text(YamlValues.parse(values)))
        .isEqualTo(
            """
            a:
            - true
            - 420
            - 1000
            - 1.5
            - null
            - {}
            "on": "no"
            "1x": []
            b/c:
              d: "é\\n"
            """);
  }

  @Test
  void aWholeNumberMayBeWrittenInOtherForms() {
    var forms = YamlValues.parse("a: [3, '3', '3.0', 3.5, true, x, ~, [3]]").path("a");
    assertThat(forms.valueStream().map(each -> YamlValues.wholeNumber(each, -1)))
        .containsExactly(3, 3, 3, 3, 1, -1, -1, -1);
  }
}
