package io.groundwork.controller.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestResultsTest {
  @TempDir private Path reports;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<system-out/>             | true  | ''",
        "<flakyFailure/>           | true  | ; passed only at the second try: RebuildIT.returns",
        "<flakyError/>             | true  | ; passed only at the second try: RebuildIT.returns",
        "<skipped/>                | false | ; skipped: RebuildIT.returns",
        "<failure/><rerunFailure/> | false | ; failed: RebuildIT.returns",
        "<error/>                  | false | ; failed: RebuildIT.returns"
      })
  void everyTestThatDidNotPassAtOnceIsNamed(String content, boolean green, String named)
      throws IOException {
    report("a.PlannerTest", "plans", "");
    report("a.RebuildIT", "returns", content);

    TestResults results = TestResults.read(reports);

    assertThat(results.isGreen()).isEqualTo(green);
    assertThat(results.line()).isEqualTo("2 tests, 1 of them on hosts" + named);
  }

  @Test
  void aRunWithoutLabTestsIsNotGreen() throws IOException {
    report("a.PlannerTest", "plans", "");

    assertThat(TestResults.read(reports).isGreen()).isFalse();
  }

  private void report(String type, String test, String content) throws IOException {
    Files.writeString(
        reports.resolve("TEST-" + type + ".xml"),
        "<testsuite><testcase classname='%s' name='%s'>%s</testcase></testsuite>"
            .formatted(type, test, content));
  }
}
