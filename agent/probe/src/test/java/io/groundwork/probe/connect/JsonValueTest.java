package io.groundwork.probe.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonValueTest {
  @Test
  void aTruncatedDocumentIsAnIoException() {
    assertThatThrownBy(() -> JsonValue.parse("[1,".getBytes(UTF_8)))
        .isInstanceOf(IOException.class);
  }

  @Test
  void charactersBeyondTheBasicPlaneAreWrittenAsEscapes() {
    assertThat(JsonValue.write(Map.of("a", "/" + Character.toString(0x1F600))))
        .asString(UTF_8)
        .isEqualTo("{\"a\":\"/\\uD83D\\uDE00\"}");
  }
}
