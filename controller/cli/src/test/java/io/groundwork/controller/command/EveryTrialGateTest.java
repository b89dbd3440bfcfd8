package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.file;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.logins.CompanyCluster;
import io.groundwork.controller.docs.AllComponents;
import io.groundwork.controller.engine.FakeGate;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Takes each gate that writes through a failed install, its repetition, and a repair. */
class EveryTrialGateTest {
  private static final FakeQueries REFUSING = (host, query) -> new Answer.Failure("refused", true);

  @TempDir private Path folder;
  @RegisterExtension private final CompanyCluster company = new CompanyCluster(() -> folder);

  @Test
  void aClosedGateStaysClosedAtTheSecondRunAndOpensAfterTheRepair(@TempDir Path authority)
      throws IOException {
    List<PlanContextBuilder> clusters = new ArrayList<>(AllComponents.clusters(authority));
    // Without a KDC, the gate of Kerberos passes untried. That of OAuth is of the same class.
    clusters.add(
        company
            .running()
            .remove("/components/kafka/listeners/realm")
            .remove("/components/security/kerberos")
            .remove("/components/security/users/etl"));
    clusters.add(
        PlanContextBuilder.example("kafka-on-kubernetes.yaml")
            .set("/components/kubeadm/registries", "{r.test: {test_image: 'team/app:1.0'}}"));
    Map<String, Gate> first = plan(clusters);
    Map<String, Gate> later = plan(clusters);
    assertThat(first.keySet()).containsExactlyInAnyOrderElementsOf(allTrialGates());

    first.forEach((type, gate) -> {
      RunScenario hosts = new RunScenario();
      hosts.host("a", "product").differs(file("/etc/product"), "content");
      Supplier<Verdict> broken = () -> FakeQueries.check(gate, REFUSING);

      assertThat(install(hosts, gate, broken)).as("first run, %s", type).isEqualTo(3);
      assertThat(install(hosts, gate, broken)).as("second run, %s", type).isEqualTo(3);
      assertThat(install(hosts, gate, () -> new Verdict.Pass("repaired"))).as(type).isZero();
      assertThat(hosts.events(Event.GateChecked.class)).as(type).hasSize(1);
      assertThat(install(hosts, later.get(type), broken))
          .as("after the success, %s", type)
          .isZero();
      assertThat(hosts.events(Event.GateChecked.class)).as(type).isEmpty();
    });
  }

  private static int install(RunScenario hosts, Gate gate, Supplier<Verdict> verdict) {
    Gate asked =
        new FakeGate(
            gate.component(),
            gate.name(),
            gate.host() == null ? null : "a",
            gate.writes(),
            hosts.journal,
            verdict);
    hosts.phase(
        hosts.component("product", null),
        "Start",
        false,
        null,
        List.of(asked),
        file("/etc/product"));
    hosts.forgetLastRun();
    hosts.run(new InstallCommand());
    return hosts.exit();
  }

  /** Returns one gate of each class that a run without changes can find due. */
  private static Map<String, Gate> plan(List<PlanContextBuilder> clusters) {
    Map<String, Gate> gates = new TreeMap<>();
    for (PlanContextBuilder cluster : clusters) {
      PlanContext hosts = cluster.planContext();
      AllComponents.components().stream()
          .filter(component -> !hosts.hostsWith(component.schema().name()).isEmpty())
          .flatMap(component -> component.phases(hosts).stream())
          .flatMap(phase -> phase.gates().stream())
          .filter(gate -> gate.writes() && !gate.isPrecondition())
          .forEach(gate -> gates.putIfAbsent(gate.getClass().getName(), gate));
    }
    return gates;
  }

  private static List<String> allTrialGates() {
    return new ClassFileImporter()
            .withImportOption(
                place -> !place.contains("test-classes") && !place.contains("-tests.jar"))
            .importPackagesOf(TrialGate.class)
            .get(TrialGate.class)
            .getAllSubclasses()
            .stream()
            .map(JavaClass::getName)
            .toList();
  }
}
