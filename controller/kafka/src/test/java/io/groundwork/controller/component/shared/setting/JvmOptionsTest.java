package io.groundwork.controller.component.shared.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the setting {@code jvm_options} of brokers, controllers and ZooKeeper members. */
class JvmOptionsTest {

  private static String command(PlanContextBuilder cluster, String component) {
    return cluster
        .resource(Unit.class, component, "node1")
        .content()
        .lines()
        .filter(line -> line.startsWith("ExecStart="))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "kafka-controller"})
  void theOptionsFollowTheDefaults(String component) {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster.set("/components/" + component + "/jvm_options", "[-Xss1m, '-Da=b c$d']");
    assertThat(command(cluster, component))
        .containsSubsequence("-XX:+UseG1GC", "-Xss1m", "\"-Da=b c$$d\"", "-cp");
  }

  @Test
  void zookeeperHasOptionsToo() {
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster.set("/components/zookeeper/jvm_options", "[-Xss1m]");
    assertThat(command(cluster, "zookeeper")).contains(" -Xss1m -cp ");
  }

  @Test
  void anotherGarbageCollectorReplacesTheDefault() {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster.set("/components/kafka/jvm_options", "['-XX:+UseZGC']");
    assertThat(command(cluster, "kafka")).contains("-XX:+UseZGC").doesNotContain("UseG1GC");
  }

  @Test
  void anOptionMayHaveSpacesOrItsValueAsTheNextItem() {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster.set(
        "/components/kafka/jvm_options",
        "[--add-opens, java.base/java.io=ALL-UNNAMED, '-XX:OnOutOfMemoryError=kill -9 %p']");
    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(command(cluster, "kafka")).contains(" --add-opens java.base/java.io=ALL-UNNAMED ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Da=1 -Dkey.password=hidden", "-Da=\"hidden\"", "-Da=hidden \\"})
  void piecesOfAShellLineWithWhichJavaStartsAreWarnings(String option) {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster.set("/components/kafka/jvm_options", "['" + option + "']");
    assertThat(cluster.validate().messages())
        .singleElement()
        .asString()
        .startsWith("warning:")
        .contains("'-Da'")
        .doesNotContain("hidden");
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx2g, '''-Xmx2g'' sets the heap'",
    "Xss1m, '''Xss1m'' is not a JVM option'",
    "-Xss1m -Da=b, Java does not start if more follows '-Xss1m' in the same item",
    "-Dcom.sun.management.jmxremote.port=9010 -Da=b, Java does not start if more follows"
        + " '-Dcom.sun.management.jmxremote.port=9010' in the same item",
    "--add-opens java.base/java.io=ALL-UNNAMED, Java does not start with '--add-opens' and a space",
    "export KAFKA_OPTS=-Da=b, '''export KAFKA_OPTS=…'' is a line of a shell, not a JVM option'",
    "-jar, '''-jar'' is not supported'",
    "-Djavax.net.ssl.keyStorePassword=x, 'a JVM option contains a secret, which every user of the"
        + " machine could read'",
  })
  void optionsThatCannotWorkAreRefused(String option, String message) {
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster.set("/hosts/node2/zookeeper/jvm_options", "['" + option + "']");
    assertThat(cluster.validate().messagesWithPlace())
        .containsExactly("hosts.node2.zookeeper.jvm_options: " + message);
  }
}
