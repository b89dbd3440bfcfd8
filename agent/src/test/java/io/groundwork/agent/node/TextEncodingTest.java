package io.groundwork.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextEncodingTest {
  @Test
  void withoutAUtf8LocaleOnlyAsciiIsPassedOn() {
    TextEncoding ascii = new TextEncoding("ANSI_X3.4-1968");

    assertThatThrownBy(() -> ascii.requireIntact(List.of("echo", "Größe")))
        .hasMessageContainingAll("echo was not run", "no UTF-8 locale", "localedef");
    assertThat(ascii.problem(List.of("echo", "size"))).isEmpty();
    assertThat(new TextEncoding("UTF-8").problem(List.of("echo", "Größe"))).isEmpty();
  }
}
