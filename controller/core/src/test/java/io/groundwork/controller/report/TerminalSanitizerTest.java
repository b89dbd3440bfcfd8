package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class TerminalSanitizerTest {

  @Test
  void escapeSequencesAreRemoved() {
    assertThat(TerminalSanitizer.clean("plain text")).isEqualTo("plain text");
    assertThat(TerminalSanitizer.clean("\u001b[31mred\u001b[0m")).isEqualTo("red");
    assertThat(TerminalSanitizer.clean("\u001b]0;title\u0007after")).isEqualTo("after");
    assertThat(TerminalSanitizer.clean("\u001b]52;c;aGk=\u001b\\after")).isEqualTo("after");
    assertThat(TerminalSanitizer.clean("\u009b2Jcleared")).isEqualTo("2Jcleared");
    assertThat(TerminalSanitizer.clean("a\bb\u007fc")).isEqualTo("abc");
    assertThat(TerminalSanitizer.clean("\u001b(0x")).isEqualTo("x");
    assertThat(TerminalSanitizer.clean("left\u202eright")).isEqualTo("leftright");
    assertThat(TerminalSanitizer.clean("end\u001b")).isEqualTo("end");
  }

  @Test
  void lineBreaksAndTabsStay() {
    assertThat(TerminalSanitizer.clean("a\tb\nc\r\n")).isEqualTo("a\tb\nc\n");
  }

  @Test
  void anIncompleteSequenceDoesNotRemoveTheNextLine() {
    assertThat(TerminalSanitizer.clean("\u001b]0;open\nnext")).isEqualTo("\nnext");
  }

  @Property
  void noControlCharacterRemains(@ForAll("hostile") String text) {
    assertThat(TerminalSanitizer.clean(text).chars())
        .noneMatch(c -> (c < 0x20 && c != '\n' && c != '\t') || (c >= 0x7f && c <= 0x9f));
  }

  @Property
  void sanitizingTwiceChangesNothing(@ForAll("hostile") String text) {
    String once = TerminalSanitizer.clean(text);
    assertThat(TerminalSanitizer.clean(once)).isEqualTo(once);
  }

  @Provide
  Arbitrary<String> hostile() {
    return Arbitraries.strings()
        .withChars("\u001b[]P(;0123mKJ\u0007\\\n\t\r\u009b\u009c\u202eab ")
        .ofMaxLength(60);
  }
}
