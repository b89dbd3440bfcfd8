package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the error messages for common typing mistakes: one line each, and no follow-up errors. */
class TypingMistakesTest {
  private static final String HOST = "hosts:\n  n1: {address: 10.0.0.1}\n";
  private static final String KAFKA =
      "cluster: c\ncomponents: {jdk: {archive: /j}, kafka: {version: 3.9.1, archive: /k}}\n";

  static List<Arguments> mistakes() {
    return List.of(
        Arguments.of(
            "cluster: c\nhosts:\n\tn1: {address: 10.0.0.1}\n", "3:1 YAML does not allow tabs"),
        Arguments.of("cluster c\n" + HOST, "1:1 a colon, or the space after it, is missing"),
        Arguments.of("cluster:c\n" + HOST, "1:1 a colon, or the space after it, is missing"),
        Arguments.of("cluster: c\nhosts\n  n1: {}\n", "2:1 a colon is missing after this key"),
        Arguments.of("cluster: c\n hosts:\n", "2:7 this line is indented too far"),
        Arguments.of("cluster: c\nssh: {key: C: x}\n", "2:13 a comma or } is missing"),
        Arguments.of("cluster: c\nssh:\n  key: C: x\n", "3:9 unexpected second colon in this line"),
        Arguments.of("cluster: \"c\n" + HOST, "1:10 a closing quote is missing"),
        Arguments.of(
            "cluster: c\nhosts: [10.0.0.1]\n",
            "2:1 hosts: expected a map with host names as keys, not a list"),
        Arguments.of(
            "cluster: c\nhosts: {n1: 10.0.0.1}\n", "2:13 n1: expected a map, not only an address"),
        Arguments.of("cluster: c\nhosts: {n1: {adress: a}}\n", "2:14 n1: unknown key 'adress'"),
        Arguments.of("Cluster: c\n" + HOST, "1:1 unknown key 'Cluster' [cluster]"),
        Arguments.of("cluster: c\nssh:\n  user:bob\n" + HOST, "3:3 ssh: expected keys and values"),
        Arguments.of(
            "cluster: c\nhosts: {n1: {address: {{ ip }}}}\n",
            "2:24 expected a key, not a map or a list"),
        Arguments.of("cluster: c\nhosts: {n1: {address: !v 1}}\n", "2:23 tags (!name)"),
        Arguments.of(
            KAFKA + "hosts: {n1: {address: 10.0.0.1, roles: [kafka], kafka: {id: }}}\n",
            "3:60 id has no value"),
        Arguments.of(
            KAFKA + "hosts: {n1: {address: 10.0.0.1, roles: [kafka], kafka: {heap: 512}}}\n",
            "3:63 heap: '512' is not a valid heap size"),
        Arguments.of(
            "cluster: c\nssh: {port: 99999}\n" + HOST, "2:13 port: '99999' is out of range"),
        Arguments.of("cluster: c\nssh: {agent: ja}\n" + HOST, "2:14 agent: 'ja' is neither"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aTypingMistakeCausesOneMessage(String yaml, String beginning) {
    assertThat(problems(InventoryFixture.load(yaml)))
        .hasSize(1)
        .first()
        .asString()
        .startsWith(beginning);
  }

  @Test
  void hostsThatAreNotIndentedAreRecognized() {
    assertThat(problems(InventoryFixture.load("cluster: c\nhosts:\nn1:\n  address: 10.0.0.1\n")))
        .anyMatch(line -> line.startsWith("3:1 n1 is on the same level as hosts"));
  }

  @Test
  void settingsOnTheLevelOfTheirHostAreRecognized() {
    assertThat(problems(InventoryFixture.load("cluster: c\nhosts:\n  n1:\n  address: 10.0.0.1\n")))
        .anyMatch(line -> line.startsWith("4:3 address is on the same level as the host name"));
  }

  @Test
  void anUnknownRoleIsReportedWithAllKnownRoles() {
    assertThat(
            problems(
                InventoryFixture.load(
                    KAFKA + "hosts: {n1: {address: 10.0.0.1, roles: [redis]}}\n")))
        .containsExactly(
            "3:41 unknown role 'redis' [expected one of: zookeeper, kafka, kafka-controller,"
                + " kubeadm, nfs]");
  }

  @Test
  void aMissingComponentIsReportedWithTheRoleThatNeedsIt() {
    assertThat(
            problems(
                InventoryFixture.load(
                    """
                    cluster: c
                    components: {kafka: {version: 3.9.1, archive: /k}}
                    hosts:
                      a: {address: 10.0.0.1, roles: [kafka]}
                      b: {address: 10.0.0.2, roles: [kafka]}
                    """)))
        .containsExactly(
            "2:1 jdk is not configured, but kafka needs it [add components: {jdk: {archive: …}}]");
  }
}
