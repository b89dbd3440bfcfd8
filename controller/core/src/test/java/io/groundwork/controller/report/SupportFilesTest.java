package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.FactsBuilder;
import org.junit.jupiter.api.Test;

class SupportFilesTest {
  @Test
  void theFactsAreIndented() {
    assertThat(SupportFiles.facts("a", new FactsBuilder("a", "10.0.0.1").build()).toString())
        .contains("{\n  \"facts\" : {\n    \"");
  }
}
