package io.groundwork.agent.query.objects;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.READY_MESSAGE;
import static io.groundwork.agent.query.objects.ObjectRow.REPLICAS;
import static io.groundwork.agent.query.objects.ObjectRow.TAINTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ObjectRowTest {
  private static ObjectRow only(String output, String... paths) {
    List<ObjectRow> rows = ObjectRow.parse(output, List.of(paths));
    assertThat(rows).hasSize(1);
    return rows.get(0);
  }

  @Test
  void missingFieldsMoveNoOthersWhenTheOutputIsStripped() {
    assertThat(only("@object\t\tweb-0", NODE, NAME, REPLICAS).name()).isEqualTo("web-0");
    assertThat(only("@object", REPLICAS).number(REPLICAS)).isZero();
    assertThat(ObjectRow.parse("", List.of(NAME))).isEmpty();
  }

  @Test
  void aMessageOfSeveralLinesBelongsToOneObject() {
    assertThat(only("@object\tw1\tfailed:\n\tno disk\n", NAME, READY_MESSAGE).text(READY_MESSAGE))
        .isEqualTo("failed:\n\tno disk");
  }

  @Test
  void taintsAreReadInAnyOrderOfTheirKeys() {
    String taints =
        "[{\"value\":\"b\",\"key\":\"a\",\"effect\":\"NoSchedule\"},{\"effect\":\"NoExecute\",\"key\":\"c\",\"timeAdded\":null}]";
    assertThat(only("@object\t" + taints, TAINTS).taints())
        .extracting(ObjectRow.Taint::text)
        .containsExactly("a=b:NoSchedule", "c:NoExecute");
    assertThat(only("@object\t", TAINTS).taints()).isEmpty();
  }

  @Test
  void aFieldThatWasNotSelectedIsAnError() {
    assertThatThrownBy(only("@object\tw1", NAME)::node).hasMessageContaining(NODE);
  }
}
