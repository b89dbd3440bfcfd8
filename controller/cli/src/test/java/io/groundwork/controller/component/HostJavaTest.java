package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks releases, plug-ins and JVM options against the Java of their host. */
class HostJavaTest {
  private static final String JAR = "/dist/shop.jar";
  private static final String FILE = "{file: " + JAR + ", sha256: " + "a1".repeat(32) + "}";

  private PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  /** The rows follow Kafka's page 'Java Version', and the announcement of 3.9.1. */
  @ParameterizedTest
  @CsvSource({
    "3.9.0, 22, WARNING",
    "3.9.0, 23, ERROR",
    "3.8.1, 25, ERROR",
    "3.9.1, 23, WARNING",
    "3.9.1, 24, WARNING",
    "3.9.2, 21, PASS",
    "3.9.2, 25, WARNING",
    "4.1.2, 21, PASS",
    "4.1.2, 25, WARNING",
    "4.2.0, 25, PASS",
    "4.4.0, 17, PASS",
    "4.4.0, 26, WARNING"
  })
  void aReleasePassesOnlyOnAJavaThatItFullySupports(String kafka, String java, String level) {
    cluster = kafka.startsWith("3") ? PlanContextBuilder.threeNodes() : cluster;
    cluster.set("/components/kafka/version", kafka).jdk(java, "x86_64");

    assertThat(cluster.preflight("kafka"))
        .filteredOn(finding -> finding.id().equals("java-version"))
        .extracting(finding -> finding.level().name())
        .containsOnly(level);
  }

  @Test
  void aPluginForANewerJavaIsRefusedOnBrokersAndControllersUntilTheyGetThatJava() {
    cluster
        .set("/hosts/node1/roles", "[kafka-controller]")
        .remove("/hosts/node1/kafka")
        .set("/components/kafka/plugins", "[" + FILE + "]");
    Map<String, String> jar = Map.of(ArchiveInfo.NEEDED_JAVA, "21");

    assertThat(FindingText.problems(errors(jar, "kafka", "kafka-controller")))
        .containsExactlyInAnyOrder(
            "E node1 java-version: plug-in shop.jar needs Java 21",
            "E node2 java-version: plug-in shop.jar needs Java 21",
            "E node3 java-version: plug-in shop.jar needs Java 21");
    assertThat(errors(jar, "kafka").getFirst().action())
        .isEqualTo(
            "Set its file in kafka.plugins to a release for Java 17, or jdk.archive to a JDK 21 or later.");

    cluster.jdk("21.0.1", "x86_64");
    assertThat(errors(jar, "kafka", "kafka-controller")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"kafka", "kafka-controller"})
  void aNewerPackageOfAJarCountsOnceAPropertyNamesOneOfItsClasses(String component) {
    cluster.set("/components/kafka/plugins", "[" + FILE + "]");
    Map<String, String> jar =
        Map.of(ArchiveInfo.NEEDED_JAVA, "8", ArchiveInfo.neededJavaOf("com.shop"), "25");
    String property = "/components/" + component + "/properties/metric.reporters";

    cluster.set(property, "com.shop.old.Reporter");
    assertThat(errors(jar, "kafka")).isEmpty();

    cluster.set(property, "'org.other.Reporter,com.shop.Outer$Reporter'");
    assertThat(errors(jar, "kafka"))
        .extracting(Finding::seen)
        .containsOnly("plug-in shop.jar needs Java 25");
  }

  @Test
  void aJmxAgentForANewerJavaIsRefused() {
    cluster.set("/components/metrics", "{jmx_agent: " + FILE + "}");

    assertThat(FindingText.problems(errors(Map.of(ArchiveInfo.NEEDED_JAVA, "21"), "metrics")))
        .contains("E node1 jmx-agent: plug-in shop.jar needs Java 21");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, -Djava.security.manager=allow, 24",
    "kafka, -Djava.security.manager, 25",
    "kafka-controller, -XX:-UseBiasedLocking, 25",
    "zookeeper, -XX:G1ConcRefinementGreenZone=8, 25"
  })
  void anOptionThatTheNewJavaLacksIsRefusedUntilItIsRemoved(
      String component, String option, String java) {
    cluster = component.equals("zookeeper") ? PlanContextBuilder.threeNodes() : cluster;
    String setting = "/components/" + component + "/jvm_options";
    cluster.set(setting, "['" + option + "']");
    assertThat(errors(Map.of(), component)).isEmpty();

    cluster.jdk(java, "x86_64");
    assertThat(errors(Map.of(), component))
        .extracting(finding -> finding.seen() + ". " + finding.action())
        .containsOnly(
            "Java %s no longer has the option %s. Remove it from %s.jvm_options."
                .formatted(java, option, component));

    cluster.remove(setting);
    assertThat(errors(Map.of(), component)).isEmpty();
  }

  @Test
  void optionsWithWhichJava25StartsAreAccepted() {
    cluster
        .jdk("25.0.1", "x86_64")
        .set(
            "/components/kafka/jvm_options",
            "[-Djava.security.manager=disallow, -XX:+IgnoreUnrecognizedVMOptions, -XX:-UseBiasedLocking]");

    assertThat(errors(Map.of(), "kafka")).isEmpty();
  }

  /** Returns the errors of these components, if the jar says this of itself. */
  private List<Finding> errors(Map<String, String> jar, String... components) {
    PlanContext hosts = cluster.planContext();
    Map<String, ArchiveFile> archives = cluster.archives();
    archives.put(JAR, new ArchiveFile("shop.jar", "sha256", "a1".repeat(32), 1, 1, "", jar));
    Findings findings = new Findings();
    for (String component : components) {
      PlanContextBuilder.component(component)
          .preflight(new PlanContext(hosts.inventory(), hosts.facts(), archives), findings);
    }
    return FindingText.errors(findings.all());
  }
}
