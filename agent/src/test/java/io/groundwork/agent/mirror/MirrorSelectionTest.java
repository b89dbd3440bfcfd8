package io.groundwork.agent.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorSelectionTest {
  private static NamePatterns names(String words) {
    return words.isEmpty() ? NamePatterns.NONE : new NamePatterns(List.of(words.split(" ", -1)));
  }

  /** Reads "topics" or "topics but exclude". */
  private static MirrorSelection selection(String words) {
    String[] parts = words.split(" but ", -1);
    return new MirrorSelection("prod", NamePatterns.NONE, NamePatterns.NONE, "prod.")
        .withTopics(names(parts[0]), names(parts.length > 1 ? parts[1] : ""));
  }

  @ParameterizedTest
  @CsvSource({"audit-eu, true", "audit-test, false", "audit-test2, true", "audit-tmp1, false"})
  void excludeTakesNamesOutOfAStar(String topic, boolean isCopied) {
    MirrorSelection selection = selection("audit-* but audit-test audit-tmp*");

    assertThat(selection.hasTopic(topic)).isEqualTo(isCopied);
    assertThat(selection.writes("prod." + topic)).isEqualTo(isCopied);
    assertThat(selection.writesAny(names("prod." + topic))).isEqualTo(isCopied);
  }

  @ParameterizedTest
  @CsvSource({
    "books loans, loans books, ''",
    "books loans, books, loans",
    "a* ab, a*, ''",
    "a*, ab*, a*",
    "a*, a* but ab, ab",
    "a* but ab*, a* but abc, ''",
    "a* but abc, a* but ab*, ab*",
    "a* b but b, a*, ''",
    "a*, a* but b, ''",
    "*, * but __consumer_offsets, ''"
  })
  void selectionsAreComparedByTheirEffect(String one, String other, String beyond) {
    assertThat(selection(one).topicsBeyond(selection(other))).isEqualTo(names(beyond).all());
  }

  @ParameterizedTest
  @CsvSource({"orders", "* but a.b a.* c", "a.b* c+d e\\f but a.b.c"})
  void theSettingsOfAConnectorGiveItsSelectionBack(String words) {
    MirrorSelection installed = selection(words);
    MirrorConnector connector =
        MirrorConnector.of(
            Map.of(
                "topics", installed.topics().regularExpressions(),
                "topics.exclude", installed.excludedTopics()));

    assertThat(connector.over(selection("other but more"))).isEqualTo(installed);
  }

  @Test
  void aReferenceToASecretIsNotReadAsAName() {
    assertThat(MirrorConnector.of(Map.of("topics", "${file:/etc/secrets:topics}")).topics())
        .isNull();
  }
}
