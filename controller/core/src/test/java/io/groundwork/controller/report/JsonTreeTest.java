package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class JsonTreeTest {
  @Test
  void aTruncatedDocumentIsAnIoException() {
    assertThatThrownBy(() -> JsonTree.object("{\"a\":")).isInstanceOf(IOException.class);
  }
}
