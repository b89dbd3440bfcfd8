package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Locale;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigestFileTest {
  private static final String HEX = "0123456789abcdef".repeat(8);
  private static final String NAME = "kafka_2.13-3.9.1.tgz";

  @Test
  void readsADigestWithoutFileName() {
    assertThat(DigestFile.read(HEX + "\n", NAME, 128)).hasValue(HEX);
  }

  @Test
  void readsTheFormatOfSha512sum() {
    assertThat(DigestFile.read(HEX + "  " + NAME + "\n", NAME, 128)).hasValue(HEX);
    assertThat(DigestFile.read(HEX + " *./out/" + NAME + "\n", NAME, 128)).hasValue(HEX);
  }

  @Test
  void readsTheFormatOfBsdTools() {
    assertThat(DigestFile.read("SHA512 (" + NAME + ") = " + HEX, NAME, 128)).hasValue(HEX);
  }

  @Test
  void readsApachesFormatOverSeveralLines() {
    StringBuilder text = new StringBuilder(NAME + ": ");
    for (int i = 0; i < 128; i += 8) {
      text.append(HEX.substring(i, i + 8).toUpperCase(Locale.ROOT))
          .append(i % 32 == 24 ? "\n    " : " ");
    }
    assertThat(DigestFile.read(text.toString(), NAME, 128)).hasValue(HEX);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%S\r\n",
        "%s  -\n",
        "SHA2-512(%2$s)= %1$s\n",
        "SHA512 hash of %2$s:\r\n%1$s\r\nCertUtil: done.\r\n",
        "\r\nAlgorithm : SHA512\r\nHash      : %S\r\nPath      : C:\\dist\\%s\r\n",
        "Algorithm Hash Path\r\n--------- ---- ----\r\nSHA512    %S    C:\\dist\\%s\r\n"
      })
  void readsWhatOtherToolsWrite(String format) {
    assertThat(DigestFile.read(format.formatted(HEX, NAME), NAME, 128)).hasValue(HEX);
  }

  @Test
  void readsTheDigestOfTheRequestedFile() {
    String other = "f".repeat(128);
    String text = other + "  other.tgz\n" + HEX + "  " + NAME + "\n";
    assertThat(DigestFile.read(text, NAME, 128)).hasValue(HEX);
  }

  @Test
  void ignoresDigestsOfOtherFilesAndLengths() {
    assertThat(DigestFile.read(HEX + "  other.tgz", NAME, 128)).isEmpty();
    assertThat(DigestFile.read("SHA512 (other.tgz) = " + HEX, NAME, 128)).isEmpty();
    assertThat(DigestFile.read("other.tgz: " + HEX, NAME, 128)).isEmpty();
    assertThat(DigestFile.read(HEX.substring(1), NAME, 128)).isEmpty();
    assertThat(DigestFile.read("<html>404</html>", NAME, 128)).isEmpty();
    assertThat(DigestFile.read("", NAME, 128)).isEmpty();
  }

  @Property
  void anyTextIsReadWithoutAnException(@ForAll String text) {
    assertThatCode(() -> DigestFile.read(text, NAME, 128)).doesNotThrowAnyException();
  }
}
