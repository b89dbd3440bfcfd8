package io.groundwork.controller.component.shared.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.shared.installed.InventoryHistory.Entry;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.HostsYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InventoryHistoryTest {

  private static final String INVENTORY =
      """
      cluster: prod
      components:
        jdk: {archive: /srv/jdk.tgz}
        kafka: {version: 4.4.0, archive: /srv/kafka.tgz, heap: 1g}
        kafka-connect: {connectors: {shop: {class: Shop}}}
        security: {encryption: required, users: {ann: {groups: [a, b]}}}
      hosts:
        k1: {address: 10.0.0.1, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
        c1: {address: 10.0.0.2, roles: [kafka-connect]}
      """;

  private static String digest(HostsYaml yaml) {
    return InventoryHistory.digest(yaml.load());
  }

  private static String digest(String path, String value) {
    return digest(HostsYaml.of(INVENTORY).set(path, value));
  }

  @Test
  void orderQuotesVariablesAndTheLoginDoNotCount() {
    HostsYaml other =
        HostsYaml.of(INVENTORY)
            .reverseHosts()
            .set("/hosts/k1/roles", "[kafka-controller, kafka]")
            .set("/hosts/k1/ssh", "{port: 2222}")
            .set("/ssh", "{user: bob, password: hunter22}")
            .set("/variables", "{heap: 1g}")
            .set(
                "/components/kafka", "{heap: '${heap}', archive: /srv/kafka.tgz, version: '4.4.0'}")
            .set("/components/security/users/ann/groups", "[b, a]");

    assertThat(digest(other)).isEqualTo(digest(HostsYaml.of(INVENTORY)));
  }

  @ParameterizedTest
  @CsvSource({
    "/cluster, dev",
    "/components/kafka/heap, 2g",
    "/components/security/users/ann/renewal, 2",
    "/components/security/users/ann/groups, [a]",
    "/hosts/k1/kafka/id, 2"
  })
  void everyEditCounts(String path, String value) {
    assertThat(digest(path, value)).isNotEqualTo(digest(HostsYaml.of(INVENTORY)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "security/users/ann/password | %s",
        "kafka/properties | {ssl.key.password: %s}",
        "kafka/jvm_options | [-Dstore.password=%s]",
        "kafka-connect/connectors/shop/properties | {api.key: %s}",
        "kafka-connect/connectors/shop/properties | {url: \"jdbc:postgresql://ann:%s@db/shop\"}"
      })
  void noLiteralPasswordCanBeTriedAgainstIt(String path, String value) {
    assertThat(digest("/components/" + path, value.formatted("hunter22")))
        .isEqualTo(digest("/components/" + path, value.formatted("swordfish")));
  }

  @Test
  void norAnInsertedValueUnderAnyName(@TempDir Path directory) throws IOException {
    String path = "/components/kafka-connect/connectors/shop/properties";
    String value = "{pin: '${file:" + directory.resolve("pin") + "}'}";
    Files.writeString(directory.resolve("pin"), "1234");
    String before = digest(path, value);

    Files.writeString(directory.resolve("pin"), "5678");

    assertThat(digest(path, value)).isEqualTo(before);
  }

  @Test
  void theOrderOfInstallsOutweighsTheOperatorsClocks() {
    Entry first = new Entry(1, "a", 2000, "ann");
    Entry second = new Entry(2, "b", 1000, "bob");

    InventoryHistory both =
        new InventoryHistory(List.of(second), Map.of())
            .and(new InventoryHistory(List.of(first), Map.of()));

    assertThat(both.after("a")).containsExactly(second);
    assertThat(both.after("b")).isEmpty();
    assertThat(both.after("unknown")).isEmpty();
  }

  @Test
  void theLast200AreKept() {
    List<Entry> all =
        IntStream.rangeClosed(1, 250).mapToObj(i -> new Entry(i, "d" + i, i, "ann")).toList();

    assertThat(InventoryHistory.NONE.and(new InventoryHistory(all, Map.of())).entries())
        .isEqualTo(all.subList(50, 250));
  }

  @Test
  void theFrozenRecordOfFormat1OpensAndStillRecognizesItsInventory() throws IOException {
    String text = Files.readString(Path.of("src/test/resources/inventories-1"));

    InventoryHistory history =
        InventoryHistory.of(
                new FactsBuilder("k1", "10.0.0.1").file(InventoryHistory.REQUEST, text).build())
            .orElseThrow();

    assertThat(history.entries().get(0).digest()).isEqualTo(digest(HostsYaml.of(INVENTORY)));
    assertThat(history.after(digest(HostsYaml.of(INVENTORY))))
        .containsExactly(
            new Entry(3, digest("/components/kafka/heap", "2g"), 1777899600, "bob@laptop"));
    assertThat(history.file().content()).isEqualTo(text.replace("format=1", "format=2"));
  }

  @Test
  void theFrozenRecordOfFormat2HasWhatTheLastInventoryAdmits() throws IOException {
    String text = Files.readString(Path.of("src/test/resources/inventories-2"));

    InventoryHistory history =
        InventoryHistory.of(
                new FactsBuilder("k1", "10.0.0.1").file(InventoryHistory.REQUEST, text).build())
            .orElseThrow();

    assertThat(history.admitted().get("c1")).isEmpty();
    assertThat(history.admitted().get("k1"))
        .containsExactly(
            "10.0.0.0/8 may pass the firewall", "everybody may use a listener with login: none");
    assertThat(history.file().content()).isEqualTo(text);
  }

  @Test
  void aHostThatMissedTheLastInventoryDoesNotDecideWhatIsAdmitted() {
    Entry first = new Entry(1, "a", 0, "ann");
    var behind = new InventoryHistory(List.of(first), Map.of("k1", List.of("everybody may")));
    var last =
        new InventoryHistory(List.of(first, new Entry(2, "b", 0, "ann")), Map.of("k1", List.of()));

    assertThat(behind.and(last)).isEqualTo(last).isEqualTo(last.and(behind));
  }
}
