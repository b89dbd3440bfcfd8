package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunScopeTest {
  private static final Inventory INVENTORY =
      HostsYaml.of(
              """
              cluster: lab
              groups: {rack-a: {}}
              hosts:
                k[01-04]: {address: 10.0.0.1-4}
                k[01-02]: {groups: [rack-a]}
                files: {address: 10.0.0.9, roles: [nfs], nfs: {exports: []}}
              """)
          .load();

  private static Set<String> limit(String... words) {
    return RunScope.of(INVENTORY, List.of(), List.of(words), List.of(), 1).changeableHosts();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "k02             | k02",
        "nfs             | files",
        "rack-a          | k01 k02",
        "k0*             | k01 k02 k03 k04",
        "k[02-03]        | k02 k03",
        "!k03            | k01 k02 k04 files",
        "!rack-a k0*     | k03 k04",
        "files !nfs k01  | k01"
      })
  void theLimitSelectsHosts(String words, String hosts) {
    assertThat(limit(words.split(" +"))).containsExactly(hosts.split(" "));
  }

  @Test
  void aWordThatSelectsNothingIsAnError() {
    assertThatThrownBy(() -> limit("k05"))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e -> assertThat(e.failure().nextStep()).contains("files, k01, k02"));
    assertThatThrownBy(() -> limit("k01", "!k01"))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e -> assertThat(e.failure().why()).isEqualTo("selects no host"));
    assertThatThrownBy(() -> limit("k[1-"))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e -> assertThat(e.failure().why()).contains("expected one range in brackets"));
  }
}
