package io.groundwork.agent.query.objects;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

class JsonValuesTest {
  @Test
  void aTruncatedDocumentIsAnUncheckedIoException() {
    assertThatThrownBy(() -> JsonValues.read("{\"a\":")).isInstanceOf(UncheckedIOException.class);
  }
}
