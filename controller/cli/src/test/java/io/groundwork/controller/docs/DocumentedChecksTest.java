package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the tables of docs/reference/check.md with the checks that the program reports. */
class DocumentedChecksTest {
  private static Map<String, String> reported;

  private final List<String> documented =
      Page.read("docs/reference/check.md").section("List of checks").firstColumn();

  @BeforeAll
  static void findChecks() throws IOException {
    reported = CheckNames.all();
  }

  @Test
  void everyCheckHasARow() {
    assertThat(
            reported.keySet().stream()
                .filter(name -> !documented.contains(name))
                .map(name -> "| `" + name + "` | what " + reported.get(name) + " finds |"))
        .as("rows to add to a table below 'List of checks' in docs/reference/check.md")
        .isEmpty();
  }

  @Test
  void everyRowNamesACheckThatExists() {
    assertThat(documented.stream().filter(name -> !reported.containsKey(name)))
        .as(
            "checks to remove from docs/reference/check.md, because the program does not report them")
        .isEmpty();
  }
}
