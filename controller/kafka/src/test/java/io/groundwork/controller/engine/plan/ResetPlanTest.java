package io.groundwork.controller.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResetPlanTest {
  private static final Resource NFS_PACKAGES =
      new Packages("nfs", List.of(Wanted.any("nfs-utils"), Wanted.any("rpcbind")));
  private static final Resource BASELINE_PACKAGES =
      new Packages("baseline", List.of(Wanted.any("xfsprogs"), Wanted.any("rpcbind")));

  @Test
  void packagesOfAnotherComponentAreKept() {
    PhaseList install = new PhaseList(List.of(phase("nfs", NFS_PACKAGES)));
    PhaseList whole =
        new PhaseList(List.of(phase("baseline", BASELINE_PACKAGES), phase("nfs", NFS_PACKAGES)));

    assertThat(resources(new ResetPlan(install, whole, false, List.of())))
        .containsExactly(
            new Packages.Reverted("nfs", List.of("rpcbind", "xfsprogs"), List.of()),
            new Directory.Reverted("/var/lib/groundwork/before", false));
  }

  @Test
  void aFullResetKeepsNoPackages() {
    PhaseList whole =
        new PhaseList(List.of(phase("baseline", BASELINE_PACKAGES), phase("nfs", NFS_PACKAGES)));

    assertThat(resources(new ResetPlan(whole, whole, false, List.of())))
        .contains(
            new Packages.Reverted("nfs", List.of(), List.of("baseline")),
            new Packages.Reverted("baseline", List.of(), List.of("nfs")));
    assertThat(new ResetPlan(whole, whole, false, List.of()).leftInPlace()).isEmpty();
  }

  @Test
  void toolsOfADataDiskAreKept() {
    PhaseList whole =
        new PhaseList(
            List.of(
                phase("baseline", BASELINE_PACKAGES),
                phase("disks", new DataDisk("/dev/sdb", "/d", "u", "xfs", null))));

    assertThat(resources(new ResetPlan(whole, whole, false, List.of())))
        .contains(new Packages.Reverted("baseline", List.of("xfsprogs"), List.of()));
  }

  @Test
  void directoriesOfPackagesAreRemovedAfterThem() {
    PhaseList whole =
        new PhaseList(
            List.of(
                phase("kafka", new Directory("/var/cache/kafka", "kafka", "kafka", "0750", false)),
                phase("nfs", NFS_PACKAGES),
                phase("nfs", new Directory("/etc/own", "root", "root", "0755", false))));

    assertThat(resources(new ResetPlan(whole, whole, false, List.of())))
        .containsExactly(
            new Directory.Reverted("/etc/own", false),
            new Packages.Reverted("nfs", List.of(), List.of()),
            new Directory.Reverted("/var/lib/groundwork/before", false),
            new Directory.Reverted("/etc/own", false),
            new Directory.Reverted("/var/cache/kafka", true));
  }

  @Test
  void linksToProgramsAreNotLeftInPlace() {
    PhaseList whole =
        new PhaseList(
            List.of(
                phase("kubeadm", new ProgramLinks("/opt/runc/1", "/usr/local/bin", List.of()))));

    assertThat(new ResetPlan(whole, whole, false, List.of()).leftInPlace()).isEmpty();
  }

  @Test
  void whatBrokerAndControllerShareIsRevertedWithTheLastOfThem() {
    PhaseList all = new PhaseList(kafka4("kafka-controller", "kafka"));
    List<String> reverted =
        resources(new ResetPlan(all, all, false, List.of())).stream().map(Resource::id).toList();
    assertThat(reverted)
        .containsSubsequence(
            "stopped kafka.service",
            "stopped kafka-controller.service",
            "no tree /opt/kafka/4.4.0",
            "no user kafka")
        .containsOnlyOnce(
            "no tree /opt/kafka/4.4.0", "no link /opt/kafka/current", "no user kafka");
  }

  @Test
  void whatAStayingComponentNeedsIsKept() {
    PhaseList all = new PhaseList(kafka4("kafka-controller", "kafka"));
    for (String component : List.of("kafka-controller", "kafka")) {
      PhaseList install = new PhaseList(kafka4(component));
      assertThat(resources(new ResetPlan(install, all, true, List.of())))
          .extracting(Resource::id)
          .contains("stopped " + component + ".service", "no directory /etc/" + component)
          .doesNotContain(
              "no tree /opt/kafka/4.4.0", "no user kafka", "no link /opt/kafka/current");
    }
  }

  private static List<Phase> kafka4(String... components) {
    return Stream.of(components)
        .flatMap(component -> PlanContextBuilder.kafka4().phases(component).stream())
        .toList();
  }

  private static Phase phase(String component, Resource resource) {
    return new Phase(component, "Packages", Map.of("node1", List.of(resource)));
  }

  private static List<Resource> resources(ResetPlan resetPlan) {
    return resetPlan.phaseList().hostPhases("node1").stream()
        .flatMap(hostPhase -> hostPhase.resources().stream())
        .toList();
  }
}
