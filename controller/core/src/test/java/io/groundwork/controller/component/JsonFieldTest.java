package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class JsonFieldTest {
  @Test
  void aValueIsFoundAtAnyDepthAndAlsoBeforeADamagedEnd() {
    assertThat(JsonField.first("id", "{\"a\":[\"id\",{\"id\" : 7}],\"id\":8}")).contains("7");
    assertThat(JsonField.first("id", "{\"id\":\"A\",\"rest")).contains("A");
  }

  @Test
  void anArrayGivesAllItsValuesAndABrokenOneIsAnError() throws IOException {
    assertThat(JsonField.values("e", "{\"a\":[1],\"e\":[\"x\",\"y\"],\"z\":2}"))
        .containsExactly("x", "y");
    assertThatThrownBy(() -> JsonField.values("e", "{\"e\":[\"x\""))
        .isInstanceOf(IOException.class);
  }

  @Test
  void aTextWithoutTheFieldHasNoValue() {
    assertThat(JsonField.first("id", "{\"other\":\"id\"}")).isEmpty();
    assertThat(JsonField.first("id", "id: 7")).isEmpty();
    assertThat(JsonField.first("id", "")).isEmpty();
  }
}
