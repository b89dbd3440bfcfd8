package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.report.FactsJson.FileJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FactsJsonTest {
  private final FactsBuilder host = new FactsBuilder("node1", "10.0.0.1");

  @Test
  void filesAreListedByPathWithoutPrivateOnesAndLongTexts() {
    host.file("/etc/a", "x=1\ny=2\n").file("/big", "x".repeat(5000)).link("/link", "/etc/a");
    host.file("/etc/secret", "pin=4711");
    Facts facts =
        host.build(
            List.of(
                new PathState("/link"),
                new PathState("/none"),
                new WholeFile("/etc/a"),
                new WholeFile("/big"),
                new FileLines("/etc/a", "y="),
                new FactRequest.PrivateFile("/etc/secret")));

    assertThat(FactsJson.of(facts).files())
        .isEqualTo(
            Map.of(
                "/link",
                new FileJson("link", 0, 0, "root", "/etc/a", List.of(), true),
                "/etc/a",
                file("x=1\ny=2\n"),
                "/big",
                file(""),
                "/etc/a#y=",
                file("y=2")));
  }

  private static FileJson file(String content) {
    return new FileJson("file", 0, 0, "root", content, List.of(), true);
  }
}
