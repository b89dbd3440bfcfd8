package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the guides and runbooks short. Words are counted as by {@code wc -w}. */
class ManualLengthTest {
  private static final int MAX_WORDS_OF_A_PAGE = 1_500;
  private static final int MAX_WORDS_IN_ALL = 44_000;
  private static final String ADVICE =
      "leave out what an error says itself, and move rules for rare cases to docs/reference";

  static List<Page> guidesAndRunbooks() throws IOException {
    return PagesTest.pages().stream()
        .filter(page -> page.name().matches("docs/(guides|runbooks)/.*"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("guidesAndRunbooks")
  void eachPageStaysWithinItsLimit(Page page) {
    assertThat(words(page)).as("words of %s: %s", page, ADVICE).isBetween(1, MAX_WORDS_OF_A_PAGE);
  }

  @Test
  void allPagesTogetherStayWithinTheirLimit() throws IOException {
    assertThat(guidesAndRunbooks().stream().mapToInt(ManualLengthTest::words).sum())
        .as("words of all guides and runbooks: %s", ADVICE)
        .isBetween(1, MAX_WORDS_IN_ALL);
  }

  private static int words(Page page) {
    return Page.matches("(\\S+)", page.text()).size();
  }
}
