package io.groundwork.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class MaskerTest {
  private static String mask(String text, String... secrets) {
    return new Masker(List.of(secrets).stream().map(Secret::new).toList()).mask(text);
  }

  @Test
  void aSecretIsMaskedEverywhereInTheText() {
    assertThat(mask("a swordfish, swordfish!", "swordfish")).isEqualTo("a ********, ********!");
  }

  @Test
  void ofTwoOverlappingSecretsTheLongestIsMasked() {
    assertThat(mask("swordfish sword", "sword", "swordfish")).isEqualTo("******** ********");
  }

  @Test
  void eachLineOfAMultilineSecretIsMasked() {
    assertThat(mask("got: line-number-two", "line-number-one\nline-number-two\n"))
        .isEqualTo("got: ********");
  }

  @Test
  void emptyAndVeryShortSecretsAreNotMasked() {
    assertThat(mask("a cab", "", "a", "cab")).isEqualTo("a cab");
  }

  @Test
  void ofManySecretsWithTheSameStartThoseInTheTextAreMasked() {
    String[] secrets =
        IntStream.range(0, 1000).mapToObj(i -> "pass-" + i + "!").toArray(String[]::new);

    assertThat(mask("pass-7! pass-x! pas pass-999!", secrets))
        .isEqualTo("******** pass-x! pas ********");
  }

  @Property
  void noSecretIsLeft(
      @ForAll @AlphaChars @StringLength(min = 4, max = 8) String one,
      @ForAll @AlphaChars @StringLength(min = 4, max = 8) String two,
      @ForAll @AlphaChars String around) {
    assertThat(mask(around + one + two + around + two, one, two)).doesNotContain(one, two);
  }
}
