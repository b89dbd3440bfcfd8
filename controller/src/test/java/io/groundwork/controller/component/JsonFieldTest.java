package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonFieldTest {
  @Test
  void aValueIsFoundAtAnyDepthAndAlsoBeforeADamagedEnd() {
    assertThat(JsonField.first("id", "{\"a\":[\"id\",{\"id\" : 7}],\"id\":8}")).contains("7");
    assertThat(JsonField.first("id", "{\"id\":\"A\",\"rest")).contains("A");
  }

  @Test
  void aTextWithoutTheFieldHasNoValue() {
    assertThat(JsonField.first("id", "{\"other\":\"id\"}")).isEmpty();
    assertThat(JsonField.first("id", "id: 7")).isEmpty();
    assertThat(JsonField.first("id", "")).isEmpty();
  }
}
