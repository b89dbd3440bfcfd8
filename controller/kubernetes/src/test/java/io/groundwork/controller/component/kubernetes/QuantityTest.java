package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.inventory.value.Heap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityTest {

  @ParameterizedTest
  @CsvSource({
    "1024Mi, 1024Mi",
    "10Gi, 10Gi",
    "10GB, 10Gi",
    "512m, 512Mi",
    "1.5 GiB, 1536Mi",
    "2T, 2Ti"
  })
  void aSizeMeansTheSameAsForAHeap(String written, String inManifests) {
    assertThat(Quantity.parse(written))
        .isEqualTo(new Quantity(inManifests, Heap.parse(written).bytes()));
  }
}
