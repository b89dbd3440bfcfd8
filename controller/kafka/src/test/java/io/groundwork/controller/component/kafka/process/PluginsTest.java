package io.groundwork.controller.component.kafka.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.KafkaLiveChecks;
import io.groundwork.controller.component.kafka.cluster.PluginSettings;
import io.groundwork.controller.component.shared.check.ClassesFound;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PluginsTest {
  private static final String A = "{file: /dist/a.jar, sha256: " + "a1".repeat(32) + "}";
  private static final String B = "{file: /dist/b.jar, sha256: " + "b2".repeat(32) + "}";
  private static final String REPORTER = "com.example.Reporter";

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  private String unit(String component, String plugins) {
    return cluster
        .set("/components/kafka/plugins", plugins)
        .resource(Unit.class, component, "node1")
        .content();
  }

  @Test
  void brokersControllersAndTheStorageToolHaveThemOnTheClassPath() {
    cluster
        .set("/hosts/node1/roles", "[kafka-controller]")
        .remove("/hosts/node1/kafka")
        .set("/components/kafka/plugins", "[" + A + "]");

    Map.of("kafka", "node2", "kafka-controller", "node1")
        .forEach((component, host) -> {
          Link link = cluster.resource(Link.class, component, host);
          String classPath = "/opt/kafka/4.4.0/libs/*:" + Path.of(link.path()).getParent() + "/*";
          assertThat(link.target()).isEqualTo("/opt/kafka-plugins/a1a1a1a1a1a1/a.jar");
          assertThat(cluster.resource(ProgramFile.class, component, host).id())
              .endsWith(link.target());
          assertThat(cluster.resource(Unit.class, component, host).content())
              .contains(" -cp " + classPath + " ");
          assertThat(cluster.resource(KafkaStorage.class, component, host).libraries())
              .isEqualTo(classPath);
        });
  }

  @Test
  void aClassThatOnlyTheBrokersLoadIsSearchedBeforeTheFirstControllerRestarts() {
    cluster
        .set("/hosts/node1/roles", "[kafka-controller]")
        .remove("/hosts/node1/kafka")
        .set("/components/kafka/plugins", "[" + A + "]")
        .set("/components/kafka/properties/replica.selector.class", "com.example.Selector");

    assertThat(cluster.gates("kafka-controller").get(0))
        .isInstanceOfSatisfying(
            ClassesFound.class,
            gate -> assertThat(gate.classes()).containsOnlyKeys("com.example.Selector"));
  }

  @Test
  void anotherSetRestartsTheProcessButAnotherOrderDoesNot() {
    String both = unit("kafka", "[" + A + ", " + B + "]");

    assertThat(unit("kafka", "[" + B + ", " + A + "]")).isEqualTo(both);
    assertThat(unit("kafka", "[" + A + "]")).isNotEqualTo(both);
    assertThat(unit("kafka", "[]")).doesNotContain("plugins");
  }

  @Test
  void whatIsNoSingleJarWithOneDigestIsRefused() {
    PluginSettings jar = new PluginSettings("/a.jar", null, null, null);

    assertThat(Plugins.validate(List.of(jar))).isNull();
    assertThat(Plugins.validate(List.of(jar, jar)).message()).contains("twice");
    assertThat(Plugins.validate(List.of(new PluginSettings("/a.zip", null, null, null))).message())
        .contains("not a jar");
    assertThat(Plugins.validate(List.of(new PluginSettings("/a.jar", "ab", "cd", null))).message())
        .contains("both sha512 and sha256");
  }

  @Test
  void onlyClassesThatKafkaLoadsAreLookedFor() {
    Map<String, String> properties =
        Map.of(
            "metric.reporters", "a.A, B",
            "listener.name.x.plain.sasl.server.callback.handler.class", "c.C",
            "group.consumer.assignors", "uniform,d.D",
            "config.providers", "vault",
            "config.providers.vault.class", "e.E",
            "config.providers.unused.class", "no.No",
            "remote.log.storage.manager.class.name", "no.No",
            "reporter.serializer.class", "no.No",
            "authorizer.class.name", "");

    assertThat(PropertyClasses.of(properties)).containsOnlyKeys("a.A", "B", "c.C", "d.D", "e.E");
  }

  @Test
  void aMissingClassClosesAGateBeforeTheFilesAreWritten() {
    cluster.set("/components/kafka/properties/metric.reporters", REPORTER);

    assertThat(cluster.phases("kafka"))
        .extracting(Phase::title)
        .containsSubsequence("Unpack", "Plug-ins", "Configure");
    assertThat(
            cluster
                .gates("kafka")
                .get(0)
                .check((host, query) -> new HostAnswer.Classes(Map.of(), null)))
        .isInstanceOf(Verdict.Never.class)
        .extracting(Verdict::why)
        .asString()
        .contains(REPORTER, "kafka.plugins");
  }

  @Test
  void aClassInAFileThatInstallDeletesIsMissing() {
    assertThat(checkStart(List.of())).isEmpty();
    assertThat(checkStart(List.of("/libs/r.jar"))).containsExactly(Level.ERROR);

    cluster.facts("node1").directory("/etc/systemd/system/kafka.service.d", "class-path.conf");
    assertThat(checkStart(List.of("/libs/r.jar"))).containsExactly(Level.WARNING);
  }

  @Test
  void aChangedJarOfKafkaItselfDoesNotPreventItsRepair() {
    String own = "org.apache.kafka.common.metrics.JmxReporter";
    cluster.set("/components/kafka/properties/metric.reporters", own);
    Findings findings = new Findings();

    new KafkaLiveChecks(cluster.planContext(), "kafka")
        .run(
            LiveCheck.START,
            new LiveCheck.Start(
                cluster.host("node1"),
                List.of("/libs/k.jar"),
                (host, query) -> new HostAnswer.Classes(Map.of(own, List.of("/libs/k.jar")), null)),
            findings);

    assertThat(findings.all()).isEmpty();
  }

  private List<Level> checkStart(List<String> deleted) {
    cluster.set("/components/kafka/properties/metric.reporters", REPORTER);
    Findings findings = new Findings();
    new KafkaLiveChecks(cluster.planContext(), "kafka")
        .run(
            LiveCheck.START,
            new LiveCheck.Start(
                cluster.host("node1"),
                deleted,
                (host, query) ->
                    new HostAnswer.Classes(Map.of(REPORTER, List.of("/libs/r.jar")), null)),
            findings);
    return findings.all().stream().map(Finding::level).toList();
  }

  @Test
  void aMistypedNameIsLookedForButNoReferenceOfAConfigProvider() {
    assertThat(PropertyClasses.of(Map.of("metric.reporters", "a.A b.B,-1,${vault:reporter}")))
        .containsOnlyKeys("a.A b.B", "-1");
  }
}
