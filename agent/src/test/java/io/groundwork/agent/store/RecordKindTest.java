package io.groundwork.agent.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordKindTest {
  @ParameterizedTest
  @EnumSource
  void everyFormatUpToTheNewestIsRead(RecordKind kind) throws IOException {
    for (int format = 1; format <= kind.newest(); format++) {
      assertThat(kind.lines("# A sample.\nformat=" + format + "\na=1\nb=2\n"))
          .containsExactly("a=1", "b=2");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLaterFormatIsNamedWithThePath(RecordKind kind) {
    int later = kind.newest() + 1;
    String text = "format=" + later + "\na=1\n";

    assertThatIOException()
        .isThrownBy(() -> RecordStore.parse("/record", text, kind::lines))
        .withMessageStartingWith("/record cannot be read: it has format " + later);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# a comment", "a=1\nformat=1", "format=", "format=1.5", "format=-1"})
  void aTextThatDoesNotBeginWithAFormatIsNotRead(String text) {
    assertThatIOException()
        .isThrownBy(() -> RecordKind.HOSTS.lines(text))
        .withMessageContaining("unknown format");
  }
}
